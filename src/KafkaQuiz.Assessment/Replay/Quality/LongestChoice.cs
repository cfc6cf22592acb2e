using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>Who always ticks the longest choice must not do better than who ticks any (Haladyna, Downing and Rodriguez 2002, guideline 24).</summary>
internal static class LongestChoice
{
    /// <summary>The right choice may be the longest in one of so many questions.</summary>
    private const int OneOf = 4;

    public static IEnumerable<ReplayFault> Of(IReadOnlyList<Question> bank)
    {
        var variants = bank.OfType<SingleChoiceQuestion>().Select(question => (SingleChoiceVariant)question.Vary(0)).ToList();
        foreach (var language in Enum.GetValues<Language>())
        {
            var longest = variants.Where(variant => IsLongest(variant, language)).Select(variant => variant.QuestionId).ToList();
            if (longest.Count * OneOf > variants.Count)
            {
                string name = language == Language.Ko ? "한국어" : "영어";
                yield return new(bank[0].Section, "longest-is-right", new(
                    $"{name}에서 단일 선택 문제 {variants.Count}개 중 {longest.Count}개는 가장 긴 선택지가 정답입니다. 4분의 1 이하여야 합니다: {string.Join(", ", longest)}",
                    $"In {language}, the longest choice is right in {longest.Count} of {variants.Count} single-choice questions; the limit is a quarter: {string.Join(", ", longest)}"));
            }
        }
    }

    private static bool IsLongest(SingleChoiceVariant variant, Language language)
    {
        int right = variant.Choices.Where(choice => choice.Correct).Max(choice => choice.Text.In(language).Length);
        return variant.Choices.Where(choice => !choice.Correct).All(choice => choice.Text.In(language).Length < right);
    }
}
