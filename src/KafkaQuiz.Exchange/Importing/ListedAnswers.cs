using System.Globalization;
using System.IO.Enumeration;
using KafkaQuiz.Content;

namespace KafkaQuiz.Exchange.Importing;

/// <summary>
/// Checks that each typed answer that a source lists earns the same here. Moodle and QTI use the first rule that matches, whereas we try
/// the key first, have one tolerance for all numbers, and ignore spacing and the width of letters.
/// </summary>
internal static class ListedAnswers
{
    private const int MaxCount = 200;
    private const int MaxTextLength = 1000;

    public static void CheckTexts(QuestionBuilder builder, IReadOnlyList<WeightedAnswer> answers, bool caseMatters, bool wildcards)
    {
        CheckCount(answers.Count);
        var rules = answers.Select(answer => (Text: answer.Text.ToPlain(), answer.Percent, answer.IsRight)).ToList();
        if (rules.TrueForAll(rule => rule.IsRight))
            return;

        bool Matches(string rule, string typed) => wildcards && rule.Length + typed.Length <= MaxTextLength
            ? rule == typed || FileSystemName.MatchesSimpleExpression(EscapeQuestionMarks(rule), typed, ignoreCase: !caseMatters)
            : rule.Equals(typed, caseMatters ? StringComparison.Ordinal : StringComparison.OrdinalIgnoreCase);
        foreach (string typed in rules.Select(rule => rule.Text))
        {
            var there = rules.Find(rule => Matches(rule.Text, typed));
            var here = rules.OrderBy(rule => !rule.IsRight).FirstOrDefault(rule => Matches(Tidy(rule.Text), Tidy(typed)));
            Compare(builder, typed, there.Percent, here.Percent);
        }
    }

    public static void CheckNumbers(QuestionBuilder builder, IReadOnlyList<WeightedNumber> answers, WeightedNumber key)
    {
        CheckCount(answers.Count);
        foreach (var answer in answers)
        {
            var typed = answer with { Tolerance = 0 };
            var there = answers.FirstOrDefault(rule => rule.Covers(typed), answer);
            var here = answers.Prepend(key).FirstOrDefault(rule => (rule with { Tolerance = key.Tolerance }).Covers(typed), answer);
            Compare(builder, answer.Expression, there.Percent, here.Percent);
        }
    }

    private static void CheckCount(int count)
    {
        if (count > MaxCount)
            throw new ImportException($"답이 {MaxCount}개를 넘습니다.", $"There are more than {MaxCount} answers.");
    }

    private static string EscapeQuestionMarks(string rule) => rule.Replace("?", @"\?", StringComparison.Ordinal);

    private static string Tidy(string text) =>
        string.Join(' ', TypedText.Plain(text).Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static void Compare(QuestionBuilder builder, string answer, decimal there, decimal here)
    {
        string before = there.ToString("0.#", CultureInfo.InvariantCulture);
        string after = Math.Clamp(here, 0, 100).ToString("0.#", CultureInfo.InvariantCulture);
        if (before != after)
        {
            builder.Lose(
                $"답 '{answer}'의 점수가 원본에서는 {before}%, 여기서는 {after}%입니다.",
                $"The answer '{answer}' earns {before}% in the source, but {after}% here.");
        }
    }
}
