using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Data.Sqlite;

namespace KafkaQuiz.Operations;

/// <summary>Which database a server uses: the web application and the command line both ask here.</summary>
public static class ServerDatabase
{
    /// <summary>The variable that names a PostgreSQL server.</summary>
    public const string Variable = "KAFKAQUIZ_DATABASE";

    /// <param name="server">A PostgreSQL server as <see cref="PostgreSqlAddress"/> reads it; empty or null: the file in the data folder.</param>
    /// <param name="dataFolder">The server's data folder.</param>
    /// <exception cref="FormatException">The text names no server. It is not repeated, for it may hold a password.</exception>
    public static IDatabaseEngine Open(string? server, string dataFolder) => string.IsNullOrWhiteSpace(server)
        ? new SqliteEngine(Path.Combine(dataFolder, "kafkaquiz.db"), Path.Combine(dataFolder, "backups"))
        : new PostgreSqlEngine(MistakeIn(server) is { } mistake ? throw new FormatException(mistake) : PostgreSqlAddress.Read(server));

    /// <returns>What is wrong with the address of a server, in one line in Korean and English; null if nothing is.</returns>
    public static string? MistakeIn(string server)
    {
        try
        {
            PostgreSqlAddress.Read(server);
            return null;
        }
        catch (FormatException mistake)
        {
            return $"{Variable}: {mistake.Message}";
        }
    }

    /// <summary>Whether the text is meant as a server and not as a folder, also if it has a mistake.</summary>
    public static bool LooksLikeServer(string text) => IsServer(text) || PostgreSqlAddress.LooksLikeAddress(text);

    /// <returns>The file that holds the database, which may not be there yet; null where a server has it.</returns>
    public static string? FileOf(IDatabaseEngine engine) => engine is SqliteEngine ? engine.Place : null;

    /// <returns>Why work at a database or a backup failed and what to do, in one line in Korean and English; null for a fault of another kind.</returns>
    // Backups are SQLite files whatever the server's engine is.
    public static string? Explain(IDatabaseEngine engine, Exception fault) =>
        Explain(engine, fault, Environment.GetEnvironmentVariable("KAFKAQUIZ_BACKUP_FOLDER"));

    /// <inheritdoc cref="Explain(IDatabaseEngine, Exception)"/>
    /// <param name="dailyBackupFolder">Where to look for a backup of a damaged database, besides its data folder.</param>
    public static string? Explain(IDatabaseEngine engine, Exception fault, string? dailyBackupFolder) => fault switch
    {
        UnsoundSqliteException or MovedDatabaseException or EmptyDatabaseException or EmptiedDatabaseException => fault.Message,
        _ when FileOf(engine) is { } file && SqliteFaults.IsCorrupt(fault) && fault is not InvalidDataException =>
            RestoreAdvice.Describe(file, dailyBackupFolder),
        _ => engine.Explain(fault),
    };

    /// <summary>Whether the text names a server, without opening it.</summary>
    public static bool IsServer(string text) => PostgreSqlAddress.Parse(text) is not null;
}
