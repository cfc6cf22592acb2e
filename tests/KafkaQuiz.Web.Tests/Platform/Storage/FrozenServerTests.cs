using System.Net;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Storage;

/// <summary>
/// A database server that keeps its connections open and answers nothing. Left to the driver, none of this would ever return.
/// </summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class FrozenServerTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_kind_of_statement_is_given_up_and_saving_goes_on_once_the_server_is_back()
    {
        var server = await PostgreSqlServer.SharedAsync(Token);
        await using var tap = new PostgreSqlTap(server);
        // Limits that the test can wait for, and that a stall of the machine does not reach while nothing is frozen.
        var address = tap.AddressOf(await server.CreateDatabaseAsync(Token)) + ";Timeout=25;Command Timeout=25;Keepalive=0";
        await using var site = new TestSite().With("KAFKAQUIZ_DATABASE", address);
        var learner = await QuizTaker.ArriveAsync(site);
        await learner.StartAsync();
        var frozen = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        int begun = 0;
        Task[] running =
        [
            InTransactionAsync(database => database.Users.CountAsync(Token)),
            InTransactionAsync(database => database.Roles.Where(role => role.Name == "none").ExecuteDeleteAsync(Token)),
            InTransactionAsync(database => new ContextStatements(database).QueryAsync("SELECT 1", row => true).AsTask()),
            // Only the commit is left.
            InTransactionAsync(_ => Task.CompletedTask),
            site.Services.GetRequiredService<IDurableWriter>().WriteAsync(
                async transaction =>
                {
                    await transaction.QueryAsync("SELECT 1", row => true);
                    await UntilFrozenAsync();
                    return await transaction.QueryAsync("SELECT 2", row => true);
                },
                Token),
        ];
        await Patience.UntilAsync(() => Volatile.Read(ref begun) >= running.Length, "all transactions have begun");

        tap.Freeze();
        frozen.SetResult();

        using (var refused = await learner.SaveAsync(1).WaitAsync(Patience.Limit, Token)) Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
        var engine = site.Services.GetRequiredService<IDatabaseEngine>();
        foreach (var work in running)
        {
            var error = await Assert.ThrowsAnyAsync<Exception>(() => work.WaitAsync(Patience.Limit, Token));
            Assert.Equal(StorageFault.Unreachable, engine.FaultOf(error));
        }

        // The driver sends one when its own, later timeout is reached.
        Assert.Equal(0, tap.TakeCounts().CancelRequests);
        tap.Thaw();
        using var saved = await learner.SaveAsync(1);
        Assert.Equal(HttpStatusCode.OK, saved.StatusCode);

        Task UntilFrozenAsync()
        {
            Interlocked.Increment(ref begun);
            return frozen.Task;
        }

        Task InTransactionAsync(Func<KafkaQuizDbContext, Task> then) => site.DatabaseAsync(database => database.InOneTransactionAsync(
            async () =>
            {
                await database.Roles.CountAsync(Token);
                await UntilFrozenAsync();
                await then(database);
                return true;
            },
            Token));
    }
}
