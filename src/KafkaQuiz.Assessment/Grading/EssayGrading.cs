using KafkaQuiz.Assessment.Texts;
using KafkaQuiz.Content.Questions.Kinds;

namespace KafkaQuiz.Assessment.Grading;

/// <summary>The rules for essays: a blank one earns 0 at once, and any other waits for a marker.</summary>
public static class EssayGrading
{
    /// <summary>The share of the points, 0 to 1, that a mark gives.</summary>
    /// <param name="points">The points of the rubric items that apply, and the marker's own adjustment.</param>
    /// <param name="outOf">The points of a full mark, above 0.</param>
    public static Fraction Share(IEnumerable<decimal> points, decimal outOf) => (Fraction.Of(points.Sum()) / Fraction.Of(outOf)).Clamp();

    internal static GradedResponse Grade(EssayVariant question, Response response) => response.Typed("text") is null
        ? Verdicts.Unanswered(question, [])
        : new GradedResponse(GradeStatus.Waiting, Fraction.Zero, question.Points, []);
}
