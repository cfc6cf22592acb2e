using KafkaQuiz.Practice;

namespace KafkaQuiz.Console.Tests.Consumer;

public sealed class RecordLimitTests
{
    private const string Topic = "--bootstrap-server localhost:9092 --topic orders";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("--from-beginning", true)]
    [InlineData("--from-beginning --max-messages 4", true)]
    [InlineData("--from-beginning --max-messages 3", false)]
    [InlineData("--timeout-ms 1", false)]
    public async Task A_consumer_reports_the_limit_of_records_only_if_that_is_what_stopped_it(string options, bool isStopped)
    {
        await using var cluster = await PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 3 }, Cancel);
        await using var session = new ConsoleSession(ConsoleCluster.Any(cluster.BootstrapServers))
        {
            Language = ConsoleLanguage.English,
            Limits = new ConsoleLimits { Records = 3, Time = Patience.Limit },
        };
        using var output = new StringWriter();
        string line = $"kafka-topics {Topic} --create; for i in 1 2; do seq 2 | kafka-console-producer {Topic}; done; "
            + $"kafka-console-consumer {Topic} {options}";

        await KafkaConsole.RunAsync(line, session, new(output, output), Cancel);

        Assert.Contains("Processed a total of", output.ToString(), StringComparison.Ordinal);
        Assert.Equal(isStopped, output.ToString().Contains("Stopped after", StringComparison.Ordinal));
    }
}
