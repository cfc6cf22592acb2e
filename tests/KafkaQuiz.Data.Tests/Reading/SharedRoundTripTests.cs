using System.Data.Common;
using System.Diagnostics;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace KafkaQuiz.Data.Tests.Reading;

/// <summary>Reads of different requests on PostgreSQL while all shared connections are busy.</summary>
[Trait("Category", "PostgreSql")]
public sealed class SharedRoundTripTests(PostgreSqlDatabase database) : IClassFixture<PostgreSqlDatabase>, IAsyncLifetime
{
    private readonly List<Task> _blocked = [];
    private IDatabaseReader _reader = null!;
    private NpgsqlConnection _lockHolder = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _reader = database.Engine.CreateReader();
        _lockHolder = new NpgsqlConnection(database.Address + ";Pooling=false");
        await _lockHolder.OpenAsync(Token);
        await RunAsync("SELECT pg_advisory_lock(26)");
        for (int i = 0; i < SharedRoundTrips.MaxConnections; i++)
            _blocked.Add(ReadAsync("SELECT pg_advisory_xact_lock_shared(26)", _ => true));
    }

    public async ValueTask DisposeAsync()
    {
        await _lockHolder.DisposeAsync();
        await Task.WhenAll(_blocked);
        ((IDisposable)_reader).Dispose();
    }

    [Fact]
    public async Task Reads_that_wait_share_one_transaction_and_each_gets_its_own_rows()
    {
        var numbers = Enumerable.Range(1, 20).ToList();
        var reads = numbers.ConvertAll(number => ReadAsync(
            "SELECT @p1, pg_backend_pid() || ' ' || transaction_timestamp()",
            row => (Number: row.GetInt32(0), Transaction: row.GetString(1)),
            number));

        await ReleaseAsync();

        var rows = await Task.WhenAll(reads);
        Assert.Equal(numbers, rows.Select(row => row.Number));
        Assert.Single(rows.DistinctBy(row => row.Transaction));
    }

    [Fact]
    public async Task A_statement_that_fails_fails_only_its_own_read()
    {
        var before = ReadAsync("SELECT 12 / @p1", row => row.GetInt32(0), 3);
        var failing = ReadAsync("SELECT 12 / @p1", row => row.GetInt32(0), 0);
        var after = ReadAsync("SELECT 12 / @p1", row => row.GetInt32(0), 4);

        await ReleaseAsync();

        Assert.Equal((4, 3), (await before, await after));
        Assert.Equal(PostgresErrorCodes.DivisionByZero, (await Assert.ThrowsAsync<PostgresException>(() => failing)).SqlState);
    }

    [Fact]
    public async Task A_row_that_cannot_be_read_fails_only_its_own_read()
    {
        var failing = ReadAsync("SELECT 'text'", row => row.GetGuid(0));
        var after = ReadAsync("SELECT 7", row => row.GetInt32(0));

        await ReleaseAsync();

        Assert.Equal(7, await after);
        await Assert.ThrowsAsync<InvalidCastException>(() => failing);
    }

    [Fact]
    public async Task A_read_sees_what_was_committed_after_the_running_round_trips_began()
    {
        await database.UntilWaitingOrDoneAsync(_blocked[0]);
        var id = Guid.NewGuid();
        await using var context = database.Open();
        await context.Database.ExecuteSqlAsync($"""INSERT INTO "Roles" ("Id") VALUES ({id})""", Token);
        var count = ReadAsync("""SELECT COUNT(*) FROM "Roles" WHERE "Id" = @p1""", row => row.GetInt32(0), id);

        await ReleaseAsync();

        Assert.Equal(1, await count);
    }

    [Fact]
    public async Task A_minimum_pool_size_above_the_shared_connections_is_accepted()
    {
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Read(database.Address + ";Minimum Pool Size=9"));
        var reader = engine.CreateReader();
        using var disposal = (IDisposable)reader;

        Assert.Equal([1], await reader.ReadLatestAsync(state => state.QueryAsync("SELECT 1", row => row.GetInt32(0)), Token));
    }

    [Fact]
    public async Task A_read_whose_time_is_over_leaves_the_queue_while_the_connections_are_still_busy()
    {
        var route = new ServerRoute(new NpgsqlConnectionStringBuilder(database.Address));
        using var shared = new SharedRoundTrips(new ConnectionPool(route, size: 1), connections: 1);
        var blocked = shared.SendAsync([new IgnoredQuery("SELECT pg_advisory_xact_lock_shared(26)", [])], Stopwatch.GetTimestamp());
        long anHourAgo = Stopwatch.GetTimestamp() - (3600 * Stopwatch.Frequency);

        var error = await Assert.ThrowsAsync<NpgsqlException>(() => shared.SendAsync([new IgnoredQuery("SELECT 1", [])], anHourAgo));

        Assert.Equal(StorageFault.Unreachable, PostgreSqlFaults.Of(error));
        Assert.False(blocked.IsCompleted);
        await ReleaseAsync();
        await blocked;
    }

    private async Task<T> ReadAsync<T>(string sql, Func<DbDataReader, T> read, params object?[] values) =>
        Assert.Single(await _reader.ReadLatestAsync(state => state.QueryAsync(sql, read, values), Token));

    private Task ReleaseAsync() => RunAsync("SELECT pg_advisory_unlock(26)");

    private async Task RunAsync(string sql)
    {
        await using var command = new NpgsqlCommand(sql, _lockHolder);
        await command.ExecuteNonQueryAsync(Token);
    }
}
