using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Exams.Releases;

/// <summary>
/// Postpones a release shortly before it is due, if a learner is still answering an attempt that has no end. Saving an answer does not
/// do that itself, because it must stay a single small write.
/// </summary>
internal sealed class PendingReleases(KafkaQuizDbContext database, TimeProvider time)
{
    /// <summary>Several turns of <see cref="OverdueAttemptsTimer"/>, so that a missed turn does no harm.</summary>
    private static readonly TimeSpan LookAhead = TimeSpan.FromMinutes(10);

    public Task<bool> AnyAsync(CancellationToken cancellationToken) => Imminent().AnyAsync(cancellationToken);

    public Task PostponeAsync(CancellationToken cancellationToken) => database.InOneTransactionAsync(
        async () =>
        {
            foreach (var assignment in await Imminent().AsNoTracking().ToListAsync(cancellationToken))
                await AssignmentSchedule.UpdateAsync(new ContextStatements(database), assignment, time.GetUtcNow());
        },
        cancellationToken);

    private IQueryable<Assignment> Imminent()
    {
        var now = time.GetUtcNow();
        var soon = now + LookAhead;
        var endless = database.Set<AssignedAttempt>().Where(attempt => attempt.HandedInAt == null && attempt.ClosesAt == null);
        return database.Withheld(now)
            .Where(assignment => assignment.ReleaseAt <= soon && endless.Any(attempt => attempt.AssignmentId == assignment.Id));
    }
}
