using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace KafkaQuiz.Data.Tests.Reading;

public sealed class SnapshotReadsTests(TemporaryDatabase database) : DatabaseReaderTests(database), IClassFixture<TemporaryDatabase>
{
    protected override void IsRefusedToWrite(Exception fault) => Assert.Equal(8, Assert.IsType<SqliteException>(fault).SqliteErrorCode); // SQLITE_READONLY

    [Theory]
    [InlineData(0, "2020-10-20 10:30:00")]
    [InlineData(10, "2020-10-20 10:30:00.000001")]
    [InlineData(1_200_000, "2020-10-20 10:30:00.12")]
    [InlineData(100_000_000, "2020-10-20 10:30:10")]
    public void A_time_is_stored_as_the_text_that_EF_Core_compares_it_with(long ticks, string text)
    {
        var time = new DateTime(2020, 10, 20, 10, 30, 0, DateTimeKind.Utc).AddTicks(ticks);
        using var connection = new SqliteConnection("Data Source=:memory:");
        connection.Open();
        using var command = connection.CreateCommand();
        command.CommandText = "SELECT @p1";
        command.Parameters.AddWithValue("@p1", time);
        using var statement = new Sqlite.PreparedStatement(connection.Handle!, "SELECT @p1", values: 1);

        Assert.Equal(text, command.ExecuteScalar());
        Assert.Equal([text], statement.Query(row => row.GetString(0), [time]));
    }
}

[Trait("Category", "Slow")]
public sealed class RepeatableReadsTests(PostgreSqlDatabase database) : DatabaseReaderTests(database), IClassFixture<PostgreSqlDatabase>
{
    protected override void IsRefusedToWrite(Exception fault) =>
        Assert.Equal(PostgresErrorCodes.ReadOnlySqlTransaction, Assert.IsType<PostgresException>(fault).SqlState);
}

/// <summary>What <see cref="IDatabaseReader"/> promises, on every engine.</summary>
public abstract class DatabaseReaderTests(ITestDatabase database) : IAsyncLifetime
{
    private IDurableWriter _writer = null!;
    private IDatabaseReader _reader = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync()
    {
        _writer = database.Engine.CreateWriter();
        _reader = database.Engine.CreateReader();
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        ((IDisposable)_reader).Dispose();
        await ((IAsyncDisposable)_writer).DisposeAsync();
    }

    [Fact]
    public async Task What_was_acknowledged_is_read()
    {
        for (int i = 0; i < 20; i++)
        {
            var id = await AddAsync();
            Assert.Equal(1, await _reader.ReadAsync(state => Count(state, id), Token));
        }
    }

    [Fact]
    public async Task One_read_sees_one_state_whatever_is_written_meanwhile()
    {
        var id = Guid.NewGuid();

        var (before, after) = await _reader.ReadAsync(
            state =>
            {
                int first = Count(state, id);
                // On a thread of its own: the writer commits while this read goes on.
                AddAsync(id).GetAwaiter().GetResult();
                return (first, Count(state, id));
            },
            Token);

        Assert.Equal((0, 0), (before, after));
        Assert.Equal(1, await _reader.ReadAsync(state => Count(state, id), Token));
    }

    [Fact]
    public async Task Values_come_back_as_they_were_given()
    {
        var id = Guid.NewGuid();
        var time = new DateTimeOffset(2026, 12, 24, 9, 30, 0, TimeSpan.Zero);

        var read = await _reader.ReadAsync(
            state => state.Query(
                "SELECT @p1, @p2, @p3, @p4, @p5, @p6, @p7, @p8",
                row => (row.GetGuid(0), row.GetString(1), row.GetString(2), row.GetInt64(3), row.GetBoolean(4), row.GetDouble(5), row.GetInstant(6), row.GetInstant(7)),
                id, "", "한글 🙂", long.MinValue, false, 0.1, time, time.AddTicks(1_234_560))[0],
            Token);

        Assert.Equal((id, "", "한글 🙂", long.MinValue, false, 0.1, time, time.AddTicks(1_234_560)), read);
    }

    [Fact]
    public async Task A_read_cannot_write()
    {
        var fault = await Assert.ThrowsAnyAsync<Exception>(async () => await _reader.ReadAsync(
            state => state.Query("""DELETE FROM "Roles" RETURNING 1""", row => row.GetInt32(0)), Token));

        IsRefusedToWrite(fault);
    }

    [Fact]
    public async Task A_read_that_fails_leaves_the_next_one_alone()
    {
        var id = await AddAsync();

        await Assert.ThrowsAsync<InvalidOperationException>(async () => await _reader.ReadAsync<int>(
            state => throw new InvalidOperationException($"after {Count(state, id)}"), Token));

        Assert.Equal(1, await _reader.ReadAsync(state => Count(state, id), Token));
    }

    [Fact]
    public async Task A_reader_that_was_let_go_reads_no_more()
    {
        var reader = database.Engine.CreateReader();
        ((IDisposable)reader).Dispose();

        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await reader.ReadAsync(state => Count(state, Guid.Empty), Token));
    }

    /// <summary>Asserts that the engine itself refused it.</summary>
    protected abstract void IsRefusedToWrite(Exception fault);

    private Task<Guid> AddAsync() => AddAsync(Guid.NewGuid());

    private Task<Guid> AddAsync(Guid id) => _writer.WriteAsync(
        open =>
        {
            open.Execute("""INSERT INTO "Roles" ("Id", "Name", "NormalizedName") VALUES (@p1, @p2, @p3)""", id, id.ToString(), id.ToString());
            return id;
        },
        Token);

    private static int Count(IReadTransaction state, Guid id) =>
        state.Query("""SELECT COUNT(*) FROM "Roles" WHERE "Id" = @p1""", row => row.GetInt32(0), id)[0];
}
