using KafkaQuiz.Data.Attempts;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Ends an attempt: grades what has no grade yet. Submitting again changes nothing.</summary>
/// <remarks>
/// A class submits together, so learners' requests for an assignment wait in a queue. The staff and the background job submit one attempt
/// at a time and do not wait.
/// </remarks>
internal sealed class SubmitAttempt(
    GradeAttempt grading,
    GradeDeferredAnswers deferred,
    AttemptReader reader,
    [FromKeyedServices(SubmitAttempt.QueueKey)] RequestQueue queue,
    TimeProvider time)
{
    public const string QueueKey = "submissions";

    /// <summary>Reads an attempt for its learner; one whose assignment has closed is submitted first.</summary>
    /// <returns>Null where there is none of that id or it is another learner's.</returns>
    public async Task<RunAttempt?> ReadAsync(Guid learner, Guid id, CancellationToken cancellationToken)
    {
        var run = await reader.FindAsync(learner, id, cancellationToken);
        var now = time.GetUtcNow();
        if (run is { Attempt.HasDeferredGrades: true }) return await deferred.HandleAsync(run, cancellationToken);
        if (run?.IsOverdue(now) != true) return run;
        return (await queue.RunAsync(() => SubmitAsync(run, now, ifOverdue: true, cancellationToken), cancellationToken)).Run;
    }

    /// <summary>Submits for the learner. It is dated now, so that waiting for a turn cannot make it late.</summary>
    public async Task<(GradeOutcome Outcome, RunAttempt? Run)> HandleAsync(Guid learner, Guid id, CancellationToken cancellationToken)
    {
        var run = await reader.FindAsync(learner, id, cancellationToken);
        var now = time.GetUtcNow();
        // Not cancelled while it waits: a learner who has pressed the button may well close the page.
        return run is { Assigned: not null, IsSubmitted: false }
            ? await queue.RunAsync(() => SubmitAsync(run, now, ifOverdue: false, CancellationToken.None), CancellationToken.None)
            : await SubmitAsync(run, now, ifOverdue: false, cancellationToken);
    }

    public async Task<(GradeOutcome Outcome, RunAttempt? Run)> HandleForStaffAsync(
        Guid learner, Guid id, CancellationToken cancellationToken) =>
        await SubmitAsync(await reader.FindAsync(learner, id, cancellationToken), time.GetUtcNow(), ifOverdue: false, cancellationToken);

    /// <summary>Ends an attempt whose time is over, and no other.</summary>
    public async Task<(GradeOutcome Outcome, RunAttempt? Run)> HandleOverdueAsync(
        Guid learner, Guid id, CancellationToken cancellationToken) =>
        await SubmitAsync(await reader.FindAsync(learner, id, cancellationToken), time.GetUtcNow(), ifOverdue: true, cancellationToken);

    private async Task<(GradeOutcome Outcome, RunAttempt? Run)> SubmitAsync(
        RunAttempt? attempt, DateTimeOffset askedAt, bool ifOverdue, CancellationToken cancellationToken)
    {
        if (attempt is null) return (GradeOutcome.NotFound, null);
        if (attempt.Attempt.HasDeferredGrades) return (GradeOutcome.Submitted, await deferred.HandleAsync(attempt, cancellationToken));
        return await grading.HandleAsync(
            attempt, askedAt, _ => true, GradeReasons.Submit, submit: true, ifOverdue, cancellationToken);
    }
}
