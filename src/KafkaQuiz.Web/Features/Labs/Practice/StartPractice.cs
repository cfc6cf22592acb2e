using KafkaQuiz.Content;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Workbench;
using KafkaQuiz.Workbench.Incidents;
using Language = KafkaQuiz.Web.Platform.Languages.Language;

namespace KafkaQuiz.Web.Features.Labs.Practice;

/// <summary>
/// Gives a session a practice cluster, ready for the lab: the setup is run, and what is seen then is the baseline. Of a machine on which nothing runs yet the baseline
/// is the first look that sees a server.
/// </summary>
internal sealed class StartPractice(
    KafkaQuizDbContext database, LabSessions sessions, PracticeBenches benches, Preparations preparations, ClusterConnections connections,
    Checkpoints checkpoints, ProgramSources sources, LabWatches watches, TimeProvider time, ILogger<StartPractice> log)
{
    public static LocalizedText NeedsNoCluster { get; } = new("이 실습은 클러스터 없이 답만 적습니다.", "This lab needs no cluster, only answers.");

    public static LocalizedText Damaged { get; } = new(
        "저장된 연습 클러스터가 손상되어 열 수 없습니다. 실습 페이지에서 마지막 정상 지점부터 이어서 할 수 있습니다.",
        "The saved practice cluster is damaged and cannot be opened. On the lab's page, you can continue from the last good point.");

    private static readonly LocalizedText NoRoom = new(
        "지금은 연습 클러스터가 모두 사용 중입니다. 잠시 후 다시 시도하거나 내 클러스터를 연결하세요.",
        "All practice clusters are in use. Try again later, or connect your own cluster.");

    /// <param name="Ready">True where it can be worked at.</param>
    /// <param name="Problem">Why not, and what to do; null where ready.</param>
    internal sealed record Result(bool Ready, LocalizedText? Problem)
    {
        /// <summary>
        /// What went wrong with the setup, for the lab's author; it may hold secret values. Null if the setup did not fail.
        /// </summary>
        public string? Detail { get; init; }
    }

    /// <returns>What came of it, or null where the learner has no such session.</returns>
    public async Task<Result?> HandleAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return null;

        // An incident first simulates the time before its ticket.
        var isCostly = run.Lab.Incident is not null && !benches.IsAwake(sessionId);
        Task<Result?> Start() => StartAsync(learner, sessionId, CancellationToken.None);
        return await preparations.OnceAsync(sessionId, () => isCostly ? preparations.InTurnAsync(Start) : Start());
    }

    private async Task<Result?> StartAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return null;
        if (run.Lab.Definition.Cluster.Brokers == 0) return new Result(false, NeedsNoCluster);
        bool isAwake = await benches.FindAsync(sessionId, makesRoom: true, cancellationToken) is not null;
        if (run.Cluster.IsHosted)
        {
            // The setup must never run on a cluster that holds the learner's work.
            if (isAwake) return new Result(true, null);
            if (await benches.HasAsync(sessionId, cancellationToken))
                return new Result(false, benches.IsDamaged(sessionId) ? Damaged : NoRoom);
        }
        else if (benches.IsDamaged(sessionId))
        {
            // Left by a setup that never finished.
            await benches.EndAsync(sessionId);
        }

        var bench = await benches.StartAsync(sessionId, learner, run.Lab, Language.Current == Language.English, cancellationToken);
        if (bench is null) return new Result(false, NoRoom);
        try
        {
            await PrepareAsync(learner, run, bench, cancellationToken);
            await benches.SecureAsync(bench);
            watches.Follow(bench);
            await watches.CatchUpAsync(sessionId, cancellationToken);
            return new Result(true, null);
        }
        catch (Exception fault) when (fault is InvalidOperationException or NotGradableException or IOException)
        {
            log.LogError(fault, "A practice cluster for lab session {Session} could not be prepared", sessionId);
            await benches.EndAsync(sessionId);
            return new Result(false, new(
                "연습 클러스터를 준비하지 못했습니다. 잠시 후 다시 시도하세요. 계속되면 관리자에게 알려 주세요.",
                "The practice cluster could not be prepared. Try again later. If the problem persists, tell the administrator."))
            { Detail = fault.Message };
        }
        catch
        {
            await benches.EndAsync(sessionId);
            throw;
        }
    }

    private async Task PrepareAsync(Guid learner, LabRun run, PracticeBench bench, CancellationToken cancellationToken)
    {
        await connections.ForgetAsync(run.Session.Id);
        var now = time.GetUtcNow();
        var trial = new LabSession { Id = run.Session.Id, Servers = LabSession.PracticeServers };
        ClusterEvidence? baseline = null;
        if (run.Lab.Incident is not null)
        {
            await IncidentSetup.RunAsync(bench.Bench, run.Lab, cancellationToken);
            baseline = await bench.Bench.Incident!.CollectAsync(time.GetUtcNow());
        }
        else if (await connections.ReachAsync(trial, cancellationToken) is (var target, var policy))
        {
            var setup = await PracticeSetup.RunAsync(run.Lab, bench.Bench, target, policy, cancellationToken);
            if (!setup.Done) throw new InvalidOperationException($"Setup of {run.Session.LabId}: {setup.Problem!.En}");
            if (run.Lab.Program is not null && await bench.Bench.ProgramRuns.PrepareAsync(run.Lab) is { } problem)
                throw new InvalidOperationException($"First run of {run.Session.LabId}: {problem.En}");
            if (run.Lab.Program is not null) await sources.SupersedeAsync(run.Session.Id);
            baseline = await connections.CollectAsync(trial, EvidenceNeeds.Of(run.Lab), null, null, cancellationToken);
            if (baseline.Cluster.Fault is { } fault) throw new InvalidOperationException($"Practice cluster of {bench.Session}: {fault.Message.En}");
        }
        string? baselineJson = baseline is null ? null : EvidenceJson.Write(baseline);
        if (Checkpoints.AreKeptFor(run)) await checkpoints.SaveAsync(bench, new Checkpoint(baselineJson, Memory: ""));
        await database.Set<LabSession>().Where(s => s.Id == run.Session.Id && s.LearnerId == learner && s.EndedAt == null).ExecuteUpdateAsync(
            set => set
                .SetProperty(s => s.Servers, LabSession.PracticeServers)
                .SetProperty(s => s.Tls, false)
                .SetProperty(s => s.CaCertificate, (string?)null)
                .SetProperty(s => s.SaslMechanism, (string?)null)
                .SetProperty(s => s.SaslUser, (string?)null)
                .SetProperty(s => s.ProtectedPassword, (string?)null)
                .SetProperty(s => s.PreparedAt, now)
                .SetProperty(s => s.Baseline, baselineJson)
                .SetProperty(s => s.Memory, "")
                .SetProperty(s => s.Revision, s => s.Revision + 1),
            cancellationToken);
    }
}
