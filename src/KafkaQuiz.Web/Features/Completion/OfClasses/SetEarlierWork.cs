using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>The part of <see cref="SetClassRule"/> that sets <see cref="Classroom.NeedsNewWork"/>.</summary>
internal sealed class SetEarlierWork(KafkaQuizDbContext database, ResultWriter results)
{
    /// <summary>Call it in the transaction that stores the rule. The caller has checked access and the lock.</summary>
    public async Task HandleAsync(Guid classId, bool needsNewWork, Guid by, DateTimeOffset now, CancellationToken cancellationToken)
    {
        await database.Set<Classroom>().Where(row => row.Id == classId)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.NeedsNewWork, needsNewWork), cancellationToken);

        var labs = await database.Published().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId && assignment.Kind == AssignmentKind.Lab)
            .ToListAsync(cancellationToken);
        var edit = new ResultEdit(GradeChangeKind.SettingsChanged, by, StandardReasons.SettingsChanged, now);
        foreach (var lab in labs) await results.RecountAssignmentAsync(new ContextStatements(database), lab, edit);
    }
}
