using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Clusters;

/// <summary>Connects a cluster to a session: looks at it once, and what was seen is the baseline. Nothing is kept of a cluster that cannot be seen.</summary>
internal sealed class ConnectCluster(
    KafkaQuizDbContext database, LabSessions sessions, ClusterConnections connections, ClusterSecret secret, EgressPolicy policy)
{
    /// <summary>Why a lab takes no cluster of the learner's own; its page says so before the start.</summary>
    public static LocalizedText OnlyPractice { get; } = new(
        "이 실습은 연습 클러스터에서만 할 수 있습니다. 결과뿐 아니라 작업 과정도 채점하는데, 그 기록은 연습 클러스터에만 남습니다. 연습 클러스터는 설치 없이 바로 준비됩니다.",
        "This lab runs only on a practice cluster. It grades your steps as well as the result, and only a practice cluster records them. A practice cluster is ready immediately, with nothing to install.");

    /// <summary>The same for a lab that an instructor wrote.</summary>
    public static LocalizedText OwnLabOnlyPractice { get; } = new(
        "강사가 만든 실습이며, 연습 클러스터에서만 할 수 있습니다.", "This instructor's lab runs only on a practice cluster.");

    public static LocalizedText WhyOnlyPractice(LabDefinition lab)
    {
        if (lab.WhyPracticeOnly is not { } reason) return OwnLab.IsOwn(lab.Id) ? OwnLabOnlyPractice : OnlyPractice;
        return new(
            $"이 실습은 연습 클러스터에서만 할 수 있습니다. {reason.Ko} 연습 클러스터는 설치 없이 바로 준비됩니다.",
            $"This lab runs only on a practice cluster. {reason.En} A practice cluster is ready immediately, with nothing to install.");
    }

    /// <summary>Why a session cannot use a cluster of the learner's own; null if it can.</summary>
    public static LocalizedText? FindObstacle(LabRun run)
    {
        if (run.Lab.Definition.IsPracticeOnly) return WhyOnlyPractice(run.Lab.Definition);
        if (run.Exam is { IsRestricted: true })
            return new("실기 시험은 연습 클러스터에서만 치릅니다.", "Practical exams run only on a practice cluster.");
        return run.Lab.Definition.Cluster.Brokers == 0 ? StartPractice.NeedsNoCluster : null;
    }

    /// <param name="Connected">True where the cluster was seen.</param>
    /// <param name="Problem">Why not, and what to do; null where connected.</param>
    internal sealed record Result(bool Connected, LocalizedText? Problem);

    /// <returns>What came of it, or null where the learner has no such session.</returns>
    public async Task<Result?> HandleAsync(Guid learner, Guid sessionId, ClusterForm form, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return null;
        if (FindObstacle(run) is { } obstacle) return new Result(false, obstacle);
        if (form.ToTarget(out var problem) is not { } target) return new Result(false, problem);
        if (await ConnectionCheck.RunAsync(target, policy, run.Lab, cancellationToken) is { } failure)
            return new Result(false, Explain(failure, target));

        var trial = new LabSession
        {
            Id = run.Session.Id,
            Servers = target.BootstrapServers,
            Tls = target.Tls,
            CaCertificate = target.CaCertificate,
            SaslMechanism = target.Sasl is null ? null : form.SaslMechanism,
            SaslUser = target.Sasl?.Username,
            ProtectedPassword = target.Sasl is null ? null : secret.Protect(target.Sasl.Password),
        };
        var baseline = await connections.CollectAsync(trial, EvidenceNeeds.Of(run.Lab), null, null, cancellationToken);
        if (baseline.Cluster.Fault is { } fault) return new Result(false, fault.Message);

        await database.Set<LabSession>().Where(s => s.Id == sessionId && s.LearnerId == learner).ExecuteUpdateAsync(
            set => set
                .SetProperty(s => s.Servers, trial.Servers)
                .SetProperty(s => s.Tls, trial.Tls)
                .SetProperty(s => s.CaCertificate, trial.CaCertificate)
                .SetProperty(s => s.SaslMechanism, trial.SaslMechanism)
                .SetProperty(s => s.SaslUser, trial.SaslUser)
                .SetProperty(s => s.ProtectedPassword, trial.ProtectedPassword)
                .SetProperty(s => s.Baseline, EvidenceJson.Write(baseline))
                .SetProperty(s => s.PreparedAt, (DateTimeOffset?)null)
                .SetProperty(s => s.Memory, "")
                .SetProperty(s => s.Revision, s => s.Revision + 1),
            cancellationToken);
        return new Result(true, null);
    }

    private static LocalizedText Explain(ConnectionFailure failure, ClusterTarget target)
    {
        var message = failure.Fault.Message;
        if (failure.Step != ConnectionStep.Bootstrap || failure.Fault.Cause == NotGradableCause.NotAllowed) return message;
        return new(
            $"{message.Ko} {target.Bootstrap[0].Host}에는 내 컴퓨터가 아니라 KafkaQuiz 서버에서 접속합니다. 내 컴퓨터의 Kafka라면 '내 Kafka에서 시작'을 누르세요.",
            $"{message.En} It is the KafkaQuiz server that connects to {target.Bootstrap[0].Host}, not your computer. "
                + "For a Kafka on your computer, choose “Start on my own Kafka”.");
    }
}
