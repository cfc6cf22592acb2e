using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Accounts;

/// <summary>The writes to sessions that a whole class causes when it arrives for an exam.</summary>
public static class SessionWrites
{
    public static readonly Rows<UserSession> Sessions = new("UserSessions");

    public static ValueTask<int> SetLastSeenAsync(IWriteTransaction database, Guid session, DateTimeOffset now) =>
        database.ExecuteLastAsync("""UPDATE "UserSessions" SET "LastSeenAt" = @p2 WHERE "Id" = @p1""", session, now);

    /// <summary>Makes the session count as a recent sign-in.</summary>
    public static ValueTask<int> RenewAsync(IWriteTransaction database, Guid session, DateTimeOffset now) =>
        database.ExecuteLastAsync("""UPDATE "UserSessions" SET "CreatedAt" = @p2 WHERE "Id" = @p1""", session, now);
}
