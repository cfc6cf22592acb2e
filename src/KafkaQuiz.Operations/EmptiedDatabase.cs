using KafkaQuiz.Data;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations;

/// <summary>
/// Tells a database that has lost its content from a new one, by its backups. An empty site would look healthy, collect new work
/// that a restore then discards, and in time replace those backups with its own.
/// </summary>
public static class EmptiedDatabase
{
    /// <summary>For a SQLite file. Call it before anything opens the file, which would create it.</summary>
    /// <exception cref="EmptiedDatabaseException">It is missing or has no tables, and there is an intact backup.</exception>
    public static void ThrowIfFileEmptied(IDatabaseEngine engine, string backupFolder, string? dailyBackupFolder)
    {
        if (ServerDatabase.FileOf(engine) is not { } path) return;
        var file = new FileInfo(path);

        // A new machine may be given the backup folder of an old one, to restore from it once the server runs.
        string?[] candidates = file.Exists ? [backupFolder, dailyBackupFolder] : [backupFolder];
        var folders = candidates.OfType<string>().Where(Directory.Exists).ToList();
        if (folders.Count == 0 || (file is { Exists: true, Length: > 0 } && SqliteBackup.HasTables(path))) return;
        if (RestoreAdvice.FindNewestIntact(folders, file.FullName) is { } backup)
            throw new EmptiedDatabaseException(RestoreAdvice.DescribeEmptied(file.FullName, backup, file.DirectoryName));
    }

    /// <summary>For a database server, which has daily backups only if a folder is set for them.</summary>
    /// <exception cref="EmptiedDatabaseException">It has no tables, and there is an intact backup.</exception>
    public static async Task ThrowIfServerEmptiedAsync(
        IDatabaseEngine engine, KafkaQuizDbContext database, string? dailyBackupFolder, CancellationToken cancellationToken)
    {
        if (ServerDatabase.FileOf(engine) is not null || dailyBackupFolder is null) return;
        if ((await database.Database.GetAppliedMigrationsAsync(cancellationToken)).Any()) return;
        if (RestoreAdvice.FindNewestIntact([dailyBackupFolder], database: null) is { } backup)
            throw new EmptiedDatabaseException(RestoreAdvice.DescribeEmptied(engine.Place, backup, data: null));
    }
}

/// <summary>The database is empty although it has backups. The message names the newest, and the command that restores it.</summary>
public sealed class EmptiedDatabaseException(string message) : Exception(message);
