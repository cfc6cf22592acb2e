using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Writing;

/// <summary>On SQLite, the asynchronous statements of a context are prepared once, and the others are ordinary commands.</summary>
public sealed class ContextStatementTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public Task A_prepared_statement_stores_every_value_as_an_ordinary_command_does() => InTransactionAsync(async statements =>
    {
        var time = new DateTimeOffset(2027, 3, 2, 9, 0, 0, TimeSpan.FromHours(9));
        object?[] values =
        [
            null, "", "한글'; --", "a\0b", Guid.NewGuid(), -1, long.MaxValue, true, 0.5, DayOfWeek.Friday, new byte[] { 0, 1 }, Array.Empty<byte>(),
            time, time.AddTicks(1_234_567), time.UtcDateTime, 1.5m, new DateOnly(2027, 3, 2), (short)7,
        ];
        foreach (var value in values)
        {
            var expected = statements.Query("SELECT quote(@p1)", row => row.GetString(0), value);
            Assert.Equal(expected, await statements.QueryAsync("SELECT quote(@p1)", row => row.GetString(0), value));
        }
    });

    [Fact]
    public Task A_column_is_read_as_the_type_that_is_asked_for() => InTransactionAsync(async statements =>
    {
        await AssertRoundTripAsync(Guid.NewGuid());
        await AssertRoundTripAsync(7);
        await AssertRoundTripAsync<int?>(7);
        await AssertRoundTripAsync(true);
        await AssertRoundTripAsync("text");
        await AssertRoundTripAsync(DayOfWeek.Friday);
        await AssertRoundTripAsync(new byte[] { 1 });
        await AssertRoundTripAsync(DateTimeOffset.UnixEpoch);

        async Task AssertRoundTripAsync<T>(T value) =>
            Assert.Equal([value], await statements.QueryAsync("SELECT @p1", row => row.GetFieldValue<T>(0), value));
    });

    [Fact]
    public Task A_text_of_several_statements_runs_them_all() => InTransactionAsync(async statements =>
    {
        await statements.ExecuteAsync("CREATE TABLE several (n); INSERT INTO several VALUES (1)");

        Assert.Equal([1], await statements.QueryAsync("SELECT n FROM several", row => row.GetInt32(0)));
    });

    [Fact]
    public async Task Nothing_is_written_after_SQLite_has_rolled_the_transaction_back()
    {
        await using var context = database.Open();
        var statements = new ContextStatements(context);
        await using var transaction = await context.Database.BeginTransactionAsync(Token);
        await statements.ExecuteAsync("ROLLBACK");

        await Assert.ThrowsAsync<InvalidOperationException>(async () => await statements.ExecuteAsync("CREATE TABLE late (n)"));
    }

    [Fact]
    public async Task A_connection_returns_to_the_pool_without_its_larger_cache_and_its_statements()
    {
        await using var context = database.Open();
        var during = await context.InOneTransactionAsync(
            async () => await new ContextStatements(context).QueryAsync("PRAGMA cache_size", row => row.GetInt32(0)), Token);
        var after = await context.Database.SqlQuery<int>($"PRAGMA cache_size").ToListAsync(Token);
        SqliteOptions.CloseIdle(database.File);

        Assert.Equal((-16384, -2000), (during[0], after[0]));
        // The last connection removes the log when it really closes, which a statement that is left would prevent.
        Assert.False(File.Exists(database.File + "-wal"));
    }

    private async Task InTransactionAsync(Func<ContextStatements, Task> work)
    {
        await using var context = database.Open();
        await context.InOneTransactionAsync(() => work(new ContextStatements(context)), Token);
    }
}
