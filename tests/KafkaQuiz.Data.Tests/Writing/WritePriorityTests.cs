using KafkaQuiz.Data.Sqlite;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Tests.Writing;

/// <summary>Saves on SQLite beside a job that runs one transaction after another.</summary>
public sealed class WritePriorityTests(TemporaryDatabase database) : IClassFixture<TemporaryDatabase>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_save_that_waits_for_a_transaction_goes_before_the_next_one()
    {
        await using var writer = new GroupCommit(database.File, Patience.Limit);
        await using var job = database.Open();
        var priority = new WritePriority(database.File);
        var saves = new List<Task>();
        int saved = 0;

        for (int step = 0; step < 10; step++) await job.InOneTransactionAsync(StepAsync, Token);

        await Task.WhenAll(saves);

        Task StepAsync()
        {
            Assert.Equal(saves.Count, Volatile.Read(ref saved));
            saves.Add(writer.WriteAsync(_ => Interlocked.Increment(ref saved), Token));
            return Patience.UntilAsync(() => !priority.Released.IsCompleted, "the save waits for the lock");
        }
    }

    [Fact]
    public async Task A_save_that_gave_up_no_longer_holds_others_back()
    {
        await using var writer = new GroupCommit(database.File, TimeSpan.Zero);
        await using var job = database.Open();
        await using var transaction = await job.Database.BeginTransactionAsync(Token);

        await Assert.ThrowsAsync<Microsoft.Data.Sqlite.SqliteException>(() => writer.WriteAsync(_ => true, Token));

        await new WritePriority(database.File).Released.WaitAsync(Patience.Limit, Token);
    }
}
