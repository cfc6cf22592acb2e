using KafkaQuiz.Data.Engines;
using Microsoft.Data.Sqlite;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>Copies of a database that is in use.</summary>
public static class SqliteBackup
{
    /// <summary>
    /// Writes a consistent copy of the database at <paramref name="source"/> to <paramref name="target"/> while others read and
    /// write it, checks the copy, and only then gives it its name (an existing file is replaced). A copy that fails leaves nothing behind.
    /// </summary>
    /// <exception cref="InvalidDataException">The copy failed SQLite's integrity check.</exception>
    public static void Save(string source, string target) => Save(source, target, _ => { });

    /// <summary>The same, and <paramref name="complete"/> may add to the copy before it is checked.</summary>
    public static void Save(string source, string target, Action<string> complete)
    {
        if (!File.Exists(source)) throw new FileNotFoundException(null, source);
        Write(target, partial =>
        {
            using var from = Open(source, SqliteOpenMode.ReadWrite);
            // One read transaction, so the copy is a state that existed; also compact (https://sqlite.org/lang_vacuum.html).
            from.Run("VACUUM INTO @p1", partial);
            complete(partial);
        });
    }

    /// <summary>Whether any version of KafkaQuiz has made its tables in a database that may be in use.</summary>
    public static bool HasTables(string file)
    {
        using var connection = Open(file, SqliteOpenMode.ReadWrite);
        return connection.Value("SELECT 1 FROM sqlite_schema WHERE name = '__EFMigrationsHistory'") is not null;
    }

    /// <summary>The tables of a backup with their numbers of rows, by name.</summary>
    public static IReadOnlyList<(string Table, long Rows)> CountRows(string file)
    {
        using var connection = Open(file, SqliteOpenMode.ReadOnly);
        var tables = connection.Names(
            "SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name NOT GLOB '__*' ORDER BY name");
        return [.. tables.Select(table => (table, (long)connection.Value($"SELECT COUNT(*) FROM \"{table}\"")!))];
    }

    /// <summary>Runs SQLite's integrity check.</summary>
    /// <exception cref="InvalidDataException">The file is damaged or no SQLite database.</exception>
    public static void Check(string file)
    {
        try
        {
            using var connection = Open(file, SqliteOpenMode.ReadOnly);
            if (connection.Value("PRAGMA integrity_check") is not "ok") throw new InvalidDataException(file);
        }
        catch (SqliteException fault)
        {
            throw new InvalidDataException(file, fault);
        }
    }

    /// <summary>Lets <paramref name="write"/> make a database under another name; it gets its own once it is whole and on disk.</summary>
    internal static void Write(string target, Action<string> write)
    {
        var partial = target + ".partial";
        Delete(partial);
        try
        {
            OwnerOnly.CreateIfMissing(partial);
            write(partial);
            using (var handle = File.OpenHandle(partial, FileMode.Open, FileAccess.ReadWrite)) RandomAccess.FlushToDisk(handle);
            Check(partial);
            FinishedFile.Rename(partial, target);
        }
        finally
        {
            // On a full disk it would keep the room that the server needs to save answers.
            Delete(partial);
        }
    }

    /// <summary>Deletes a database that nobody uses, with the files that SQLite puts beside it.</summary>
    internal static void Delete(string file)
    {
        foreach (var suffix in (string[])["", "-journal", "-wal", "-shm"]) File.Delete(file + suffix);
    }

    internal static SqliteConnection Open(string file, SqliteOpenMode mode)
    {
        NativeSqlite.Ensure();
        var connection = new SqliteConnection(
            new SqliteConnectionStringBuilder { DataSource = file, Mode = mode, Pooling = false }.ToString());
        try
        {
            connection.Open();
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }
}
