using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Labs;

/// <summary>What a connected relay is checked against.</summary>
/// <param name="Id">Of the <see cref="LabRelay"/>.</param>
/// <param name="SecurityStamp">Its owner's.</param>
/// <param name="ConnectionId">The WebSocket that is in use, or null.</param>
/// <param name="Session">The open session of its lab, or null if there is none that uses the relay.</param>
public sealed record RelayState(Guid Id, string SecurityStamp, Guid? ConnectionId, Guid? Session);

/// <summary>The reads of relays that recur every few seconds.</summary>
public static class RelayReads
{
    /// <returns>Null if the learner has no relay.</returns>
    public static async ValueTask<RelayState?> FindStateAsync(IReadTransaction database, Guid learner)
    {
        var found = await database.QueryAsync(
            """
            SELECT relay."Id", owner."SecurityStamp", relay."ConnectionId", session."Id"
            FROM "LabRelays" AS relay JOIN "Users" AS owner ON owner."Id" = relay."LearnerId"
            LEFT JOIN "LabSessions" AS session ON session."LearnerId" = relay."LearnerId" AND session."LabId" = relay."LabId"
                AND session."EndedAt" IS NULL AND session."Servers" = @p2
            WHERE relay."LearnerId" = @p1 ORDER BY session."StartedAt" DESC LIMIT 1
            """,
            row => new RelayState(row.GetGuid(0), row.GetStringOrNull(1) ?? "", row.GetGuidOrNull(2), row.GetGuidOrNull(3)),
            learner, LabSession.RelayServers);
        return found.SingleOrDefault();
    }

    /// <returns>The web node that a session's relay is connected to; null if the session uses none, or it is not connected.</returns>
    public static async ValueTask<Guid?> FindNodeAsync(IReadTransaction database, Guid session)
    {
        var found = await database.QueryAsync(
            """
            SELECT relay."NodeId" FROM "LabSessions" AS session JOIN "LabRelays" AS relay ON relay."LearnerId" = session."LearnerId"
            WHERE session."Id" = @p1 AND session."Servers" = @p2
            """,
            row => row.GetGuidOrNull(0),
            session, LabSession.RelayServers);
        return found.SingleOrDefault();
    }
}
