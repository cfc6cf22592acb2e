using KafkaQuiz.EndToEnd.Durability;
using KafkaQuiz.EndToEnd.Support;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.EndToEnd.Nodes;

/// <summary>A primary with a synchronous standby, both named in the address.</summary>
[Trait("Category", "PostgreSql")]
[Trait("Category", "Long")]
public sealed class StandbyTests
{
    [Fact]
    public async Task Learners_go_on_answering_and_lose_nothing_when_the_primary_is_killed_and_the_standby_is_promoted()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var primary = await PostgreSqlServer.StartAsync(cancel);
        var database = await primary.CreateDatabaseAsync(cancel);
        await using var standby = await primary.StartStandbyAsync(cancel);
        var environment = new Dictionary<string, string>
        {
            // The standby comes first, as it does after an earlier failover.
            ["KAFKAQUIZ_DATABASE"] =
                $"{database};Host=127.0.0.1:{standby.Port},127.0.0.1:{primary.Port};Target Session Attributes=read-write",
        };
        using var data = new TemporaryFolder();
        using var answers = new AcknowledgedAnswers();
        await using var server = await ServerProcess.StartAsync(data.Path, cancel, environment: environment);
        await answers.JoinAsync(server, 4, cancel);

        await answers.SaveThroughAsync(
            async () =>
            {
                await Patience.UntilAsync(() => answers.Count >= 40, "the primary has acknowledged answers");
                await primary.KillAsync();
                await standby.PromoteAsync(cancel);
            },
            saves: 40,
            cancel);

        Assert.Equal(0, await answers.LostAsync(cancel));
    }
}
