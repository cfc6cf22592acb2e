using System.Globalization;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>A live database that is too damaged for a restore to exchange its tables, so that the whole file is replaced.</summary>
internal static class DamagedFile
{
    /// <exception cref="SqliteException">It cannot be read for another reason, such as its permissions.</exception>
    public static bool IsDamaged(string file)
    {
        try
        {
            using var connection = SqliteBackup.Open(file, SqliteOpenMode.ReadOnly);
            return connection.Value("PRAGMA integrity_check") is not "ok";
        }
        catch (SqliteException error) when (SqliteFaults.IsCorrupt(error))
        {
            return true;
        }
    }

    /// <returns>Where the damaged file is kept. It may hold answers that no backup has.</returns>
    /// <exception cref="InvalidDataException">A server has it open, and would go on writing to the old file.</exception>
    public static string Replace(string live, string staged, string backupFolder, DateTimeOffset now)
    {
        string name = Path.Combine(backupFolder, now.UtcDateTime.ToString("yyyyMMdd-HHmmss", CultureInfo.InvariantCulture));
        string kept = name + ".damaged";
        for (int number = 2; File.Exists(kept); number++) kept = $"{name}-{number}.damaged";

        SqliteBackup.Save(staged, live, complete: _ =>
        {
            if (IsInUse(live)) throw new InvalidDataException(live);
            // A copy, because a server that found no database after a crash here would start with an empty one.
            File.Copy(live, kept);
            using (var copy = File.OpenHandle(kept, FileMode.Open, FileAccess.ReadWrite)) RandomAccess.FlushToDisk(copy);
            foreach (string suffix in (string[])["-wal", "-shm", "-journal"])
            {
                if (File.Exists(live + suffix)) File.Move(live + suffix, kept + suffix);
            }
        });
        return kept;
    }

    /// <summary>Every connection in WAL mode holds a shared lock, and SQLite takes the exclusive one before it reads a page.</summary>
    private static bool IsInUse(string file)
    {
        using var connection = SqliteBackup.Open(file, SqliteOpenMode.ReadWrite);
        // The log is evidence too, and closing must not fold it into the damaged file.
        raw.sqlite3_db_config(connection.Handle, raw.SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, out _);
        int result = raw.sqlite3_exec(connection.Handle, "PRAGMA locking_mode = EXCLUSIVE; BEGIN EXCLUSIVE; ROLLBACK");
        return result is not (raw.SQLITE_OK or raw.SQLITE_NOTADB or raw.SQLITE_CORRUPT);
    }
}
