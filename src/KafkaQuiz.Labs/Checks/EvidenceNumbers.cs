using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// Finds the numbers that a sentence offers as the evidence of a cause. It leaves out those that the sentence labels as something else, as
/// in <c>partitions 3 and 4, because broker 2 is down (min.insync.replicas=2)</c>. It does not know the right values.
/// </summary>
internal static partial class EvidenceNumbers
{
    private const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace;

    /// <summary>Ids in a row: <c>1, 2 and 4</c>, <c>1번과 2번</c>. A number with a unit starts something else.</summary>
    private const string Ids = @"(?>[0-9]+) (?> 번? (?:[\s,/&·와과]|and)+ (?>[0-9]+) (?!\s*(?:ms|bytes|개|대|%)) )*";

    private const string BeforeIds = @"(?:\s*ids?)? [\s:=\#은는이가]*";

    private static readonly Dictionary<string, Question> questions = new()
    {
        ["hot-key"] = new(Subject.None),
        ["oversized-records"] = new(Subject.None, "max.message.bytes", "message.max.bytes", "max.request.size"),
        ["partitions-added"] = new(Subject.Partitions | Subject.Counts, "partitioner.fixed.count") { SmallNumbers = 2 },
        ["too-few-consumers"] = new(Subject.Milliseconds),
        ["rebalance-loop"] = new(Subject.Milliseconds, "max.poll.interval.ms"),
        ["short-retention"] = new(Subject.Milliseconds, "retention.ms"),
        ["poison-record"] = new(Subject.Partitions),
        ["shrunken-isr"] = new(Subject.Partitions | Subject.Ranges) { SmallNumbers = 1 },
        ["piled-leaders"] = new(Subject.Nodes | Subject.Partitions | Subject.Counts) { SmallNumbers = 2 },
        ["lost-quorum"] = new(Subject.Nodes | Subject.Ranges) { SmallNumbers = 1 },
    };

    [Flags]
    private enum Subject
    {
        None = 0,
        Partitions = 1,
        Nodes = 2,
        Counts = 4,
        Milliseconds = 8,
        Ranges = 16,
    }

    /// <returns>Null if the evidence of the cause is a name.</returns>
    public static IReadOnlyList<string>? Read(string cause, string evidence)
    {
        if (!questions.TryGetValue(cause, out var question))
            return null;

        var text = RemoveOtherSubjects(evidence.Normalize(NormalizationForm.FormKC), question);
        if (question.Asks(Subject.Ranges))
            text = IdRange().Replace(text, ExpandRange);

        // In "2,204" and "2 204" the separator may also separate a partition from its offset.
        var grouped = RemoveThousandsSeparators(text);
        if (!question.Asks(Subject.Partitions) || FindAll(grouped).Count > 1)
            text = grouped;
        text = Duration().Replace(text, duration => question.Asks(Subject.Milliseconds) ? ToMilliseconds(duration) : ";");

        var outsideBrackets = FindAll(Brackets().Replace(text, ";"));
        return outsideBrackets.Count >= question.SmallNumbers ? outsideBrackets : FindAll(text);
    }

    public static List<string> FindAll(string text) => [.. Number().Matches(text).Select(match => match.Value).Distinct()];

    /// <summary>A text groups its digits in one way, so the space in <c>2 120,204</c> parts two numbers.</summary>
    public static string RemoveThousandsSeparators(string text) =>
        (ThousandsComma().IsMatch(text) ? ThousandsComma() : OtherThousandsSeparator()).Replace(text, "");

    private static string RemoveOtherSubjects(string text, Question question)
    {
        text = Setting().Replace(
            text,
            setting => question.Settings.Contains(setting.Groups["key"].Value, StringComparer.OrdinalIgnoreCase) ? setting.Value : ";");
        text = Circumstance().Replace(text, ";");
        if (!question.Asks(Subject.Counts))
            text = Count().Replace(text, ";");
        return LabelledIds().Replace(
            text, ids => question.Asks(ids.Groups["node"].Success ? Subject.Nodes : Subject.Partitions) ? ids.Value : ";");
    }

    private static string ExpandRange(Match range)
    {
        var first = int.Parse(range.Groups["first"].Value, CultureInfo.InvariantCulture);
        var last = int.Parse(range.Groups["last"].Value, CultureInfo.InvariantCulture);
        return first < last ? string.Join(' ', Enumerable.Range(first, last - first + 1)) : range.Value;
    }

    private static string ToMilliseconds(Match duration)
    {
        var seconds = (60 * Amount("minutes")) + Amount("seconds");
        return (seconds * 1000).ToString("0' ms'", CultureInfo.InvariantCulture);

        decimal Amount(string unit) =>
            duration.Groups[unit].Success ? decimal.Parse(duration.Groups[unit].Value, CultureInfo.InvariantCulture) : 0;
    }

    [GeneratedRegex(
        @"(?<![a-z.]) (?<key>[a-z]+(?:\.[a-z]+)+ | acks) (?:\s*(?:[=:은는이가]|is|of|was)\s* | \s+) -?[0-9]+ (?:[,\x20][0-9]{3}(?![0-9]))*",
        Options)]
    private static partial Regex Setting();

    /// <summary>Numbers that no cause asks for: times, ports, shares, replica counts and rates.</summary>
    [GeneratedRegex(
        """
        [0-9]{4}-[0-9]{2}-[0-9]{2} | (?<![0-9]) [0-9]{2}:[0-9]{2} (?::[0-9]{2}(?:,[0-9]{3})?)? (?![0-9])
        | (?:localhost|127\.0\.0\.1):[0-9]+
        | (?:isr|elr|rf|replicas|replication\s*factor|복제\s*계수) (?:\s*(?:[=은는이가<]|of|is|size))* \s* [0-9] (?![\s,]*[0-9]+(?![0-9]*번))
        | (?-i:Isr|Elr|Replicas): \s* [0-9]+ (?:,[0-9]+)*
        | <\s*[0-9](?![0-9])
        | (?<![0-9-]) [0-9]+ \s* (?:%|건|records|events|instances?|consumers?|replicas?(?![a-z:])|/\s*min|(?:per|a)\s+minute)
        """,
        Options)]
    private static partial Regex Circumstance();

    [GeneratedRegex(
        """
        (?<![0-9][\s,]*) [0-9]+ \s+ (?:out\s+)? of \s+ (?:the\s+)? [0-9]+
        | (?<![0-9-]) [0-9]+ (?:\s*[개대] | \s+(?:partitions|nodes|brokers|voters|controllers) (?!\s+[0-9]))
        """,
        Options)]
    private static partial Regex Count();

    /// <summary>English puts the noun before the ids, and Korean on either side.</summary>
    [GeneratedRegex(
        "(?:(?<node>(?:broker|node|leader|controller)s?|브로커|노드|리더) | partitions?|파티션)" + BeforeIds + Ids
        + "| (?<![0-9])" + Ids + @"번\s* (?:(?<node>브로커|노드) | 파티션)",
        Options)]
    private static partial Regex LabelledIds();

    [GeneratedRegex(@"(?<![0-9-]) (?<first>[0-9]{1,2}) (?:[-~–]|\.\.|\s+to\s+) (?<last>[0-9]{1,2}) (?![0-9-])", Options)]
    private static partial Regex IdRange();

    [GeneratedRegex(
        """
        (?<![0-9.]) (?:
          (?<minutes>[0-9]{1,6}(?:\.[0-9]{1,3})?) \s* (?:minutes?|mins?|m|분) (?![a-z]|\.[a-z])
          (?:\s* (?<seconds>[0-9]{1,2}) \s* (?:seconds?|secs?|s|초) (?![a-z]))?
        | (?<seconds>[0-9]{1,6}(?:\.[0-9]{1,3})?) \s* (?:seconds?|secs?|s|초) (?![a-z]) )
        """,
        Options)]
    private static partial Regex Duration();

    [GeneratedRegex(@"\([^()]*\)")]
    private static partial Regex Brackets();

    [GeneratedRegex("(?<=[0-9]),(?=[0-9]{3}(?![0-9]))")]
    private static partial Regex ThousandsComma();

    [GeneratedRegex("(?<=(?<![0-9])[0-9]{1,3})[ '’_](?=[0-9]{3}(?![0-9]))")]
    private static partial Regex OtherThousandsSeparator();

    [GeneratedRegex("[0-9]+")]
    private static partial Regex Number();

    /// <summary>What the evidence of a cause is about, and the settings whose value it may be.</summary>
    private sealed record Question(Subject Subjects, params string[] Settings)
    {
        /// <summary>
        /// If the evidence consists of ids or counts, the least number of them. After so many, brackets are remarks.
        /// </summary>
        public int? SmallNumbers { get; init; }

        public bool Asks(Subject subject) => Subjects.HasFlag(subject);
    }
}
