using KafkaQuiz.Content.Labs.Checks;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Components;

/// <summary>The proposals for a task that was done with a real program.</summary>
internal static class ComponentProposals
{
    /// <summary>Puts them before the ordinary proposals, of which only those about the author's own commands stay ticked.</summary>
    public static IEnumerable<ProposedCheck> AddTo(IEnumerable<ProposedCheck> ordinary, StateChange change)
    {
        if (change.After.Components is null) return ordinary;
        var outputs = change.After.Topics
            .Where(topic => topic.End > (change.Old(topic)?.End ?? 0) && !IsWrittenBy(change.Commands, topic.Name))
            .ToList();
        var own = ConnectorProposals.For(change).Concat(SubjectProposals.For(change))
            .Concat(outputs.SelectMany(topic => new OutputProposals(change, topic).List()))
            .Concat(ProposeStateStores(change));
        var others =
            from proposal in ordinary
            let check = proposal.Check
            let names = ListNames(check)
            where check is TopicExists or TopicPartitions or TopicConfig || !outputs.Exists(topic => names.SequenceEqual([topic.Name]))
            let isTyped = check is not GroupRead && names.TrueForAll(name => Names(change.Commands, name))
            select isTyped ? proposal : proposal with { IsRecommended = false };
        return own.Where(check => check.HoldsIn(change.After, change)).Concat(others).DistinctBy(check => check.Id);
    }

    /// <summary>Whether one of the terminal's producers names the topic.</summary>
    public static bool IsWrittenBy(string commands, string topic) => commands.Replace("\\\n", " ", StringComparison.Ordinal).Split('\n')
        .Any(line => line.Contains("-producer", StringComparison.Ordinal) && Names(line, topic));

    /// <summary>A KStream and a KTable can end at the same values. Not ticked, because the name includes the application id.</summary>
    private static IEnumerable<ProposedCheck> ProposeStateStores(StateChange change)
    {
        foreach (string topic in change.After.Components!.NamedChangelogs.Except(change.Before.Components?.NamedChangelogs ?? []))
        {
            var exists = new ProposedCheck(
                new TopicExists(topic),
                new($"상태 저장소의 체인지로그 토픽 {Code(topic)}가 있습니다", $"The state store's changelog topic {Code(topic)} exists"));
            yield return exists with { IsRecommended = false };
        }
    }

    private static bool Names(string commands, string name) => commands.Split([' ', '\n', '=', '"', '\'', ':', ';']).Contains(name);

    /// <summary>The topics and groups that a check is about.</summary>
    private static List<string> ListNames(Check check) =>
        [.. check.Everything().SelectMany(part => new[] { part.FindGroup(), part.FindTopic() }).OfType<string>().Distinct()];
}
