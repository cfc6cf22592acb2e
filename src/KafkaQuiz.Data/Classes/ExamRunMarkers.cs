using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes;

/// <summary>
/// Which practical exams have a program running. A marker outlives the process that plays the run, and only the transaction that removes
/// it may add time for that run. It is stored as a <see cref="Duty"/> with the session in its name and the run's start as its time.
/// </summary>
public static class ExamRunMarkers
{
    private const string Prefix = "exam-run:";

    /// <summary>Replaces the marker of the session's earlier run, if one is left.</summary>
    public static async ValueTask SetAsync(IWriteTransaction database, Guid session, DateTimeOffset startedAt) =>
        await DutyStatements.SetAsync(database, NameOf(session), startedAt);

    /// <returns>False if it was removed or replaced before.</returns>
    public static async ValueTask<bool> TryRemoveAsync(IWriteTransaction database, Guid session, DateTimeOffset startedAt) =>
        await DutyStatements.ReleaseAsync(database, NameOf(session), startedAt) == 1;

    /// <summary>Removes the markers of all nodes.</summary>
    /// <returns>By session, when the outage reached its run: when the outage began, or when the run did.</returns>
    public static async ValueTask<Dictionary<Guid, DateTimeOffset>> InterruptAllAsync(IWriteTransaction database, DateTimeOffset downSince)
    {
        var runs = await database.QueryAsync(
            """SELECT "Name", "HeldUntil" FROM "Duties" WHERE substr("Name", 1, @p1) = @p2""",
            row => (Session: Guid.Parse(row.GetString(0).AsSpan(Prefix.Length)), StartedAt: row.GetInstant(1)),
            Prefix.Length, Prefix);
        var interrupted = new Dictionary<Guid, DateTimeOffset>();
        foreach (var (session, startedAt) in runs)
        {
            if (await TryRemoveAsync(database, session, startedAt)) interrupted[session] = startedAt > downSince ? startedAt : downSince;
        }

        return interrupted;
    }

    private static string NameOf(Guid session) => $"{Prefix}{session:N}";
}
