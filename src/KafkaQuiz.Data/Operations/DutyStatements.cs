using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Operations;

/// <summary>Statements on <see cref="Duty"/> for callers that must not wait for EF Core.</summary>
public static class DutyStatements
{
    internal const string Set =
        """
        INSERT INTO "Duties" ("Name", "HeldUntil") VALUES (@p1, @p2) ON CONFLICT ("Name") DO UPDATE SET "HeldUntil" = excluded."HeldUntil"
        """;

    /// <summary>A node whose clock is behind by less than this does not move a time backwards, which others would take for a gap.</summary>
    private static readonly TimeSpan MaxClockSkew = TimeSpan.FromMinutes(10);

    /// <returns>Null where the duty was never held.</returns>
    public static async ValueTask<DateTimeOffset?> HeldUntilAsync(IReadTransaction database, string name)
    {
        var found = await database.QueryAsync("""SELECT "HeldUntil" FROM "Duties" WHERE "Name" = @p1""", row => row.GetInstant(0), name);
        return found.Count == 0 ? null : found[0];
    }

    /// <summary>Sets the time to <paramref name="now"/>, unless it is missing or more than <paramref name="maxGap"/> behind.</summary>
    public static async ValueTask<bool> TryAdvanceAsync(IWriteTransaction database, string name, DateTimeOffset now, TimeSpan maxGap) =>
        await database.ExecuteLastAsync(
            """
            UPDATE "Duties" SET "HeldUntil" = CASE WHEN "HeldUntil" > @p2 AND "HeldUntil" < @p4 THEN "HeldUntil" ELSE @p2 END
            WHERE "Name" = @p1 AND "HeldUntil" >= @p3
            """,
            name, now, now - maxGap, now + MaxClockSkew) == 1;

    public static ValueTask<int> SetAsync(IWriteTransaction database, string name, DateTimeOffset heldUntil) =>
        database.ExecuteAsync(Set, name, heldUntil);

    /// <summary>Deletes the duty, unless somebody has set another time since.</summary>
    internal static ValueTask<int> ReleaseAsync(IWriteTransaction database, string name, DateTimeOffset heldUntil) =>
        database.ExecuteAsync("""DELETE FROM "Duties" WHERE "Name" = @p1 AND "HeldUntil" = @p2""", name, heldUntil);
}
