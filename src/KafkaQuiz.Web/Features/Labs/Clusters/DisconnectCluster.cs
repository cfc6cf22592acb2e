using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs.Clusters;

/// <summary>Forgets a session's cluster, its password included. Evaluations stay.</summary>
internal sealed class DisconnectCluster(
    KafkaQuizDbContext database, ClusterConnections connections, PracticeBenches benches, RelayBenches relayed, LabSessions sessions,
    LabWatches watches)
{
    /// <returns>False where the learner has no such session, or an exam binds it to its cluster.</returns>
    public Task<bool> HandleAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken) =>
        SwitchAsync(learner, sessionId, servers: null, cancellationToken);

    /// <summary>The same, and sets <see cref="LabSession.Servers"/> for a cluster whose baseline is yet to be taken.</summary>
    public async Task<bool> SwitchAsync(Guid learner, Guid sessionId, string? servers, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is { Exam.IsRestricted: true }) return false;
        await watches.CatchUpAsync(sessionId, cancellationToken);
        var changed = await database.Set<LabSession>().Where(s => s.Id == sessionId && s.LearnerId == learner).ExecuteUpdateAsync(
            set => set
                .SetProperty(s => s.Servers, servers)
                .SetProperty(s => s.Tls, false)
                .SetProperty(s => s.CaCertificate, (string?)null)
                .SetProperty(s => s.SaslMechanism, (string?)null)
                .SetProperty(s => s.SaslUser, (string?)null)
                .SetProperty(s => s.ProtectedPassword, (string?)null)
                .SetProperty(s => s.Baseline, (string?)null)
                .SetProperty(s => s.PreparedAt, (DateTimeOffset?)null)
                .SetProperty(s => s.Memory, "")
                .SetProperty(s => s.Revision, s => s.Revision + 1),
            cancellationToken);
        if (changed == 0) return false;
        await connections.ForgetAsync(sessionId);
        await benches.EndAsync(sessionId);
        await relayed.EndAsync(sessionId);
        return true;
    }
}
