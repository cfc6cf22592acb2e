using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Events;

/// <summary>
/// The readers' side of the outbox. Each reader has its own queue, so one that is stuck holds up no other. Whoever writes a fact need not
/// know the readers: the server routes new events into their queues.
/// </summary>
public static class OutboxDeliveries
{
    private static readonly Rows<OutboxDelivery> Deliveries = new("OutboxDeliveries");

    private static readonly ManyRows MarkRouted = new(
        """UPDATE "OutboxEvents" SET "IsRouted" = TRUE WHERE "Sequence" IN (""", first => $"@p{first}", ")", columns: 1);

    /// <summary>Whether any event waits to be routed.</summary>
    public static async ValueTask<bool> AnyUnroutedAsync(IReadTransaction database) =>
        (await database.QueryAsync("""SELECT 1 FROM "OutboxEvents" WHERE NOT "IsRouted" LIMIT 1""", _ => true)).Count > 0;

    /// <summary>Puts the oldest new events into the queues of the readers that take them. An event that none takes is deleted.</summary>
    /// <param name="readersOf">The names of the readers that take a type of event.</param>
    /// <param name="maxCount">How many events to route at most.</param>
    /// <returns>How many were routed.</returns>
    public static async ValueTask<int> RouteAsync(IWriteTransaction database, ILookup<string, string> readersOf, int maxCount)
    {
        var events = await database.QueryAsync(
            """SELECT "Sequence", "Type" FROM "OutboxEvents" WHERE NOT "IsRouted" ORDER BY "Sequence" LIMIT @p1""",
            row => (Sequence: row.GetInt64(0), Type: row.GetString(1)),
            maxCount);
        var deliveries =
            from waiting in events
            from reader in readersOf[waiting.Type]
            select new OutboxDelivery { Reader = reader, EventSequence = waiting.Sequence };
        await Deliveries.InsertAllAsync(database, [.. deliveries]);
        foreach (var chunk in events.Chunk(ManyRows.Most))
        {
            object?[] sequences = [.. chunk.Select(waiting => (object?)waiting.Sequence)];
            await database.ExecuteAsync(MarkRouted.Of(chunk.Length), sequences);
        }

        var unwanted = events.Where(waiting => !readersOf.Contains(waiting.Type)).Select(waiting => waiting.Sequence);
        await EventOutbox.RemoveAsync(database, [.. unwanted]);
        return events.Count;
    }

    /// <summary>The oldest events in a reader's queue, in their order.</summary>
    public static ValueTask<List<OutboxEvent>> ReadAsync(IReadTransaction database, string reader, int maxCount) =>
        EventOutbox.Waiting.ReadAsync(
            database,
            """
            WHERE "Sequence" IN (SELECT "EventSequence" FROM "OutboxDeliveries" WHERE "Reader" = @p1 ORDER BY "EventSequence" LIMIT @p2)
            ORDER BY "Sequence"
            """,
            reader,
            maxCount);

    /// <summary>Takes events out of a reader's queue, and deletes those that no other reader still waits for.</summary>
    /// <returns>How many were in the queue.</returns>
    public static async ValueTask<int> AcknowledgeAsync(IWriteTransaction database, string reader, IEnumerable<long> sequences)
    {
        int acknowledged = 0;
        foreach (long sequence in sequences)
        {
            acknowledged += await database.ExecuteAsync(
                """DELETE FROM "OutboxDeliveries" WHERE "Reader" = @p1 AND "EventSequence" = @p2""", reader, sequence);
            await database.ExecuteAsync(
                """
                DELETE FROM "OutboxEvents"
                WHERE "Sequence" = @p1 AND NOT EXISTS (SELECT 1 FROM "OutboxDeliveries" WHERE "EventSequence" = @p1)
                """,
                sequence);
        }

        return acknowledged;
    }
}
