using System.Text.Json;
using System.Text.RegularExpressions;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Web.Tests.Features.Labs.Relay;

/// <summary>Labs on real Kafka in the book's two layouts. The page's command is pasted unchanged, while Kafka is still starting.</summary>
[Trait("Category", "External")]
public sealed class BookLayoutTests(RelayTests.Fixture fixture) : IClassFixture<RelayTests.Fixture>
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task Chapter_6s_container_without_a_published_port_passes_cli_roundtrip()
    {
        await using var book = new BookContainers();
        await book.StartChapter6Async();
        var learner = await RelayLearner.StartAsync(fixture.Site, "cli-roundtrip");

        await using var relay = book.Computer.Paste(learner.Command);

        await PassRoundtripAsync(learner, relay);
        // The test has no terminal to give to the page's shell.
        string shell = FindCommand(learner, "docker exec").Replace("-it", "-i", StringComparison.Ordinal);
        string tool = await book.Computer.RunAsync($"echo 'command -v kafka-topics.sh' | {shell}");
        Assert.Contains("/opt/kafka/bin/kafka-topics.sh", tool, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Chapter_8s_containers_that_advertise_their_names_pass_controller_failover_and_cli_roundtrip()
    {
        await using var book = new BookContainers();
        await book.StartChapter8Async();
        var learner = await RelayLearner.StartAsync(fixture.Site, "controller-failover");
        await using var relay = book.Computer.Paste(learner.Command);
        var names = await WaitUntilReadyAsync(learner, relay);

        var before = await WaitForLeaderAsync(learner, except: null);
        await book.Computer.RunAsync(FindCommand(learner, $"docker stop broker-controller-{before.Leader}"));
        await relay.PrintsAsync("1 of 4 tasks done");
        var after = await WaitForLeaderAsync(learner, except: before.Leader);
        await learner.Browser.SubmitAsync(
            $"{learner.Work.Path}/answers", ("answer-controller", after.Leader), ("answer-epoch", after.Epoch));
        await RunAsync(learner, "kafka-topics.sh", $"--create --topic {names["topic"]} --partitions 3 --replication-factor 2");
        await relay.PrintsAsync("3 of 4 tasks done");
        await book.Computer.RunAsync(FindCommand(learner, $"docker start broker-controller-{before.Leader}"));
        await WaitUntilCompleteAsync(learner, relay);

        await PassRoundtripAsync(await RelayLearner.StartAsync(fixture.Site, "cli-roundtrip", learner.Browser), relay);
    }

    private static async Task PassRoundtripAsync(RelayLearner learner, RelayProcess relay)
    {
        var names = await WaitUntilReadyAsync(learner, relay);
        string topic = $"--topic {names["topic"]}";
        await RunAsync(learner, "kafka-topics.sh", $"--create {topic} --partitions 2");
        await RunAsync(learner, $"echo {names["message"]} | kafka-console-producer.sh", topic);
        await RunAsync(
            learner,
            "kafka-console-consumer.sh",
            $"{topic} --group {names["group"]} --from-beginning --max-messages 1 --formatter-property print.partition=true");
        await learner.Browser.SubmitAsync($"{learner.Work.Path}/answers", ("answer-seen-in", ReadNumber(learner, "Partition")));
        await WaitUntilCompleteAsync(learner, relay);
    }

    /// <returns>The lab's variables.</returns>
    private static async Task<Dictionary<string, string>> WaitUntilReadyAsync(RelayLearner learner, RelayProcess relay)
    {
        await relay.PrintsAsync($"[{ReadTitle(learner)}] 0 of ");
        await learner.SeesAsync("Relay connected");
        return (await learner.CallAsync(HttpMethod.Get, "")).GetProperty("vars").Deserialize<Dictionary<string, string>>()!;
    }

    private static Task WaitUntilCompleteAsync(RelayLearner learner, RelayProcess relay) =>
        relay.PrintsAsync($"[{ReadTitle(learner)}] The lab is complete");

    private static async Task<(string Leader, string Epoch)> WaitForLeaderAsync(RelayLearner learner, string? except)
    {
        await Patience.UntilAsync(
            async () =>
            {
                await learner.Work.RunAsync(FindCommand(learner, "kafka-metadata-quorum.sh"));
                return ReadNumber(learner, "LeaderId") is { Length: > 0 } leader && leader != except;
            },
            "the quorum has a leader",
            Pause);
        return (ReadNumber(learner, "LeaderId"), ReadNumber(learner, "LeaderEpoch"));
    }

    private static Task RunAsync(RelayLearner learner, string tool, string options)
    {
        string? servers = learner.Browser.Page.QuerySelector("#prompt")!.GetAttribute("data-servers");
        return learner.Work.RunAsync($"{tool} --bootstrap-server {servers} {options}");
    }

    private static string FindCommand(RelayLearner learner, string start) => learner.Browser.Page.QuerySelectorAll("#story-text code")
        .SelectMany(code => code.TextContent.Split('\n'))
        .First(line => line.StartsWith(start, StringComparison.Ordinal));

    private static string ReadTitle(RelayLearner learner) => learner.Browser.Page.QuerySelector("h1")!.TextContent.Trim();

    /// <summary>The last number that the terminal has printed after this label.</summary>
    private static string ReadNumber(RelayLearner learner, string label) =>
        Regex.Match(learner.Browser.Text, $@"{label}:\s*(\d+)", RegexOptions.RightToLeft).Groups[1].Value;
}
