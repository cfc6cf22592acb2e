using KafkaQuiz.Content;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Features.Labs.WorkLogs;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>
/// Takes a practice cluster, and what its grader remembers, back to the start of the current task. Files, terminals, answers and past
/// evaluations stay.
/// </summary>
internal sealed class UndoTask(
    KafkaQuizDbContext database, LabSessions sessions, PracticeBenches benches, Checkpoints checkpoints, ClusterConnections connections,
    LabGrading grading, LabWatches watches, IDatabaseEngine engine, RecordWork record)
{
    private static readonly LocalizedText NotOffered = new(
        "되돌리기는 연습 클러스터의 일반 실습에서만 쓸 수 있고, 시험 중에는 쓸 수 없습니다.",
        "Undo is available only in ordinary labs on a practice cluster, and not during an exam.");

    private static readonly LocalizedText NoCheckpoint = new(
        "되돌아갈 지점이 저장되어 있지 않습니다. 실습을 다시 시작하세요.", "There is no saved point to go back to. Restart the lab.");

    private static readonly LocalizedText NotSaved = new(
        "서버에 저장하지 못해 되돌리지 않았습니다. 클러스터는 그대로입니다. 잠시 후 다시 시도하세요.",
        "The server could not save the undo, so your cluster is unchanged. Try again in a moment.");

    /// <returns>Why it was not done; null where it was.</returns>
    public async Task<LocalizedText?> HandleAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        var run = await sessions.FindAsync(learner, session, cancellationToken);
        if (run is not { Cluster.CanUndo: true } || !Checkpoints.AllowsUndo(run)) return NotOffered;
        if (await benches.FindAsync(session, makesRoom: true, cancellationToken) is not { } bench) return WorkPractice.Gone;

        // A task that was just finished has its checkpoint once it is graded.
        await watches.CatchUpAsync(session, cancellationToken);
        if (await checkpoints.FindAsync(session, cancellationToken) is not { } checkpoint) return NoCheckpoint;

        // From here on it is not cancelled: the cluster and the row must go back together.
        var result = await benches.RestoreAsync(bench, checkpoints.PathOf(session), async () =>
        {
            await checkpoint.RestoreRowAsync(database, session);
            await record.UndoneAsync(run);
        });
        if (result != ReplacementResult.Replaced) return result == ReplacementResult.Unreadable ? NoCheckpoint : NotSaved;
        await connections.ForgetAsync(session);

        try
        {
            // The next page shows the latest evaluation.
            if (await sessions.FindAsync(learner, session, cancellationToken) is { } restored)
                await grading.LookAsync(restored, LabEvaluationBy.Learner, null, cancellationToken);
        }
        catch (Exception fault) when (engine.FaultOf(fault) is not null)
        {
            // The undo is done, and must not look refused. The watch grades it later.
            watches.Notify(session);
        }

        return null;
    }
}
