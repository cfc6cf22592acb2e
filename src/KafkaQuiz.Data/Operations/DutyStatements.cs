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

    /// <returns>Null where the duty was never held.</returns>
    public static async ValueTask<DateTimeOffset?> HeldUntilAsync(IReadTransaction database, string name)
    {
        var found = await database.QueryAsync("""SELECT "HeldUntil" FROM "Duties" WHERE "Name" = @p1""", row => row.GetInstant(0), name);
        return found.Count == 0 ? null : found[0];
    }

    public static ValueTask<int> SetAsync(IWriteTransaction database, string name, DateTimeOffset heldUntil) =>
        database.ExecuteAsync(Set, name, heldUntil);
}
