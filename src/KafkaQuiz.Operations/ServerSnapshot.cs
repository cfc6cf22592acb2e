using KafkaQuiz.Data;
using KafkaQuiz.Data.Engines;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations;

/// <summary>
/// Copies one state of a database server into a new SQLite file, and only reads the server. Tables of an older version are copied as they
/// are, so the version that made them can restore the file too.
/// </summary>
internal static class ServerSnapshot
{
    /// <summary>PostgreSQL's first migration holds all of SQLite's up to this one. Later ones have the same name for both.</summary>
    private const string FirstSharedMigration = "Completion";

    /// <exception cref="EmptyDatabaseException">The server has no tables.</exception>
    /// <exception cref="UnknownSchemaException">A newer version made them.</exception>
    /// <exception cref="InvalidDataException">A table came out different.</exception>
    public static async Task CopyAsync(IDatabaseEngine server, IDatabaseEngine file, CancellationToken cancellationToken)
    {
        await using var source = DatabaseMove.Open(server);
        await using var target = DatabaseMove.Open(file);
        var applied = (await source.Database.GetAppliedMigrationsAsync(cancellationToken)).ToList();
        if (applied.Count == 0) throw new EmptyDatabaseException(server.Place);
        var unknown = applied.Except(source.Database.GetMigrations()).ToList();
        if (unknown.Count > 0) throw new UnknownSchemaException(server.Place, unknown);

        var name = applied.Count == 1 ? FirstSharedMigration : NameOf(applied[^1]);
        var sameVersion = target.Database.GetMigrations().Single(migration => NameOf(migration) == name);
        await target.Database.MigrateAsync(sameVersion, cancellationToken);
        var columns = await ReadColumnsAsync(target, cancellationToken);

        await using var reading = await DatabaseMove.BeginReadingAsync(server, source, cancellationToken);
        await using var writing = await target.Database.BeginTransactionAsync(cancellationToken);
        var read = TableCopy.ForColumns(source, columns);
        var write = TableCopy.ForColumns(target, columns);
        await DatabaseMove.CopyTablesAsync(source, read, target, write, counts: false, progress: null, cancellationToken);
        await writing.CommitAsync(cancellationToken);
    }

    private static string NameOf(string migration) => migration[(migration.IndexOf('_', StringComparison.Ordinal) + 1)..];

    private static async Task<HashSet<string>> ReadColumnsAsync(KafkaQuizDbContext file, CancellationToken cancellationToken) =>
        await file.Database.SqlQuery<string>(
            $"""
            SELECT tables.name || '.' || columns.name AS "Value"
            FROM sqlite_schema AS tables, pragma_table_info(tables.name) AS columns
            WHERE tables.type = 'table' AND tables.name NOT GLOB 'sqlite_*' AND tables.name NOT GLOB '__EF*'
            """).ToHashSetAsync(cancellationToken);
}
