using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>
/// The learner asks for a grading. Where a task holds but not yet for long enough, or a changed answer is judged after a moment, it goes on looking, so that without a
/// script one press is enough. What takes longer is looked at by a watch, as if a page were open.
/// </summary>
internal sealed class EvaluateLab(
    LabSessions sessions, LabGrading grading, ListEvaluations evaluations, PracticeBenches benches, LabWatches watches, TimeProvider time)
{
    /// <summary>Longest wait.</summary>
    private static readonly TimeSpan LongestHold = TimeSpan.FromSeconds(10);

    /// <summary>Between two looks, as of an open page: what must hold is looked at throughout.</summary>
    private static readonly TimeSpan Between = TimeSpan.FromMilliseconds(500);

    /// <returns>The verdict, or null where the learner has no such session.</returns>
    public async Task<LabVerdict?> HandleAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return null;
        // Only lab check can see such a cluster, so its last result stands.
        if (run.IsSelfReported && await evaluations.LatestGradedVerdictAsync(sessionId, cancellationToken) is { } reported) return reported;
        if (run.Cluster.IsHosted) await benches.FindAsync(sessionId, makesRoom: true, cancellationToken);
        var verdict = await grading.LookAsync(run, LabEvaluationBy.Learner, null, cancellationToken);
        if (verdict?.Tasks.Max(task => task.HoldLeft) is not { } left) return verdict;
        watches.Keep(sessionId);
        if (left > LongestHold) return verdict;
        for (var waited = TimeSpan.Zero; ;)
        {
            var pause = left < Between ? left : Between;
            await Task.Delay(pause, time, cancellationToken);
            waited += pause;
            // The memory of the look before is in the database now. Only the last is the answer to the press.
            if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } again) return null;
            var isLast = left <= Between || waited >= LongestHold;
            verdict = await grading.LookAsync(again, isLast ? LabEvaluationBy.Learner : LabEvaluationBy.Watch, null, cancellationToken);
            // What came between makes the time begin anew.
            left = verdict?.Tasks.Max(task => task.HoldLeft) ?? TimeSpan.Zero;
            if (verdict?.IsComplete == true || (isLast && (left <= TimeSpan.Zero || waited >= LongestHold))) return verdict;
        }
    }
}
