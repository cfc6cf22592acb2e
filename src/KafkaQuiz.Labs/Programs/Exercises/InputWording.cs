using System.Text.RegularExpressions;
using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Programs.Exercises;

/// <summary>
/// The grader's sentences speak of orders, and an exercise has inputs instead. Both nouns take the same article in English and the same
/// particles in Korean. Never apply this to a text that quotes a record.
/// </summary>
internal static partial class InputWording
{
    public static LocalizedText Apply(LocalizedText text) => new(
        text.Ko.Replace("주문", "입력", StringComparison.Ordinal),
        OrderNoun().Replace(text.En, match => match.Value[0] == 'O' ? "Input" : "input"));

    public static RuleViolation? Apply(RuleViolation? violation)
    {
        if (violation is not { Example: var example }) return null;
        var hint = example.Hint is null ? null : Apply(example.Hint);
        return new(Apply(violation.Summary), example with { Cause = Apply(example.Cause), Hint = hint });
    }

    [GeneratedRegex(@"(?<!\bin )\b[Oo]rder(?=s?\b)")]
    private static partial Regex OrderNoun();
}
