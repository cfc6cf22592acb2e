using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Texts;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Checks;
using static KafkaQuiz.Authoring.Recording.CheckParts;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>Checks of how the keys of a topic's records relate to each other, whichever keys the learner chooses.</summary>
internal sealed class KeyRelations(StateChange change, TopicView topic, bool areKeysRequired)
{
    private const int Several = 2;

    private string Name => topic.Name;

    /// <summary>More partitions move the keys, so a key may be in two through no fault of the learner.</summary>
    private bool MayHaveMoved => change.Ran("--alter") || change.EarlierEvents.Concat(change.Events)
        .Any(entry => entry is { Kind: JournalKind.Topic, What: "partitions" } && entry.Topic == Name);

    public IEnumerable<ProposedCheck> List()
    {
        if (topic.Partitions.Count > 1)
        {
            bool isFirst = change.Old(topic)?.Records.All(record => record.Key is null) != false;
            yield return new(
                Placement(),
                new($"`{Name}` 토픽에서 키가 같은 레코드는 같은 파티션에 있습니다", $"Each key of `{Name}` is on one partition"))
            { IsRecommended = areKeysRequired && isFirst && !change.Ran("--alter") };
        }

        yield return IfAsked(Repeated(), change.Text.AsksForRepeatedKey || (topic.IsCompacted && change.Text.Has("compact", "컴팩션")));

        int used = topic.Records.Select(record => record.Key).OfType<string>().Distinct().Count();
        long wanted = change.Text.Count(Noun.Keys).Where(count => count >= Several && count <= used).DefaultIfEmpty(Several).Max();
        var different = new ProposedCheck(
            Placement(wanted),
            new($"`{Name}` 토픽에 서로 다른 키가 {wanted}개 이상 있습니다", $"`{Name}` has at least {wanted} different keys"));
        yield return IfAsked(different with { IsTransient = topic.IsCompacted }, change.Text.AsksForDifferentKeys);
    }

    private ProposedCheck IfAsked(ProposedCheck check, bool isAsked) =>
        check with { IsRecommended = isAsked && areKeysRequired && !MayHaveMoved, IsStated = isAsked };

    private KeyPlacement Placement(long keys = 1, bool isRepeated = false) =>
        new(Name, null, (int)keys, Partitions: 1, NullKeys: true) { HasRepeatedKey = isRepeated };

    private ProposedCheck Repeated()
    {
        if (!topic.IsCompacted)
        {
            return new(
                Placement(isRepeated: true),
                new LocalizedText(
                    $"`{Name}` 토픽에서 키가 같은 레코드가 있고, 그 레코드는 같은 파티션에 있습니다",
                    $"Each key of `{Name}` is on one partition, and one has several records"));
        }

        // Once the cleaner has run, only the gap that it left shows that a key had an older record.
        var compacted = new CompactedRecords(Name, OneOrMore);
        return new(
            new AnyOf([Placement(isRepeated: true), compacted]),
            new LocalizedText($"`{Name}` 토픽에 같은 키로 레코드를 여러 번 보냈습니다", $"A key of `{Name}` was sent more than once"));
    }
}
