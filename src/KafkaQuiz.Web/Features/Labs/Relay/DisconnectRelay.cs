using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>Ends the learner's relay and its command. Sessions keep their progress, and continue with a new command.</summary>
internal sealed class DisconnectRelay(KafkaQuizDbContext database, LabSessions sessions, RelayHub hub)
{
    /// <returns>False if the learner has no such session.</returns>
    public async Task<bool> HandleAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken)
    {
        if (await sessions.FindAsync(learner, sessionId, cancellationToken) is null) return false;
        await database.Set<LabRelay>().Where(relay => relay.LearnerId == learner).ExecuteDeleteAsync(cancellationToken);

        // Another node notices within seconds that the row is gone.
        if (hub.Find(learner) is { } connection)
        {
            connection.Link.Exit(RelayFollower.Disconnected);
            hub.Remove(learner, connection);
        }

        return true;
    }
}
