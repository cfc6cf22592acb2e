using System.Data.Common;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Infrastructure;
using Microsoft.Extensions.Caching.Memory;
using Npgsql;

namespace KafkaQuiz.Data.PostgreSql;

/// <summary>A database on a PostgreSQL server, which several web nodes may share.</summary>
public sealed class PostgreSqlEngine : IDatabaseEngine, IAsyncDisposable, IDisposable
{
    /// <summary>Settings for connections that find a few rows by an index.</summary>
    private static readonly string[] LookupsByKey =
    [
        // The planner prefers to scan a table while it is small, and a prepared statement keeps that plan while an exam fills the table.
        // A serializable transaction would also conflict on every row that it scans.
        "enable_seqscan=off",
        // With that setting, an unavoidable scan looks so expensive that the server would compile it to machine code each time.
        "jit=off",
    ];

    /// <summary>For frequent reads, whose best plan does not depend on their values and costs more to make than to run.</summary>
    private const string PlanOnce = "plan_cache_mode=force_generic_plan";

    private readonly ServerRoute _route;
    private readonly ConnectionPool _pool;

    /// <summary>Where tables are looked for first; others have made them. Null for the tables in use.</summary>
    private readonly string? _schema;

    /// <param name="connection">What <see cref="PostgreSqlAddress.Parse"/> gave.</param>
    public PostgreSqlEngine(string connection)
        : this(new ServerRoute(new NpgsqlConnectionStringBuilder(connection)), schema: null)
    {
    }

    private PostgreSqlEngine(ServerRoute route, string? schema)
    {
        _route = route;
        _schema = schema;
        var address = route.CopyAddress();
        var hosts = (address.Host ?? "").Split(',', StringSplitOptions.TrimEntries);
        var servers = hosts.Select(host => NamesPort(host) ? host : $"{host}:{address.Port}");
        Place = $"{string.Join(',', servers)}/{address.Database ?? address.Username}";
        _pool = schema is null
            ? new ConnectionPool(route, size: null, route.LockTimeoutSetting)
            : new ConnectionPool(route, size: null, route.LockTimeoutSetting, $"search_path={schema},public");

        static bool NamesPort(string host) => host.Contains("]:", StringComparison.Ordinal) || host.Count(letter => letter == ':') == 1;
    }

    public string Place { get; }

    /// <summary>The connections, for what goes past EF Core.</summary>
    public NpgsqlDataSource Source => _pool.Source;

    /// <summary>
    /// The same database, where tables are looked for in another schema first. Those that are there are of this version, and nobody changes
    /// them. Each transaction on it begins with <see cref="SetUpLongTransactionAsync"/>, for a pooler keeps no setting of a session.
    /// </summary>
    public PostgreSqlEngine In(string schema) => new(_route, schema);

    /// <summary>Sets up a transaction that copies all tables: it finds those of <see cref="In"/>, and the server gives it time.</summary>
    public async Task SetUpLongTransactionAsync(DbTransaction transaction, CancellationToken cancellationToken)
    {
        await using var command = transaction.Connection!.CreateCommand();
        command.CommandText = "SET LOCAL statement_timeout = 0; SET LOCAL idle_in_transaction_session_timeout = 0";
        await command.ExecuteNonQueryAsync(cancellationToken);
        if (_schema is null) return;
        command.CommandText = "SELECT set_config('search_path', $1 || ',' || current_setting('search_path'), true)";
        command.Parameters.Add(new NpgsqlParameter { Value = _schema });
        await command.ExecuteNonQueryAsync(cancellationToken);
    }

    /// <remarks>
    /// Contexts prepare their statements only if <see cref="TryPrepareAsync"/> or <see cref="MigrateAsync"/> ran before this.
    /// </remarks>
    public DbContextOptionsBuilder Use(DbContextOptionsBuilder options) => options
        .UseNpgsql(Source, server => server
            .MigrationsAssembly(typeof(PostgreSqlEngine).Assembly.GetName().Name)
            .ExecutionStrategy(dependencies => new BriefRetries(dependencies, _route.MaxWait)))
        .AddInterceptors(StoredText.Interceptor, new WriteGate(12 * _route.MaxWait), new DeadlineInterceptor(_route.StatementTimeout))
        .ReplaceService<IModelCustomizer, ServerModel>()
        .ReplaceService<IMemoryCache, QueryCache>()
        .UseIdentityStores();

    public IDurableWriter CreateWriter() => new SerializableWrites(
        new ConnectionPool(_route, SerializableWrites.AtOnce, [_route.LockTimeoutSetting, _route.IdleTimeoutSetting, .. LookupsByKey]));

    public IDatabaseReader CreateReader()
    {
        // Both kinds of reads together keep to the address's pool size, unless that is 1.
        int size = _route.CopyAddress().MaxPoolSize;
        int sharedSize = Math.Clamp(size - 1, 1, SharedRoundTrips.MaxConnections);
        var sharedPool = new ConnectionPool(_route, sharedSize, [_route.LockTimeoutSetting, PlanOnce, .. LookupsByKey]);
        var ownPool = new ConnectionPool(_route, Math.Max(1, size - sharedSize), _route.LockTimeoutSetting);
        return new RepeatableReads(ownPool, new SharedRoundTrips(sharedPool, sharedSize));
    }

    /// <summary>Finds out whether a pooler stands before the server. The tables are left to <see cref="MigrateAsync"/>.</summary>
    public async Task<bool> TryPrepareAsync(CancellationToken cancellationToken)
    {
        await _route.DetectAsync(cancellationToken);
        return false;
    }

    public async Task MigrateAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        if (_schema is not null) return;
        await _route.DetectAsync(cancellationToken);
        // Who restores a backup has the lock for as long as it copies. A node that has nothing to change starts meanwhile.
        if (await SchemaLock.IsTakenAsync(_route, cancellationToken) && await HasAllAsync(database, cancellationToken)) return;
        await using var schemaLock = await LockAsync(cancellationToken);
        await SchemaBeside.ClearAsync(schemaLock.Connection, cancellationToken);
        var known = database.Database.GetMigrations().ToHashSet(StringComparer.Ordinal);
        var applied = (await database.Database.GetAppliedMigrationsAsync(cancellationToken)).ToList();
        var unknown = applied.FindAll(migration => !known.Contains(migration));
        if (unknown.Count > 0) throw new UnknownSchemaException(Place, unknown);
        // EF Core locks its history table even if nothing is pending, which would stop the writes of other nodes (WriteGate).
        if (applied.Count == known.Count) return;
        var longest = database.Database.GetCommandTimeout();
        // An index of millions of answers takes longer than any other statement may.
        database.Database.SetCommandTimeout(0);
        try
        {
            // In one transaction each: one that fails leaves the tables as they were.
            await database.Database.MigrateAsync(cancellationToken);
        }
        finally
        {
            database.Database.SetCommandTimeout(longest);
        }
    }

    /// <summary>Whether all migrations of this program, and no others, are applied.</summary>
    private static async Task<bool> HasAllAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        try
        {
            return (await database.Database.GetAppliedMigrationsAsync(cancellationToken)).ToHashSet(StringComparer.Ordinal).SetEquals(database.Database.GetMigrations());
        }
        catch (Exception fault) when (PostgreSqlFaults.Of(fault) is StorageFault.Busy or StorageFault.Unreachable)
        {
            // Another node applies some just now. Behind a pooler that shows as a statement without an answer.
            return false;
        }
    }

    /// <summary>Lets one process at a time change the tables.</summary>
    internal Task<SchemaLock> LockAsync(CancellationToken cancellationToken) => SchemaLock.TakeAsync(_route, cancellationToken);

    public StorageFault? FaultOf(Exception? fault) => PostgreSqlFaults.Of(fault);

    public bool IsDuplicate(Exception fault) => PostgreSqlFaults.IsDuplicate(fault);

    public string? Explain(Exception fault) => fault is UnknownSchemaException ? fault.Message : PostgreSqlFaults.Explain(fault, Place);

    public ValueTask DisposeAsync()
    {
        Dispose();
        return ValueTask.CompletedTask;
    }

    public void Dispose() => _pool.Dispose();
}
