using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Labs.Clusters;

/// <summary>Connects a cluster to a session: looks at it once, and what was seen is the baseline. Nothing is kept of a cluster that cannot be seen.</summary>
internal sealed class ConnectCluster(KafkaQuizDbContext database, LabSessions sessions, ClusterConnections connections, ClusterSecret secret)
{
    /// <summary>Why a lab takes no cluster of the learner's own; its page says so before the start.</summary>
    public static LocalizedText OnlyPractice { get; } = new(
        "이 실습은 연습 클러스터에서만 할 수 있습니다. 결과뿐 아니라 작업 과정도 채점하는데, 그 기록은 연습 클러스터에만 남습니다. 연습 클러스터는 설치 없이 바로 준비됩니다.",
        "This lab runs only on a practice cluster. It grades your steps as well as the result, and only a practice cluster records them. A practice cluster is ready immediately, with nothing to install.");

    /// <summary>The same for a lab that an instructor wrote.</summary>
    public static LocalizedText OwnLabOnlyPractice { get; } = new(
        "강사가 만든 실습은 연습 클러스터에서만 할 수 있습니다.", "Labs written by instructors run only on a practice cluster.");

    public static LocalizedText WhyOnlyPractice(LabDefinition lab) => OwnLab.IsOwn(lab.Id) ? OwnLabOnlyPractice : OnlyPractice;

    /// <param name="Connected">True where the cluster was seen.</param>
    /// <param name="Problem">Why not, and what to do; null where connected.</param>
    internal sealed record Result(bool Connected, LocalizedText? Problem);

    /// <returns>What came of it, or null where the learner has no such session.</returns>
    public async Task<Result?> HandleAsync(Guid learner, Guid sessionId, ClusterForm form, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return null;
        if (run.Lab.Definition.IsPracticeOnly) return new Result(false, WhyOnlyPractice(run.Lab.Definition));
        if (run.Exam is { IsRestricted: true })
            return new Result(false, new("실기 시험은 연습 클러스터에서만 치릅니다.", "Practical exams run only on a practice cluster."));
        if (form.ToTarget(out var problem) is not { } target) return new Result(false, problem);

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
        var few = LabGrader.Grade(run.Lab, baseline, LabMemory.Empty, baseline).Verdict.Fault;
        if (few is not null) return new Result(false, few.Message);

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
}
