using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Operations;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Operations;

public sealed class RestoringOnSqliteTests(TemporaryDatabase database) : RestoringTests(database), IClassFixture<TemporaryDatabase>;

[Trait("Category", "PostgreSql")]
public sealed class RestoringOnPostgreSqlTests(PostgreSqlDatabase database) : RestoringTests(database), IClassFixture<PostgreSqlDatabase>;

/// <summary>A backup is restored into a server at which a learner answers.</summary>
public abstract class RestoringTests(ITestDatabase database)
{
    private static readonly DateTimeOffset Now = new(2026, 12, 1, 9, 0, 0, TimeSpan.Zero);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Answers_are_saved_while_the_backup_is_copied_and_are_in_the_state_that_it_replaces()
    {
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-restoring-").FullName;
        var (learner, attempt) = (Guid.NewGuid(), Guid.NewGuid());
        var writer = database.Engine.CreateWriter();
        await using var ending = (IAsyncDisposable)writer;
        await using (var context = database.Open())
        {
            context.AddRange(
                new User { Id = learner, UserName = $"{learner}", DisplayName = "학습자", CreatedAt = Now },
                new Attempt { Id = attempt, LearnerId = learner, Kind = AttemptKind.SectionPractice, Scope = "4.3", ItemCount = 1, StartedAt = Now, MaxPoints = "1" },
                new AttemptItem { AttemptId = attempt, Position = 1, QuestionId = "4.3/q", ContentHash = "hash", Seed = 1 });
            await context.SaveChangesAsync(Token);
        }

        var backup = Path.Combine(folder, "backup.db");
        await ServerBackup.SaveAsync(database.Engine, backup, Token);
        var answering = new Answering(SaveAsync);

        // It goes on with the next table once the answer is saved: one that waited for the restore would never be.
        var (replaced, _) = await ServerBackup.RestoreAsync(
            database.Engine, backup, folder, Now, answering, () => Task.CompletedTask, Token);

        Assert.NotEmpty(answering.Saved);
        Assert.All(answering.Saved, saved => Assert.Equal(ItemSave.Saved, saved));
        await using (var before = TemporaryDatabase.Open(replaced!)) Assert.Equal(answering.Saved.Count, await before.Set<ResponseEntry>().CountAsync(Token));
        await using (var now = database.Open()) Assert.False(await now.Set<ResponseEntry>().AnyAsync(Token));
        Assert.Equal(ItemSave.Saved, await SaveAsync("afterwards"));
        Directory.Delete(folder, recursive: true);

        async Task<ItemSave> SaveAsync(string answer)
        {
            var outcome = await writer.WriteAsync(open => AttemptWrites.SaveAsync(open, learner, attempt, [new GivenResponse(1, null, answer)], Now), Token);
            return Assert.Single(outcome.Responses).Result;
        }
    }

    [Fact]
    public async Task Of_two_restores_in_the_same_second_each_keeps_the_state_that_it_replaced()
    {
        var folder = Directory.CreateTempSubdirectory("kafkaquiz-restoring-").FullName;
        var backup = Path.Combine(folder, "backup.db");
        await ServerBackup.SaveAsync(database.Engine, backup, Token);
        var late = Guid.NewGuid();
        await using (var context = database.Open())
        {
            context.Add(new User { Id = late, UserName = $"{late}", DisplayName = "학습자", CreatedAt = Now });
            await context.SaveChangesAsync(Token);
        }

        var (first, _) = await ServerBackup.RestoreAsync(database.Engine, backup, folder, Now, Token);
        var (second, _) = await ServerBackup.RestoreAsync(database.Engine, backup, folder, Now, Token);

        await using (var replaced = TemporaryDatabase.Open(first!)) Assert.True(await replaced.Users.AnyAsync(user => user.Id == late, Token));
        await using (var replaced = TemporaryDatabase.Open(second!)) Assert.False(await replaced.Users.AnyAsync(user => user.Id == late, Token));
        Directory.Delete(folder, recursive: true);
    }

    private sealed class Answering(Func<string, Task<ItemSave>> save) : IProgress<(string Table, long Rows)>
    {
        public List<ItemSave> Saved { get; } = [];

        public void Report((string Table, long Rows) value) => Saved.Add(Task.Run(() => save(value.Table), Token).GetAwaiter().GetResult());
    }
}
