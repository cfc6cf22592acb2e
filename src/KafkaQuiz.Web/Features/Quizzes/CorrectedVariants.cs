using KafkaQuiz.Assessment.Regrading;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>What an attempt shows, with the answer by which each question was graded: that of a corrected version where a regrade went by one.</summary>
internal static class CorrectedVariants
{
    /// <param name="variants">Where variants come from.</param>
    /// <param name="items">The attempt's questions by position.</param>
    /// <param name="inForce">The grade of each, or null.</param>
    /// <param name="state">The state of the database that the others were read from.</param>
    public static async ValueTask<IReadOnlyList<QuestionVariant>> OfAsync(
        ShownVariants variants, IReadOnlyList<AttemptItem> items, Grade?[] inForce, CourseContent content, IReadTransaction state)
    {
        var shown = await variants.OfAsync(items, content, state);
        if (Array.TrueForAll(inForce, grade => grade?.KeyHash is null)) return shown;
        var keys = await variants.OfAsync([.. items.Select((item, at) => new AttemptItem { ContentHash = inForce[at]?.KeyHash ?? item.ContentHash, Seed = item.Seed })], content, state);
        return [.. shown.Select((variant, at) => inForce[at]?.KeyHash is null
            ? variant
            : CorrectedKey.Of(variant, keys[at], allowsRewording: true).Variant ?? variant)];
    }
}
