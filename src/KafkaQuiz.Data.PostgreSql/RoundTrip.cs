using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>One exchange with the server: several statements go out together, and their results come back together.</summary>
internal static class RoundTrip
{
    public const string BeginSnapshot = "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY";

    /// <summary>Puts several reads into a transaction of their own, so that all see one state. A single statement needs none.</summary>
    public static List<Statement> InOneSnapshot(List<Statement> reads) =>
        reads.Count > 1 ? [new Statement(BeginSnapshot), .. reads, new Statement("COMMIT")] : reads;

    /// <param name="connection">Open, and not in use.</param>
    /// <param name="timeout">For the server's answer.</param>
    /// <param name="statements">Those that return rows are given them.</param>
    /// <param name="holdsThread">Whether to block until the server answers.</param>
    public static async Task RunAsync(NpgsqlConnection connection, TimeSpan timeout, List<Statement> statements, bool holdsThread)
    {
        await using var batch = new NpgsqlBatch(connection);
        foreach (var statement in statements) batch.BatchCommands.Add(statement.Command);

        NpgsqlDataReader reader;
        using (StatementDeadline.Start(connection, timeout))
        {
            reader = holdsThread ? batch.ExecuteReader() : await batch.ExecuteReaderAsync();
        }

        await using (reader)
        {
            // The reader passes over statements that have no rows.
            bool hasMoreResults = false;
            foreach (var query in statements.Where(statement => statement.ReturnsRows))
            {
                while (await reader.ReadAsync()) query.ReadRow(reader);
                hasMoreResults = await reader.NextResultAsync();
            }

            if (hasMoreResults) throw new InvalidOperationException("A statement that was sent as a change returned rows.");
        }
    }
}
