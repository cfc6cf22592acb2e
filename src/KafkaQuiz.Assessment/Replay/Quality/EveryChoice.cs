using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Replay.Quality;

/// <summary>Ticking every choice of a multiple-choice question must not pay.</summary>
internal static class EveryChoice
{
    /// <summary>The least share of the points that is too much: 35 %.</summary>
    private static readonly Fraction tooMuch = new(35, 100);

    public static IEnumerable<ReplayFault> Of(IReadOnlyList<Question> bank)
    {
        foreach (var variant in bank.OfType<MultipleChoiceQuestion>().Select(question => (MultipleChoiceVariant)question.Vary(0)))
        {
            var earned = Grader.Grade(variant, Response.Of("choice", [.. variant.Choices.Select(choice => choice.Key)])).Fraction;
            if (earned >= tooMuch)
            {
                yield return new(variant.QuestionId, "every-choice-pays", new(
                    $"모든 선택지를 고르기만 해도 점수의 {earned.ToDecimal():P0}를 얻습니다(35% 미만이어야 합니다). `scoring`을 바꾸거나 틀린 선택지를 늘리세요.",
                    $"Ticking every choice earns {earned.ToDecimal():P0} (it must be under 35 %). Change `scoring`, or add wrong choices."));
            }
        }
    }
}
