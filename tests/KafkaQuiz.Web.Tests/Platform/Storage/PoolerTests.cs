using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Operations;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Platform.Host;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

/// <summary>Behind PgBouncer in transaction mode, with no setting on either side that says so.</summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class PoolerTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_server_makes_its_tables_learners_take_quizzes_and_a_backup_is_restored()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var pooler = await PgBouncer.StartAsync(server, Token);
        var address = pooler.AddressOf(await server.CreateDatabaseAsync(Token));
        await using var site = new TestSite().With("KAFKAQUIZ_DATABASE", address);
        var engine = ServerDatabase.Open(address, site.Data);
        using var ending = (IDisposable)engine;
        List<QuizTaker> learners = [];
        for (int i = 0; i < 6; i++) learners.Add(await QuizTaker.ArriveAsync(site));
        var backup = Path.Combine(site.Data, "backup.db");

        // Statements come again and again, on whichever connection is free: prepared ones would collide.
        await TakeQuizzesAsync();
        await TakeQuizzesAsync();
        await ServerBackup.SaveAsync(engine, backup, Token);
        await TakeQuizzesAsync();
        var (replaced, _) = await ServerBackup.RestoreAsync(
            engine, backup, Path.Combine(site.Data, "backups"), site.Time.GetUtcNow(), Token);

        Assert.Equal(12, await site.DatabaseAsync(database => database.Set<Attempt>().CountAsync(Token)));
        Assert.Contains(("Attempts", 18L), ServerBackup.CountRows(replaced!));
        await TakeQuizzesAsync();
        var locks = await site.DatabaseAsync(database => database.Database.SqlQuery<int>(
            $"""
            SELECT pid AS "Value" FROM pg_locks
            WHERE locktype = 'advisory' AND database = (SELECT oid FROM pg_database WHERE datname = current_database())
            """).ToListAsync(Token));
        Assert.Empty(locks);

        Task TakeQuizzesAsync() => Task.WhenAll(learners.Select(learner => learner.TakeQuizAsync()));
    }

    [Fact]
    public async Task A_setting_that_the_pooler_refuses_is_named_and_the_data_folder_is_not_blamed()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var pooler = await PgBouncer.StartAsync(server, Token);
        var address = pooler.AddressOf(await server.CreateDatabaseAsync(Token)) + ";Options=-c work_mem=8MB";
        var configuration = new ConfigurationBuilder().AddInMemoryCollection([new("KAFKAQUIZ_DATABASE", address)]).Build();
        var engine = ServerDatabase.Open(address, "");
        using var ending = (IDisposable)engine;

        var refused = await Assert.ThrowsAnyAsync<Exception>(() => engine.TryPrepareAsync(Token));

        var explanation = StartFaults.Explain(refused, SettingsReader.Read(configuration).Settings!);
        Assert.Contains("unsupported startup parameter", explanation, StringComparison.Ordinal);
    }
}
