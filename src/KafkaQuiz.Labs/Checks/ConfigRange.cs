using System.Globalization;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>The <c>at-least</c> and <c>at-most</c> of a config's value.</summary>
internal static class ConfigRange
{
    /// <summary>Kafka writes "unlimited" as -1, which is therefore above every bound.</summary>
    public static long? ReadNumber(string? value) =>
        long.TryParse(value, CultureInfo.InvariantCulture, out long number) ? (number < 0 ? long.MaxValue : number) : null;

    public static bool Holds(NumberCondition? range, string? value) =>
        range is null || (ReadNumber(value) is { } number && range.Holds(number));

    /// <summary>A learner who is free to choose cannot guess the bounds, so they are named unless the author hides them.</summary>
    public static Phrase AddTo(Phrase expected, NumberCondition? range, bool isToFindOut)
    {
        if (range is null) return expected;
        var bounds = range.IsSecret || isToFindOut ? Words.Condition(range) : TemplateReader.Author.Render(Words.Condition(range));
        return Words.Join(expected, Words.Text($"값은 {Words.MustBe(bounds.Ko)}", $"Its value {Must} be {bounds.En}."));
    }
}
