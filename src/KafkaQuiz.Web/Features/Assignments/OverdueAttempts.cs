using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Web.Features.Exams.Outages;
using KafkaQuiz.Web.Features.Exams.Releases;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Hands in the attempts whose assignment has closed, with the answers that were saved until then.</summary>
internal sealed class OverdueAttempts(
    KafkaQuizDbContext database, SubmitAttempt submit, LostTime lostTime, TimeProvider time, ILogger<OverdueAttempts> log)
{
    /// <summary>Attempts that are looked up at once.</summary>
    private const int Batch = 100;

    /// <summary>Whether there are any: a look that costs nothing, so that the duty is taken only where there is something to do.</summary>
    public Task<bool> AnyAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return database.Set<AssignedAttempt>().AnyAsync(assigned => assigned.HandedInAt == null && assigned.ClosesAt <= now, cancellationToken);
    }

    /// <returns>Number of attempts handed in.</returns>
    public async Task<int> SubmitAsync(CancellationToken cancellationToken)
    {
        int total = 0;
        while (!cancellationToken.IsCancellationRequested)
        {
            var now = time.GetUtcNow();
            var overdue = await (
                from assigned in database.Set<AssignedAttempt>()
                where assigned.HandedInAt == null && assigned.ClosesAt <= now
                join attempt in database.Set<Attempt>() on assigned.AttemptId equals attempt.Id
                orderby assigned.ClosesAt
                select new { attempt.Id, attempt.LearnerId }).Take(Batch).ToListAsync(cancellationToken);
            int done = 0;
            foreach (var attempt in overdue)
                if (await SubmitAsync(attempt.LearnerId, attempt.Id, cancellationToken)) done++;
            total += done;
            if (overdue.Count < Batch || done == 0) break;
        }

        if (total > 0) log.LogInformation("{Count} attempts were handed in because their assignment closed", total);
        return total;
    }

    /// <summary>Hands in one attempt. What fails is tried again at the next turn, and keeps nobody else waiting.</summary>
    private async Task<bool> SubmitAsync(Guid learner, Guid attempt, CancellationToken cancellationToken)
    {
        try
        {
            await lostTime.EnsureGivenBackAsync();
            return (await submit.HandleOverdueAsync(learner, attempt, cancellationToken)).Outcome == GradeOutcome.Done;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException && !cancellationToken.IsCancellationRequested)
        {
            log.LogError(fault, "The attempt {Attempt} could not be handed in, though its assignment has closed", attempt);
            return false;
        }
    }
}

/// <summary>
/// Runs <see cref="PendingReleases"/>, <see cref="OverdueAttempts"/>, <see cref="ReleasedResults"/> and <see cref="GradeDeferredAnswers"/>
/// every minute, on one node. Whoever opens an overdue attempt, or results that were released, does not wait for it.
/// </summary>
internal sealed class OverdueAttemptsTimer(Scoped<OverdueAttemptsTimer.Job> jobs, TimerServices services)
    : RecurringWork<OverdueAttemptsTimer.Job>("overdue-attempts", AskEvery, jobs, services)
{
    private static readonly TimeSpan AskEvery = TimeSpan.FromMinutes(1);

    protected override async Task TurnAsync(Job job, CancellationToken cancellationToken)
    {
        var (lostTime, pending, overdue, released, grading, database) = job;
        await lostTime.EnsureGivenBackAsync();
        bool isReleaseNear = await pending.AnyAsync(cancellationToken);
        var deferred = GradeDeferredAnswers.FindWaiting(database);
        bool hasWork = isReleaseNear || await overdue.AnyAsync(cancellationToken) || await released.AnyAsync(cancellationToken)
            || await deferred.AnyAsync(cancellationToken);
        if (!hasWork) return;
        if (!await TakeDutyAsync(Name, AskEvery / 2, cancellationToken)) return;
        if (isReleaseNear) await pending.PostponeAsync(cancellationToken);
        await overdue.SubmitAsync(cancellationToken);
        await released.TellAsync(cancellationToken);
        await grading.HandleAllAsync(deferred, cancellationToken);
    }

    internal sealed record Job(
        LostTime LostTime, PendingReleases Pending, OverdueAttempts Overdue, ReleasedResults Released, GradeDeferredAnswers Grading,
        KafkaQuizDbContext Database);
}
