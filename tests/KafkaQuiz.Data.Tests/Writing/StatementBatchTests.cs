using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.Writing;

public sealed class StatementBatchOnSqliteTests(TemporaryDatabase database)
    : StatementBatchTests(database), IClassFixture<TemporaryDatabase>;

[Trait("Category", "PostgreSql")]
public sealed class StatementBatchOnPostgreSqlTests(PostgreSqlDatabase database)
    : StatementBatchTests(database), IClassFixture<PostgreSqlDatabase>;

/// <summary>Queued statements, batches and odd text mean the same on every engine and on every way to it.</summary>
public abstract class StatementBatchTests(ITestDatabase database) : IAsyncLifetime
{
    private const string Insert = """INSERT INTO "Roles" ("Id", "Name") VALUES (@p1, @p2)""";

    private readonly Guid _id = Guid.NewGuid();
    private IDurableWriter _writer = null!;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync()
    {
        _writer = database.Engine.CreateWriter();
        return ValueTask.CompletedTask;
    }

    public ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        return ((IAsyncDisposable)_writer).DisposeAsync();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Each_part_of_a_batch_gets_its_own_results_and_sees_what_was_queued_before(bool inContext)
    {
        var results = await WriteAsync(inContext, async transaction =>
        {
            await transaction.QueueAsync(Insert, _id, "queued");
            return await transaction.BatchAsync(
                async () => await EchoAsync(transaction, await EchoAsync(transaction, "twice") + "!"),
                () => transaction.ExecuteAsync("""UPDATE "Roles" SET "ConcurrencyStamp" = 'x' WHERE "Id" = @p1""", _id),
                async () => (await NamesAsync(transaction, Guid.Empty)).Count,
                async () => (await NamesAsync(transaction, _id)).Single());
        });

        Assert.Equal(("twice!", 1, 0, "queued"), results);
    }

    [Fact]
    public async Task A_queued_statement_that_fails_undoes_the_work_and_nothing_is_acknowledged()
    {
        var error = await Assert.ThrowsAnyAsync<Exception>(() => WriteAsync(inContext: false, async transaction =>
        {
            await transaction.ExecuteAsync(Insert, _id, "first");
            await transaction.QueueAsync(Insert, _id, "second");
            return true;
        }));

        Assert.True(database.Engine.IsDuplicate(error));
        Assert.Empty(await WriteAsync(inContext: false, transaction => NamesAsync(transaction, _id)));
    }

    [Fact]
    public async Task A_part_that_throws_undoes_the_others()
    {
        await Assert.ThrowsAsync<InvalidOperationException>(
            () => WriteAsync(inContext: false, transaction => transaction.BatchAsync<int, int>(
            () => transaction.ExecuteAsync(Insert, _id, "first"),
            () => throw new InvalidOperationException("on purpose"))));

        Assert.Empty(await WriteAsync(inContext: false, transaction => NamesAsync(transaction, _id)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task NUL_and_half_a_surrogate_pair_are_stored_as_the_replacement_character_and_found_again(bool inContext)
    {
        var typed = $"{_id}\0가\uD83D🙂";
        await WriteAsync(inContext, transaction => transaction.ExecuteAsync(Insert, _id, typed));
        await using var context = database.Open();
        context.Add(new Role { Id = Guid.NewGuid(), Name = typed });
        await context.SaveChangesAsync(Token);

        string?[] among = [typed, "other"];
        var found = await context.Roles.Where(role => role.Name == typed && among.Contains(role.Name)).Select(role => role.Name)
            .ToListAsync(Token);

        var stored = $"{_id}\uFFFD가\uFFFD🙂";
        Assert.Equal([stored, stored], found);
    }

    private static async ValueTask<string> EchoAsync(IReadTransaction transaction, string text) =>
        (await transaction.QueryAsync("SELECT @p1", row => row.GetString(0), text))[0];

    private static ValueTask<List<string>> NamesAsync(IReadTransaction transaction, Guid id) =>
        transaction.QueryAsync("""SELECT "Name" FROM "Roles" WHERE "Id" = @p1""", row => row.GetString(0), id);

    private async Task<T> WriteAsync<T>(bool inContext, Func<IWriteTransaction, ValueTask<T>> work)
    {
        if (!inContext) return await _writer.WriteAsync<T>(work, Token);
        await using var context = database.Open();
        return await context.InOneTransactionAsync(async () => await work(new ContextStatements(context)), Token);
    }
}
