using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Writing;

/// <summary>What happens while another process holds the write lock.</summary>
public sealed class BlockedWriterTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_durable_write_gives_up_while_the_lock_is_held_and_the_next_one_is_done_when_it_is_free()
    {
        await using var writer = new GroupCommit(database.File, TimeSpan.FromMilliseconds(150));
        Task<int> late;
        using (Lock())
        {
            var fault = await Assert.ThrowsAsync<SqliteException>(() => writer.WriteAsync(Rename, Token));
            Assert.Equal(StorageFault.Busy, SqliteFaults.Of(fault));
            late = writer.WriteAsync(Rename, Token);
        }

        Assert.True(await late.ContinueWith(_ => true, Token, TaskContinuationOptions.None, TaskScheduler.Default));
        Assert.Equal(3, await writer.WriteAsync(Rename, Token));
    }

    [Fact]
    public async Task Every_write_that_waits_is_told_also_where_there_are_more_than_a_group_takes()
    {
        await using var writer = new GroupCommit(database.File, TimeSpan.FromMilliseconds(150));
        using var _ = Lock();

        var waiting = Enumerable.Range(0, 2 * GroupCommit.LargestGroup).Select(_ => writer.WriteAsync(Rename, Token)).ToList();

        foreach (var one in waiting) await Assert.ThrowsAsync<SqliteException>(() => one);
    }

    [Fact]
    public async Task Writes_of_EF_Core_wait_for_the_lock_without_holding_a_thread()
    {
        await using var saving = database.Open();
        await using var updating = database.Open();
        await using var beginning = database.Open();
        saving.Add(new Role { Id = Guid.NewGuid(), Name = "waits" });
        Task[] waiting;
        using (Lock())
        {
            // Each call returns here although the lock is held: SQLite's own waiting would keep this thread until it gives up.
            waiting =
            [
                saving.SaveChangesAsync(Token),
                updating.Set<Role>().ExecuteUpdateAsync(set => set.SetProperty(role => role.ConcurrencyStamp, "new"), Token),
                beginning.Database.BeginTransactionAsync(Token),
            ];
            Assert.All(waiting, one => Assert.False(one.IsCompleted));
        }

        // The transaction that was begun holds the lock in its turn.
        var begun = await (Task<Microsoft.EntityFrameworkCore.Storage.IDbContextTransaction>)waiting[2];
        await begun.DisposeAsync();
        await Task.WhenAll(waiting);
    }

    [Fact]
    public async Task A_write_of_EF_Core_gives_up_while_the_lock_is_held()
    {
        var engine = new SqliteEngine(database.File, database.Folder) { MaxWait = TimeSpan.FromMilliseconds(150) };
        await using var context = PostgreSqlDatabase.Open(engine);
        using var _ = Lock();

        var fault = await Assert.ThrowsAsync<SqliteException>(
            () => context.Set<Role>().ExecuteUpdateAsync(set => set.SetProperty(role => role.ConcurrencyStamp, "new"), Token));

        Assert.Equal(StorageFault.Busy, SqliteFaults.Of(fault));
    }

    [Theory]
    [InlineData(0, 5)]
    [InlineData(8, 13)]
    [InlineData(60, 30)]
    public async Task A_write_gives_up_five_seconds_after_the_last_commit_and_after_thirty_at_most(int commitsUntil, int givesUpAt)
    {
        using var other = Lock();
        var clock = new PollingClock(second =>
        {
            if (second <= commitsUntil)
                other.Run($"""UPDATE "Roles" SET "ConcurrencyStamp" = '{Guid.NewGuid()}'; COMMIT; BEGIN IMMEDIATE""");
        });

        await Assert.ThrowsAsync<SqliteException>(() => WaitForTurnAsync(clock));

        Assert.Equal(givesUpAt, clock.Seconds);
    }

    [Fact]
    public async Task A_write_behind_twenty_seconds_of_short_writes_gets_its_turn()
    {
        using var other = Lock();
        var clock = new PollingClock(second => other.Run(
            $"""UPDATE "Roles" SET "ConcurrencyStamp" = '{Guid.NewGuid()}'; COMMIT; {(second < 20 ? "BEGIN IMMEDIATE" : "")}"""));

        await WaitForTurnAsync(clock);

        Assert.Equal(20, clock.Seconds);
    }

    [Fact]
    public void A_write_waits_five_seconds_by_default() =>
        Assert.Equal(TimeSpan.FromSeconds(5), new SqliteEngine(database.File, database.Folder).MaxWait);

    private static int Rename(IWriteTransaction open) => open.Execute("""UPDATE "Roles" SET "ConcurrencyStamp" = 'x' WHERE "Name" IN ('learner', 'instructor', 'administrator')""");

    private SqliteConnection Lock()
    {
        var other = SqliteBackup.Open(database.File, SqliteOpenMode.ReadWrite);
        other.Run("BEGIN IMMEDIATE");
        return other;
    }

    private async Task WaitForTurnAsync(TimeProvider clock)
    {
        await using var connection = SqliteBackup.Open(database.File, SqliteOpenMode.ReadWrite);
        var turn = new WriteTurn(TimeSpan.FromSeconds(5), new WritePriority(database.File), clock);
        await turn.TransactionStartingAsync(connection, null!, default, Token);
    }

    /// <summary>Each pause of a waiting write takes a second of this clock, in which the other writer acts.</summary>
    private sealed class PollingClock(Action<int> duringPause) : TimeProvider
    {
        public int Seconds { get; private set; }

        public override long GetTimestamp() => Seconds * TimestampFrequency;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            duringPause(++Seconds);
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
