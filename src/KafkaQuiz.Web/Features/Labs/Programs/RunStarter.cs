using System.Diagnostics;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Remote;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Workbench.Programs;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>Prepares a run for a starter project or the page, reports its rounds, grades it and prints the verdict.</summary>
internal sealed class RunStarter(
    LabSessions sessions,
    PracticeBenches benches,
    PrepareRun prepare,
    EvaluateLab evaluate,
    LearnerVerdicts verdicts,
    ProgramDrafts drafts,
    ProgramSources sources,
    OutageCounter outages,
    OutageProbe probe,
    Settings settings)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>How long a program may take to join its group or to write.</summary>
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);

    private static string NotStarted => T(
        "프로그램이 그룹에 참여하지도 결과를 쓰지도 않아 채점하지 않았습니다. 프로그램이 출력한 오류와 토픽 이름, group.id, 종료 전 flush 호출을 확인하세요.",
        "Not graded: the program neither joined the group nor wrote a result. Check its errors, its topic names and its group.id, "
        + "and that it flushes its producer before it exits.");

    private static string Unavailable => T(
        "연습 클러스터를 쓸 수 없습니다. 브라우저에서 프로그래밍 실습 페이지를 연 뒤 다시 실행하세요.",
        "The practice cluster is not available. Open the programming lab's page in a browser, then run again.");

    public static string ChangedElsewhere => T("다른 창에서 프로그램을 고쳤습니다.", "The program was changed in another window.");

    /// <param name="draftRevision">Of the draft that the page runs, which is kept; null for a downloaded starter.</param>
    public async Task<StarterExit> HandleAsync(
        LabAccess access, int? draftRevision, StarterChannel starter, HttpRequest request, CancellationToken cancellationToken)
    {
        var draft = draftRevision is null ? null : await drafts.FindAsync(access.Session, cancellationToken);
        if (draft?.Revision != draftRevision) return await GiveUpAsync(starter, ChangedElsewhere);
        if (await PlayAsync(access, draft?.Source, starter, cancellationToken) is { } problem) return await GiveUpAsync(starter, problem);

        var verdict = await evaluate.HandleAsync(access.Learner, access.Session, cancellationToken);
        var run = await sessions.FindAsync(access.Learner, access.Session, cancellationToken);
        if (verdict is null || run is null) return await GiveUpAsync(starter, Unavailable);
        var fault = verdict.Fault ?? verdict.Tasks.Select(task => task.Check.Fault).FirstOrDefault(found => found is not null);
        if (fault is not null) return await GiveUpAsync(starter, fault.Message.Shown());

        string page = PublicAddress.Of(settings, request, LabPages.Address(run.Session.LabId));
        (run, verdict) = await verdicts.ShowAsync(run, verdict, cancellationToken);
        await starter.PrintAsync(VerdictText.Write(run, verdict, page));
        return verdict.IsComplete ? StarterExit.Passed : StarterExit.Failed;
    }

    private static async Task<StarterExit> GiveUpAsync(StarterChannel starter, string problem)
    {
        await starter.PrintAsync(problem);
        return StarterExit.NoVerdict;
    }

    private static string ExplainFailedStart(ProgramCrash? crash, string? notice, bool hadOutage)
    {
        string? outage = hadOutage ? RunNarration.Status(new ProgramRun(RunState.Outage)).Shown() : null;
        if (crash is null) return outage ?? notice ?? NotStarted;
        return $"{crash.Describe().Shown()}\n{outage ?? T("이번 실행은 채점하지 않았습니다.", "This run was not graded.")}";
    }

    /// <returns>Why there is no finished run; null if there is one.</returns>
    private async Task<string?> PlayAsync(LabAccess access, string? source, StarterChannel starter, CancellationToken cancellationToken)
    {
        try
        {
            if (await sessions.FindAsync(access.Learner, access.Session, cancellationToken) is not { Lab.Program: not null })
                return Unavailable;
            if (await benches.FindAsync(access.Session, makesRoom: true, cancellationToken) is not { } bench)
                return WorkPractice.Gone.Shown();
            var runs = bench.Bench.ProgramRuns;
            var (isAdmitted, message) = await runs.AdmitInTurnAsync(() => JoinOrPrepareAsync(access, runs, starter, cancellationToken));
            if (!isAdmitted) return message;

            DateTimeOffset? keptAt = source is null ? null : await sources.AddAsync(access.Session, source, cancellationToken);
            await starter.PrintAsync(message);
            string? unfinished = await StartAndFollowAsync(runs, starter, cancellationToken);

            // The run may still be waiting, and another program may take it.
            if (unfinished is not null && keptAt is not null) await sources.SupersedeAsync(access.Session, keptAt);
            return unfinished;
        }
        catch (Exception exception) when (exception is BenchElsewhereException or ObjectDisposedException)
        {
            return Unavailable;
        }
    }

    private async Task<(bool IsAdmitted, string Message)> JoinOrPrepareAsync(
        LabAccess access, ProgramRuns runs, StarterChannel starter, CancellationToken cancellationToken)
    {
        if (await runs.TryJoinAsync(starter.Ended))
            return (true, T("컨슈머를 기다리는 실행에 참여합니다. 프로그램을 시작합니다.", "Joining the run that is waiting for consumers. Starting your program."));

        if (await prepare.HandleAsync(access.Learner, access.Session, cancellationToken) is not { } prepared) return (false, Unavailable);
        if (prepared.Problem is { } problem) return (false, problem.Shown());
        if (benches.FindAwake(access.Session)?.Bench.ProgramRuns != runs) return (false, Unavailable);
        runs.NoteStarter(starter.Ended);
        return (true, T("새 실행을 준비했습니다. 프로그램을 시작합니다.", "A new run is ready. Starting your program."));
    }

    private async Task<string?> StartAndFollowAsync(ProgramRuns runs, StarterChannel starter, CancellationToken cancellationToken)
    {
        long outagesAtStart = outages.Read();
        await starter.StartAsync();
        long preparedAt = Stopwatch.GetTimestamp();
        string? shownStatus = null;
        while (true)
        {
            var exit = starter.Exit;
            if (exit is not null)
            {
                // A program that does not retry exits before the next probe is due.
                await probe.ProbeAsync(cancellationToken);
                await runs.NoteProgramExitAsync(exit.Crash);
            }

            var run = await runs.ReadAsync();
            var waited = Stopwatch.GetElapsedTime(preparedAt);
            if (run.State == RunState.Finished) return null;
            if (run.State is not (RunState.Waiting or RunState.Running)) return RunNarration.Status(run).Shown();
            if (run.State == RunState.Waiting && (exit is not null || waited > StartTimeout))
                return ExplainFailedStart(exit?.Crash, run.Notice?.Shown(), hadOutage: outages.Read() != outagesAtStart);

            // The clock of a cluster that was ended stands still, so its run never ends.
            var timeLimit = RunContract.TimeLimit(isExercise: run.Exercise is not null);
            if (waited > StartTimeout + timeLimit + RunContract.MaxSilence) return Unavailable;

            string status = RunNarration.Status(run).Shown();
            if (status != shownStatus && (run.Round > 0 || run.Notice is not null)) await starter.PrintAsync(status);
            shownStatus = status;
            await Task.Delay(PollInterval, cancellationToken);
        }
    }
}
