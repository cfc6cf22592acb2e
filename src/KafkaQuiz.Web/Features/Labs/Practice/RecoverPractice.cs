using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.Saving;
using Language = KafkaQuiz.Web.Platform.Languages.Language;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>
/// Continues a session whose saved practice cluster is damaged, with all that can still be read. The session stays the same, so it costs
/// no attempt.
/// </summary>
internal sealed class RecoverPractice(
    KafkaQuizDbContext database, LabSessions sessions, PracticeBenches benches, Checkpoints checkpoints, StartPractice start,
    ClusterConnections connections, Preparations preparations, LabWatches watches)
{
    private static readonly LocalizedText NotRecovered = new(
        "지금은 서버에 여유가 없어 클러스터를 복구하지 못했습니다. 잠시 후 다시 시도하세요.",
        "The server has no capacity to recover the cluster right now. Try again in a moment.");

    private static readonly LocalizedText FromLastSave = new(
        "클러스터를 마지막으로 저장한 상태 그대로 복구했습니다.", "The cluster was recovered as it was last saved.");

    private static readonly LocalizedText FromCheckpoint = new(
        "클러스터를 마지막으로 문제없이 단계를 마친 시점(없으면 실습 시작)으로 복구했습니다.",
        "The cluster is back at the last task that you finished without a slip, or at the start of the lab.");

    private static readonly LocalizedText FromStart = new(
        "읽을 수 있는 저장 지점이 없어 클러스터를 실습 시작 상태로 다시 만들었습니다.",
        "No saved point could be read, so the cluster is back at the start of the lab.");

    private static readonly LocalizedText FilesReset = new(
        "터미널의 파일은 읽을 수 없어 실습 시작 상태로 되돌렸습니다.", "Your files could not be read. They are as they were at the start of the lab.");

    /// <summary>Like <see cref="StartPractice.HandleAsync"/>, which is all that it does unless the cluster is damaged.</summary>
    public async Task<StartPractice.Result?> HandleAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        var started = await start.HandleAsync(learner, session, cancellationToken);
        if (!ReferenceEquals(started?.Problem, StartPractice.Damaged)) return started;
        if (await sessions.FindAsync(learner, session, cancellationToken) is not { } run) return null;

        var problem = await preparations.OnceAsync(session, () => RecoverAsync(run));
        return new(problem is null, problem);
    }

    private async Task<LocalizedText?> RecoverAsync(LabRun run)
    {
        var session = run.Session.Id;
        var record = BenchRecord.For(run.Session.LearnerId, run.Lab, Language.Current == Language.English);
        var saved = await benches.ReadTerminalAsync(session, record);
        if ((saved ?? await PrepareTerminalAsync(run.Lab, record)) is not { } terminal) return NotRecovered;

        var source = FromLastSave;
        var result = await benches.RepairAsync(session, record, OpenLastGoodAsync);
        if (result == ReplacementResult.Refused) return NotRecovered;
        if (result == ReplacementResult.Unreadable)
        {
            source = FromStart;
            if (await StartOverAsync(run, saved) is { } problem) return problem;
        }

        await connections.ForgetAsync(session);
        if (benches.FindAwake(session) is { } bench)
        {
            bench.Bench.Terminal.Announce(saved is null ? $"{source.Shown()} {FilesReset.Shown()}" : source.Shown());
            watches.Follow(bench);
        }

        return null;

        async Task<LabEnvironment> OpenLastGoodAsync(string path, LabEnvironmentOptions options)
        {
            try
            {
                return await LabEnvironment.WakeAsync(path, terminal, options, CancellationToken.None);
            }
            catch (IOException) when (checkpoints.Has(session))
            {
                if (await checkpoints.FindAsync(session, CancellationToken.None) is not { } checkpoint) throw;
                source = FromCheckpoint;

                // The row comes first: if the rest fails, the save is still damaged, and the learner is asked again.
                await checkpoint.RestoreRowAsync(database, session);
                return await LabEnvironment.WakeAsync(checkpoints.PathOf(session), terminal, options, CancellationToken.None);
            }
        }
    }

    /// <summary>The lab's setup may write files, so it runs once more on a throw-away cluster.</summary>
    /// <returns>Null if there is no room for that.</returns>
    private async Task<TerminalMemory?> PrepareTerminalAsync(Lab lab, BenchRecord record)
    {
        var scratch = Guid.NewGuid();
        try
        {
            if (await benches.StartAsync(scratch, record, LabEnvironmentOptions.For(lab), CancellationToken.None) is not { } bench) return null;
            if (lab.Incident is null && await bench.ServersAsync() is { } servers)
                await PracticeSetup.RunAsync(lab, bench.Bench, ClusterTarget.Of(servers), bench.Policy, CancellationToken.None);
            return new TerminalMemory { Files = bench.Bench.Terminal.Memory.Files };
        }
        finally
        {
            await benches.EndAsync(scratch);
        }
    }

    private async Task<LocalizedText?> StartOverAsync(LabRun run, TerminalMemory? saved)
    {
        var session = run.Session.Id;
        await benches.EndAsync(session);
        var started = await start.HandleAsync(run.Session.LearnerId, session, CancellationToken.None);
        if (saved is null || benches.FindAwake(session) is not { } bench) return started?.Problem;

        OwnFiles.TryAdd(bench.Bench, OwnFiles.ListOwn(saved, LabEnvironmentOptions.For(run.Lab)));
        await benches.SecureAsync(bench);
        return null;
    }
}
