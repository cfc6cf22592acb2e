using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Workbench.Incidents;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <param name="Refusal">Why the exam keeps running, in the learner's language; null if it is over.</param>
internal sealed record HandInOutcome(string? Refusal = null);

/// <summary>Ends all parts of a learner's practical exam before its time is up. For an exam that is over it changes nothing.</summary>
internal sealed class HandInExam(
    KafkaQuizDbContext database, LabExams exams, LabSessions sessions, EvaluateLab evaluate, PracticeBenches benches, ResultWriter results,
    TimeProvider time)
{
    /// <summary>For the grade's history, which stores the server's reasons in both languages.</summary>
    public const string Reason = "학습자가 실기 시험을 미리 제출했습니다. · The learner handed in the practical exam early.";

    /// <returns>Null if the learner has no such session, or it is no exam.</returns>
    public async Task<HandInOutcome?> HandleAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        if (await exams.FindAsync(learner, session, cancellationToken) is not { } exam) return null;
        if (!exam.IsRunning) return new HandInOutcome();

        var obstacle = await GradeAsync(learner, session, cancellationToken);
        foreach (var (_, other) in exam.Parts.Where(entry => entry.Session != session))
            obstacle ??= await GradeOtherPartAsync(learner, other, cancellationToken);
        if (obstacle is not null)
        {
            // The time may have run out during the grading.
            if (await exams.FindAsync(learner, session, cancellationToken) is not { IsRunning: true }) return new HandInOutcome();
            return new HandInOutcome(T(
                $"아직 제출하지 않았습니다. 시험은 계속 진행 중입니다. {obstacle}",
                $"The exam has not been handed in and is still running. {obstacle}"));
        }

        await database.InOneTransactionAsync(
            async () => await results.HandInPracticalExamAsync(
                new ContextStatements(database), exam.AssignmentId, exam.MemberId, Reason, time.GetUtcNow()),
            cancellationToken);
        return new HandInOutcome();
    }

    /// <summary>Why a verdict may lack points that the work has earned. A hand-in is final, so it must not rest on one.</summary>
    /// <param name="verdict">Of the last grading.</param>
    /// <param name="hasCluster">Whether the session's practice cluster is awake.</param>
    /// <returns>Null if the verdict can stand.</returns>
    internal static string? FindObstacle(LabVerdict verdict, bool hasCluster)
    {
        if (verdict.Tasks.Max(task => task.HoldLeft) is { } left)
        {
            int seconds = (int)Math.Ceiling(left.TotalSeconds);
            return T(
                $"결과를 확인하는 중인 단계가 있습니다. {seconds}초쯤 뒤에 다시 제출하세요.",
                $"A task is still being checked. Wait about {seconds} s, then hand in again.");
        }

        var faults = verdict.Tasks.Where(task => task.State == TaskState.NotGradable).Select(task => task.Check.Fault)
            .Prepend(verdict.Fault).OfType<NotGradable>();
        return faults.FirstOrDefault(fault => verdict.IsGraded ? IsTemporary(fault) : !IsWorkNotDone(fault, hasCluster))?.Message.Shown();
    }

    /// <summary>The newest work may not have been graded yet. This also resumes a suspended cluster.</summary>
    /// <returns>What <see cref="FindObstacle"/> says.</returns>
    private async Task<string?> GradeAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        // A part that the learner never turned to has no cluster.
        var run = await sessions.FindAsync(learner, session, cancellationToken);
        if (run is not { IsAlwaysWatched: true }) return null;
        if (benches.FindAwake(session) is { } bench) await PendingRecovery.FinishAsync(bench.Bench, run.Lab);
        var verdict = await evaluate.HandleAsync(learner, session, cancellationToken);
        if (verdict is null || FindObstacle(verdict, benches.IsAwake(session)) is not { } obstacle) return null;
        return run.Exam is { Parts.Count: > 1 } ? $"{run.Lab.Definition.Title.Shown()}: {obstacle}" : obstacle;
    }

    private async Task<string?> GradeOtherPartAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        try
        {
            return await GradeAsync(learner, session, cancellationToken);
        }
        catch (BenchElsewhereException)
        {
            // The node that runs its cluster grades every change by itself.
            return null;
        }
    }

    /// <summary>There is nothing to grade. A lost cluster has no running server either, but that is not the learner's doing.</summary>
    private static bool IsWorkNotDone(NotGradable fault, bool hasCluster) => fault switch
    {
        { Cause: NotGradableCause.NothingRuns } => hasCluster,
        { Cause: NotGradableCause.TooFewBrokers or NotGradableCause.TaskNotDone } => true,
        { Cause: NotGradableCause.RunNotFinished } => !IsTemporary(fault),
        _ => false,
    };

    /// <summary>The next grading may see what this one could not.</summary>
    private static bool IsTemporary(NotGradable fault) => fault
        is { Cause: NotGradableCause.TimedOut or NotGradableCause.GroupRebalancing or NotGradableCause.StillReading }
        or { Cause: NotGradableCause.RunNotFinished, Detail: nameof(RunState.Running) };
}
