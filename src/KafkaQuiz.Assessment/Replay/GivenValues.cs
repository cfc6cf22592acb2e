using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Numbers;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Replay;

/// <summary>Tries every value in the text of a numeric question as its answer.</summary>
internal static class GivenValues
{
    /// <summary>
    /// Reports a value that earns full points from the same position in every variant, since copying it always works. One that is right
    /// only in some variants is a coincidence, and a question about code or its output may well ask which value applies.
    /// </summary>
    public static IEnumerable<ReplayFault> Check(IEnumerable<QuestionVariant> variants)
    {
        var numeric = variants.OfType<NumericVariant>().DistinctBy(variant => variant.Ask).ToList();
        if (numeric is not [var first, ..]) yield break;
        bool hasCode = first.Ask.Ko.Contains("```", StringComparison.Ordinal);
        foreach (var (index, value) in Find(first).Index())
        {
            if (hasCode && NumberReader.Read(value).Value == first.Answer) continue;
            if (!numeric.TrueForAll(variant => Find(variant).ElementAtOrDefault(index) is { } given && IsRight(variant, given))) continue;
            yield return new(first.QuestionId, "given-value-full", new(
                $"문제에 나온 값 “{value}”을(를) 그대로 입력하면 항상 만점입니다.",
                $"Copying the value “{value}” from the question always earns full points."))
            { Seed = first.Seed, IsWarning = true };
        }
    }

    private static bool IsRight(NumericVariant variant, string value) => Grader.Grade(variant, Response.Of("text", value)).IsRight;

    private static IEnumerable<string> Find(NumericVariant variant) =>
        QuestionUnits.FindQuantities($"{variant.Ask.Ko}\n{variant.Ask.En}", variant.Units.Keys)
            .Where(given => given.Unit.Length > 0 || char.IsDigit(given.Amount[0]))
            .Select(given => $"{given.Amount} {given.Unit}".TrimEnd());
}
