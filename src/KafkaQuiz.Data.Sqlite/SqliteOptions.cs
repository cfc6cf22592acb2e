using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Caching.Memory;

namespace KafkaQuiz.Data.Sqlite;

/// <summary>Points the context at a SQLite file.</summary>
public static class SqliteOptions
{
    /// <summary>Uses the SQLite database in <paramref name="file"/>, created when it is missing (its folder must exist).</summary>
    public static DbContextOptionsBuilder UseKafkaQuizSqlite(this DbContextOptionsBuilder options, string file) =>
        Use(options, file, DurableConnection.LongestWait);

    /// <inheritdoc cref="UseKafkaQuizSqlite(DbContextOptionsBuilder,string)"/>
    public static DbContextOptionsBuilder<KafkaQuizDbContext> UseKafkaQuizSqlite(
        this DbContextOptionsBuilder<KafkaQuizDbContext> options, string file)
    {
        UseKafkaQuizSqlite((DbContextOptionsBuilder)options, file);
        return options;
    }

    /// <summary>The reader of what every request needs from the database in <paramref name="file"/>; one for a process.</summary>
    public static IDatabaseReader CreateReader(string file) => new SnapshotReads(file);

    /// <summary>Closes the connections to the database in <paramref name="file"/> that EF Core keeps for their next use.</summary>
    public static void CloseIdle(string file)
    {
        using var one = new SqliteConnection(ConnectionString(file));
        SqliteConnection.ClearPool(one);
    }

    internal static DbContextOptionsBuilder Use(DbContextOptionsBuilder options, string file, TimeSpan maxWait) => options
        .UseSqlite(ConnectionString(file), sqlite => sqlite.MigrationsAssembly(typeof(SqliteOptions).Assembly.GetName().Name))
        .AddInterceptors(StoredText.Interceptor, DurableConnection.Instance, ContextStatementCaches.Instance, WriteMemory.Instance)
        .AddInterceptors(new WriteTurn(maxWait, new WritePriority(file), TimeProvider.System))
        .ReplaceService<IMemoryCache, QueryCache>()
        .UseIdentityStores();

    internal static string ConnectionString(string file, bool pooling = true) => new SqliteConnectionStringBuilder
    {
        DataSource = Path.GetFullPath(file),
        Mode = SqliteOpenMode.ReadWriteCreate,
        ForeignKeys = true,
        Pooling = pooling,
        // The library repeats a call that SQLite gave up, for 30 seconds if it is not told otherwise; SQLite itself has waited long enough.
        DefaultTimeout = 1,
    }.ToString();
}
