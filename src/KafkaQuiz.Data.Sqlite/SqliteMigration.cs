using KafkaQuiz.Data.Engines;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>Brings a database to this program's schema.</summary>
public static class SqliteMigration
{
    /// <summary>
    /// Applies what is pending, one process at a time; a database that already holds something is first copied to
    /// <paramref name="backupFolder"/>. Also ends a restore that was killed in its middle.
    /// </summary>
    /// <exception cref="UnknownSchemaException">A newer or a development version of KafkaQuiz made the database.</exception>
    public static async Task RunAsync(KafkaQuizDbContext database, string backupFolder, CancellationToken cancellationToken)
    {
        NativeSqlite.Ensure();
        using var one = await LockAsync(FileOf(database), cancellationToken);
        OwnerOnly.CreateIfMissing(FileOf(database));
        await ApplyAsync(database, backupFolder, cancellationToken);
    }

    /// <summary>
    /// Does what <see cref="RunAsync"/> would do where that is little: the database has all tables of this program, or none yet. It needs no
    /// context, whose model takes longer to build than all else that a start does with the database.
    /// </summary>
    /// <returns>False where there are migrations to apply, or some that this program does not know; nothing was changed then.</returns>
    internal static async Task<bool> TryQuicklyAsync(string file, CancellationToken cancellationToken)
    {
        file = Path.GetFullPath(file);
        using var one = await LockAsync(file, cancellationToken);
        OwnerOnly.CreateIfMissing(file);
        using (var connection = new SqliteConnection(SqliteOptions.ConnectionString(file, pooling: false)))
        {
            connection.Open();
            DurableConnection.Instance.Ensure(connection);
            if (connection.Value("SELECT 1 FROM sqlite_schema LIMIT 1") is null) NewDatabase.Create(connection);
            else if (connection.Value("SELECT 1 FROM sqlite_schema WHERE name = '__EFMigrationsHistory'") is null
                || !connection.Names("SELECT \"MigrationId\" FROM \"__EFMigrationsHistory\" ORDER BY \"MigrationId\"").SequenceEqual(NewDatabase.Migrations)) return false;
        }

        await TablesBeside.FinishAsync(file, isInUse: false);
        return true;
    }

    /// <summary>Lets one process at a time change the tables of a database; it ends with the process, however that ends.</summary>
    internal static Task<IDisposable> LockAsync(string file, CancellationToken cancellationToken) => ExclusiveFile.TakeAsync(file + ".migrating", cancellationToken);

    /// <summary>The same for who holds the lock; without a folder, nothing is copied first.</summary>
    internal static async Task ApplyAsync(KafkaQuizDbContext database, string? backupFolder, CancellationToken cancellationToken)
    {
        var file = FileOf(database);
        var known = database.Database.GetMigrations().ToHashSet();
        var applied = (await database.Database.GetAppliedMigrationsAsync(cancellationToken)).ToList();
        var unknown = applied.Where(migration => !known.Contains(migration)).ToList();
        if (unknown.Count > 0) throw new UnknownSchemaException(file, unknown);
        await TablesBeside.FinishAsync(file);
        if (applied.Count == known.Count) return;

        if (applied.Count > 0 && backupFolder is not null)
        {
            OwnerOnly.CreateFolder(backupFolder);
            SqliteBackup.Save(file, Path.Combine(backupFolder, $"before-{known.Except(applied).Order().First()}.db"));
        }

        // EF Core keeps its own lock as a row; a process killed while migrating leaves it behind for ever. The file above is the
        // lock that dies with its process, so a row found here belongs to nobody.
        await database.Database.ExecuteSqlRawAsync("DROP TABLE IF EXISTS \"__EFMigrationsLock\"", cancellationToken);
        await database.Database.MigrateAsync(cancellationToken);
    }

    private static string FileOf(KafkaQuizDbContext database) => Path.GetFullPath(database.Database.GetDbConnection().DataSource);
}
