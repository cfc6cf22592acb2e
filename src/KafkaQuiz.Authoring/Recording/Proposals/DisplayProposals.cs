using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Recording.Texts;
using KafkaQuiz.Basics;
using static KafkaQuiz.Authoring.Recording.CheckParts;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>Checks of what a consumer printed besides the values, such as keys and timestamps.</summary>
internal static class DisplayProposals
{
    /// <summary>By the name in <c>print.key</c>. A partition or offset with a number says what to read, not what to show.</summary>
    private static readonly Dictionary<string, (LocalizedText Name, string Words)> Fields = new()
    {
        ["key"] = (new("키", "keys"), @"\bkeys?\b|(?<![가-힣])키"),
        ["timestamp"] = (new("타임스탬프", "timestamps"), @"\btime(\ ?stamps?)?\b|타임스탬프|시각"),
        ["headers"] = (new("헤더", "headers"), @"\bheaders?\b|헤더"),
        ["partition"] = (
            new("파티션 번호", "partition numbers"),
            @"(?<!(from|of|in|all|each|every)\ )\bpartitions?\b(?!\ `?\d)|(?<!번\ |모든\ )파티션(?!\ ?\d|에서|의)"),
        ["offset"] = (new("오프셋", "offsets"), @"\boffsets?\b(?!\ `?\d)|(?<!번\ )오프셋(?!\ ?\d|부터)"),
    };

    public static IEnumerable<ProposedCheck> For(StateChange change) =>
        from shown in change.Events.Where(entry => entry.Kind == JournalKind.Shown).DistinctBy(entry => (entry.Topic, entry.What))
        where !change.IsStray(shown.Topic!)
        select Propose(change, shown.Topic!, shown.What!).OnlyIf(IsAsked(change, shown.Topic!, shown.What!), change);

    private static ProposedCheck Propose(StateChange change, string topic, string field)
    {
        var since = change.Since(entry => entry.Kind == JournalKind.Shown && entry.Topic == topic && entry.What == field);
        var name = Fields[field].Name;
        return new(
            Read(topic, since) with { Showing = field },
            new($"`{topic}` 토픽의 레코드를 읽을 때 {name.Ko}도 출력했습니다", $"The records of `{topic}` were printed with their {name.En}"));
    }

    /// <summary>In a task that also sends records, the keys or headers that the text mentions may be only those to send.</summary>
    private static bool IsAsked(StateChange change, string topic, string field)
    {
        string words = $"({Fields[field].Words})";
        bool onlyReads = !change.Saw(JournalKind.Written, topic);
        string verbs = onlyReads ? "show|print|display|see|view|read|consum" : "show|print|display|see|view";
        string[] patterns =
        [
            $@"print\.{field}",
            $@"\b({verbs})[^.\n]{{0,80}}{words}",
            $@"{words}[^.\n]{{0,40}}\b(shown|printed|displayed|visible)",
            $@"{words}[^.\n]{{0,30}}(표시|출력|보이|나오{(onlyReads ? "|함께|같이|포함|확인" : "")})",
        ];
        string text = change.Text.Binding;
        return patterns.Any(pattern => Regex.IsMatch(text, pattern, RegexOptions.IgnoreCase | RegexOptions.CultureInvariant));
    }
}
