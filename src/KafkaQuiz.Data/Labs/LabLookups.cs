using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Labs;

/// <summary>Small reads of lab sessions and of the practice clusters that nodes share.</summary>
public static class LabLookups
{
    /// <summary>A regrade's verdict replaces the first one only if it is about the tasks that the session shows.</summary>
    private const string SelectShownVerdict =
        """
        SELECT COALESCE(
            (SELECT CASE WHEN again."LabHash" = look."LabHash" THEN again."Verdict" END FROM "LabRegradings" AS again
             WHERE again."EvaluationId" = look."Id" ORDER BY again."At" DESC LIMIT 1),
            look."Verdict")
        FROM "LabEvaluations" AS look WHERE look."SessionId" = @p1
        """;

    /// <summary>Whether the session is the learner's and has not ended.</summary>
    public static async ValueTask<bool> IsOpenSessionAsync(IReadTransaction database, Guid learner, Guid session)
    {
        var found = await database.QueryAsync(
            """SELECT 1 FROM "LabSessions" WHERE "LearnerId" = @p1 AND "Id" = @p2 AND "EndedAt" IS NULL""", _ => true, learner, session);
        return found.Count > 0;
    }

    /// <summary>The learner's newest session of a lab that has not ended, or null. A recording is not their playground.</summary>
    public static async ValueTask<Guid?> FindOpenSessionAsync(IReadTransaction database, Guid learner, string lab)
    {
        var found = await database.QueryAsync(
            """
            SELECT "Id" FROM "LabSessions"
            WHERE "LearnerId" = @p1 AND "LabId" = @p2 AND "EndedAt" IS NULL AND "LabHash" NOT LIKE 'own-%'
            ORDER BY "StartedAt" DESC LIMIT 1
            """,
            row => row.GetGuid(0), learner, lab);
        return found.Count == 0 ? null : found[0];
    }

    /// <summary>The newest playground in which an author records a lab, or null.</summary>
    public static async ValueTask<Guid?> FindRecordingSessionAsync(IReadTransaction database, Guid author, string lab)
    {
        var found = await database.QueryAsync(
            """SELECT "Id" FROM "LabSessions" WHERE "LearnerId" = @p1 AND "LabHash" = @p2 ORDER BY "StartedAt" DESC LIMIT 1""",
            row => row.GetGuid(0), author, lab);
        return found.Count == 0 ? null : found[0];
    }

    /// <summary>The learner of a session that has not ended and uses a practice cluster, or null.</summary>
    public static async ValueTask<Guid?> FindPracticeLearnerAsync(IReadTransaction database, Guid session)
    {
        var found = await database.QueryAsync(
            """SELECT "LearnerId" FROM "LabSessions" WHERE "Id" = @p1 AND "Servers" = @p2 AND "EndedAt" IS NULL""",
            row => row.GetGuid(0), session, LabSession.PracticeServers);
        return found.Count == 0 ? null : found[0];
    }

    /// <summary>What a watch reads twice a second; null if the session has ended.</summary>
    public static async ValueTask<(int Revision, string? Watcher, DateTimeOffset? WatchedUntil)?> FindWatchStateAsync(
        IReadTransaction database, Guid session)
    {
        var found = await database.QueryAsync(
            """SELECT "Revision", "Watcher", "WatchedUntil" FROM "LabSessions" WHERE "Id" = @p1 AND "EndedAt" IS NULL""",
            row => (row.GetInt32(0), row.GetStringOrNull(1), row.GetInstantOrNull(2)), session);
        return found.Count == 0 ? null : found[0];
    }

    /// <summary>The verdict (JSON) of a session's newest evaluation, or null.</summary>
    public static async ValueTask<string?> FindLatestVerdictAsync(IReadTransaction database, Guid session)
    {
        var found = await database.QueryAsync(
            $"""{SelectShownVerdict} ORDER BY look."TakenAt" DESC LIMIT 1""",
            row => row.GetString(0), session);
        return found.SingleOrDefault();
    }

    /// <summary>The same of the newest evaluation that could be graded.</summary>
    public static async ValueTask<string?> FindLatestGradedVerdictAsync(IReadTransaction database, Guid session)
    {
        var found = await database.QueryAsync(
            $"""{SelectShownVerdict} AND look."Graded" ORDER BY look."TakenAt" DESC LIMIT 1""", row => row.GetString(0), session);
        return found.SingleOrDefault();
    }

    /// <summary>
    /// The verdict (JSON) and the lab's version of the regrade in force for a session's newest graded evaluation; null unless that is
    /// another version than the session's.
    /// </summary>
    internal static async ValueTask<(string Verdict, string LabHash)?> FindCorrectedVerdictAsync(
        IReadTransaction database, LabSession session)
    {
        var found = await database.QueryAsync(
            """
            SELECT again."Verdict", again."LabHash" FROM "LabRegradings" AS again
            WHERE again."EvaluationId" = (
                SELECT look."Id" FROM "LabEvaluations" AS look
                WHERE look."SessionId" = @p1 AND look."Graded" ORDER BY look."TakenAt" DESC LIMIT 1)
            ORDER BY again."At" DESC LIMIT 1
            """,
            row => (Verdict: row.GetString(0), LabHash: row.GetString(1)),
            session.Id);
        return found is [var latest] && latest.LabHash != session.LabHash ? latest : null;
    }

    /// <summary>The verdict and the evidence (both JSON) of a session's newest evaluation, or null.</summary>
    public static async ValueTask<(string Verdict, string Evidence)?> FindLatestEvidenceAsync(IReadTransaction database, Guid session)
    {
        var found = await database.QueryAsync(
            """SELECT "Verdict", "Evidence" FROM "LabEvaluations" WHERE "SessionId" = @p1 ORDER BY "TakenAt" DESC LIMIT 1""",
            row => (row.GetString(0), row.GetString(1)), session);
        return found.Count == 0 ? null : found[0];
    }

    public static async ValueTask<PracticeLease?> FindLeaseAsync(IReadTransaction database, Guid session) =>
        (await PracticeWrites.Leases.ReadAsync(database, """WHERE "SessionId" = @p1""", session)).SingleOrDefault();

    public static ValueTask<List<PracticeLease>> LeasesOfNodeAsync(IReadTransaction database, Guid node) =>
        PracticeWrites.Leases.ReadAsync(database, """WHERE "NodeId" = @p1""", node);

    /// <summary>The leases of clusters that were saved, or that no live node holds.</summary>
    public static ValueTask<List<PracticeLease>> SavedOrUnheldLeasesAsync(IReadTransaction database) => PracticeWrites.Leases.ReadAsync(
        database, """WHERE "Save" IS NOT NULL OR "NodeId" IS NULL OR "NodeId" NOT IN (SELECT "Id" FROM "WebNodes")""");

    /// <summary>One piece of one file of a saved cluster; null past the last piece.</summary>
    public static async ValueTask<PracticePiece?> FindPieceAsync(IReadTransaction database, Guid save, string ending, int number)
    {
        var found = await PracticeWrites.Pieces.ReadAsync(
            database, """WHERE "Save" = @p1 AND "Ending" = @p2 AND "Number" = @p3""", save, ending, number);
        return found.SingleOrDefault();
    }
}
