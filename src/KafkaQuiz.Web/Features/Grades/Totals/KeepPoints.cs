using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>Keeps the points that were entered when an assignment's maximum is corrected: 33 of 100 becomes 33 of 80.</summary>
internal sealed class KeepPoints(KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    /// <summary>Call it in the transaction that changes the assignment.</summary>
    /// <returns>Null if it was done; an error, and no change, if somebody has more points than the new maximum.</returns>
    public async Task<FormErrors?> HandleAsync(Assignment assignment, decimal oldMaximum, Guid by, CancellationToken cancellationToken)
    {
        var points = await database.Set<AssignmentStanding>().AsNoTracking()
            .Where(standing => standing.AssignmentId == assignment.Id && standing.Given != null)
            .ToDictionaryAsync(
                standing => standing.MemberId, standing => GradeRounding.ToPoints(standing.Given!.Value, oldMaximum), cancellationToken);
        if (points.Values.Any(value => value > assignment.FullMarks))
        {
            string highest = GradeTexts.Number(points.Values.Max());
            return new("maxPoints", T($"이미 {highest}점을 받은 학습자가 있습니다.", $"A learner already has {Plural(points.Values.Max(), "point")}."));
        }

        await results.ApplyAsync(
            new ContextStatements(database),
            assignment,
            points.Keys,
            standing => standing.Given = GradeRounding.ToMillionths(
                Fraction.Of(points[standing.MemberId]) / Fraction.Of(assignment.FullMarks)),
            new ResultEdit(GradeChangeKind.Decision, by, StandardReasons.MaximumChanged, time.GetUtcNow()) { OnlyRescales = true });
        return null;
    }
}
