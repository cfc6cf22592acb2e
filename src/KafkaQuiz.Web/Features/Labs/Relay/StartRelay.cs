using KafkaQuiz.Content;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Labs.Clusters;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>Makes a session use the learner's own Kafka through the relay, and issues the command. Repeating it loses no work.</summary>
internal sealed class StartRelay(LabSessions sessions, DisconnectCluster disconnect, RelayCodes codes, Settings settings)
{
    /// <param name="Command">The line to paste; null if there is a problem.</param>
    /// <param name="ExpiresAt">Until when it can be run.</param>
    /// <param name="Problem">Why this session cannot use a relay.</param>
    internal sealed record Result(string? Command, DateTimeOffset ExpiresAt, LocalizedText? Problem = null);

    /// <returns>Null if the learner has no such session.</returns>
    public async Task<Result?> HandleAsync(Guid learner, Guid sessionId, HttpRequest request, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } run) return null;
        if (ConnectCluster.FindObstacle(run) is { } obstacle) return new Result(null, default, obstacle);
        if (run.Cluster is not RelayedCluster)
        {
            if (!await disconnect.SwitchAsync(learner, sessionId, LabSession.RelayServers, cancellationToken)) return null;
            if (await sessions.FindAsync(learner, sessionId, cancellationToken) is not { } switched) return null;
            run = switched;
        }

        var code = await codes.IssueAsync(learner, run.Session.LabId, cancellationToken);
        return new Result(RelayScript.CommandFor(run, code, settings, request), code.ExpiresAt);
    }
}
