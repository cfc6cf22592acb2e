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

        // Two patterns may overlap in answers that the file does not list: *not* and *leader* both match "not the leader".
        var patterns = rules.FindAll(rule => wildcards && AnswerKeys.HasWildcard(rule.Text));
        foreach (var (index, wrong) in patterns.Index().Where(rule => !rule.Item.IsRight))
        {
            if (patterns.Skip(index).FirstOrDefault(right => right.IsRight && MayOverlap(wrong.Text, right.Text)).Text is { } key)
                LoseOrder(builder, wrong.Text, key);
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

        // Two ranges may overlap although neither holds the other's centre.
        foreach (var wrong in answers.TakeWhile(answer => !answer.IsRight))
        {
            var centre = wrong with { Tolerance = 0 };
            if (!key.Covers(centre) && (key with { Tolerance = key.Tolerance + wrong.Tolerance }).Covers(centre))
                LoseOrder(builder, wrong.Expression, key.Expression);
        }
    }

    // Whatever stands between their first and last asterisks, some answer contains both. Only their ends can exclude each other.
    private static bool MayOverlap(string first, string second)
    {
        const StringComparison anyCase = StringComparison.OrdinalIgnoreCase;
        string[] left = first.Split('*');
        string[] right = second.Split('*');
        return (left[0].StartsWith(right[0], anyCase) || right[0].StartsWith(left[0], anyCase))
            && (left[^1].EndsWith(right[^1], anyCase) || right[^1].EndsWith(left[^1], anyCase));
    }

    private static void LoseOrder(QuestionBuilder builder, string wrong, string right) => builder.Lose(
        $"답의 순서는 유지되지 않습니다. '{wrong}'와(과) '{right}'에 모두 해당하는 답은 원본에서는 앞의 규칙으로 채점하지만 여기서는 만점입니다.",
        $"The order of the answers is not kept. An answer that matches both '{wrong}' and '{right}' is graded by the first in the source, "
        + "but earns full marks here.");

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
