using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.PostgreSql;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.TestKit;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Tests.PostgreSql;

[Trait("Category", "PostgreSql")]
public sealed class PostgreSqlEngineTests(PostgreSqlDatabase database) : IClassFixture<PostgreSqlDatabase>
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public void Its_migrations_hold_every_change_of_the_model()
    {
        using var context = database.Open();

        Assert.False(context.Database.HasPendingModelChanges(), "The model changed: run eng/migrations.sh add NAME and commit its output.");
    }

    [Fact]
    public async Task Nodes_that_start_at_the_same_moment_make_the_tables_once()
    {
        var address = await (await PostgreSqlServer.SharedAsync(Token)).CreateDatabaseAsync(Token);

        await Task.WhenAll(Enumerable.Range(0, 4).Select(async _ =>
        {
            await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Parse(address)!);
            await using var context = PostgreSqlDatabase.Open(engine);
            await engine.MigrateAsync(context, Token);
            Assert.Equal(Roles.All.Count, await context.Roles.CountAsync(Token));
        }));
    }

    [Fact]
    public async Task A_database_of_a_newer_version_is_refused()
    {
        var address = await (await PostgreSqlServer.SharedAsync(Token)).CreateDatabaseAsync(Token);
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Parse(address)!);
        await using var context = PostgreSqlDatabase.Open(engine);
        await engine.MigrateAsync(context, Token);
        await context.Database.ExecuteSqlRawAsync("INSERT INTO \"__EFMigrationsHistory\" VALUES ('29990101000000_Future', '99')", Token);

        await Assert.ThrowsAsync<UnknownSchemaException>(() => engine.MigrateAsync(context, Token));
    }

    [Fact]
    public async Task Everything_acknowledged_is_there_after_the_server_was_killed_and_writing_goes_on()
    {
        await using var server = await PostgreSqlServer.StartAsync(Token);
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Parse(await server.CreateDatabaseAsync(Token))!);
        await using var context = PostgreSqlDatabase.Open(engine);
        await engine.MigrateAsync(context, Token);
        var writer = engine.CreateWriter();
        await using var ending = (IAsyncDisposable)writer;
        List<Guid> acknowledged = [];
        int refused = 0;

        async Task WriteAsync()
        {
            for (int i = 0; i < 40; i++)
            {
                var id = Guid.NewGuid();
                try
                {
                    await writer.WriteAsync(open => open.ExecuteAsync("""INSERT INTO "Roles" ("Id", "Name") VALUES (@p1, 'x')""", id), Token);
                    lock (acknowledged) acknowledged.Add(id);
                }
                catch (Exception fault) when (engine.FaultOf(fault) is StorageFault.Unreachable or StorageFault.Busy)
                {
                    Interlocked.Increment(ref refused);
                }
            }
        }

        var writing = Enumerable.Range(0, 8).Select(_ => WriteAsync()).ToList();
        await Patience.UntilAsync(() => Count() >= 40 || writing.TrueForAll(one => one.IsCompleted), "forty rows are written", TimeSpan.Zero);

        await server.KillAsync();
        await server.ContinueAsync(Token);
        await Task.WhenAll(writing);

        var there = (await context.Roles.Select(role => role.Id).ToListAsync(Token)).ToHashSet();
        Assert.All(acknowledged, id => Assert.Contains(id, there));
        Assert.Equal(8 * 40, acknowledged.Count + refused);
        Assert.True(await writer.WriteAsync(open => open.ExecuteAsync("""UPDATE "Roles" SET "Name" = 'y' WHERE "Name" = 'x'"""), Token) >= acknowledged.Count);

        int Count()
        {
            lock (acknowledged) return acknowledged.Count;
        }
    }

    [Fact]
    public async Task A_server_that_does_not_answer_is_explained_without_its_password()
    {
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Parse("Host=127.0.0.1;Port=1;Database=quiz;Username=kq;Password=secret;Timeout=1")!);
        await using var context = PostgreSqlDatabase.Open(engine);

        var fault = await Assert.ThrowsAnyAsync<Exception>(() => engine.MigrateAsync(context, Token));

        Assert.Equal(StorageFault.Unreachable, engine.FaultOf(fault));
        Assert.Contains("127.0.0.1:1/quiz", engine.Explain(fault), StringComparison.Ordinal);
        Assert.DoesNotContain("secret", engine.Explain(fault) + engine.Place, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_database_that_is_missing_is_named()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var engine = new PostgreSqlEngine(PostgreSqlAddress.Parse($"Host=127.0.0.1;Port={server.Port};Database=missing;Username=kafkaquiz")!);
        await using var context = PostgreSqlDatabase.Open(engine);

        var fault = await Assert.ThrowsAnyAsync<Exception>(() => engine.MigrateAsync(context, Token));

        Assert.Contains("createdb", engine.Explain(fault), StringComparison.Ordinal);
    }
}
