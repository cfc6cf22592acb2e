using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Durability;

public sealed class HealthyStartTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_healthy_start_prints_no_warning()
    {
        using var folder = new TemporaryFolder();
        await using var server = await ServerProcess.StartAsync(folder.Path, Cancel);

        using var account = await AccountHolder.SignUpAsync(server.Address, Cancel);

        Assert.Equal(0, await server.StopAsync(Cancel));
        Assert.DoesNotMatch("(?m)(warn|fail|crit):", server.Output);
    }
}
