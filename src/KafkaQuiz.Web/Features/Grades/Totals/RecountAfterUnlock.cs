using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>
/// Settles the results of a reopened class. The lock keeps a quiz's grades as they are, so its results can simply be counted again.
/// A lab's gradings belong to the learner and go on during the lock; what they would change is left to the grade check.
/// </summary>
internal sealed class RecountAfterUnlock(KafkaQuizDbContext database, ResultWriter results, TimeProvider time)
{
    /// <summary>Call it in the transaction that unlocks, after saving. It does nothing while the class is still locked.</summary>
    public async Task HandleAsync(Classroom classroom, Guid by, CancellationToken cancellationToken)
    {
        if (classroom.GradesLocked) return;
        var assignments = await database.Published().AsNoTracking()
            .Where(assignment => assignment.ClassId == classroom.Id && assignment.Kind != AssignmentKind.Offline)
            .ToListAsync(cancellationToken);
        var edit = new ResultEdit(GradeChangeKind.SettingsChanged, by, StandardReasons.Unlocked, time.GetUtcNow());
        var statements = new ContextStatements(database);
        foreach (var assignment in assignments)
        {
            if (assignment.Kind == AssignmentKind.Lab)
                await ResultWriter.KeepLabResultsAsync(statements, assignment, by, StandardReasons.KeptAtUnlock, edit.At);
            else
                await results.RecountAssignmentAsync(statements, assignment, edit);
        }
    }
}
