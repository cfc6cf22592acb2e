using System.Net;
using System.Text.Json;
using KafkaQuiz.Practice;

namespace KafkaQuiz.Web.Tests.Features.Labs.Relay;

/// <summary>A learner's own Kafka outlives its labs: it is cleaned up, or replaced by an empty one.</summary>
[Trait("Category", "External")]
public sealed class OwnClusterUpkeepTests(RelayTests.Fixture fixture) : IClassFixture<RelayTests.Fixture>
{
    private const string Defaults = "--entity-type brokers --entity-default";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_reset_cluster_is_named_and_one_click_prepares_it_again()
    {
        await using var first = await PracticeCluster.StartAsync(new() { Brokers = 1 }, Cancel);
        await using var second = await PracticeCluster.StartAsync(new() { Brokers = 1 }, Cancel);
        var learner = await RelayLearner.StartAsync(fixture.Site, "clean-up");
        await using var relay = learner.Paste(first.BootstrapServers);
        await learner.SeesAsync("Your cluster is prepared");

        await first.StopBrokerAsync(1);
        await using var nextRelay = learner.Paste(second.BootstrapServers);
        await learner.SeesAsync("Your cluster was reset");
        Assert.DoesNotMatch("is prepared for the lab|violated", learner.Browser.Text);
        Assert.Empty(await ListTopicsAsync(second));

        await learner.Browser.SubmitAsync($"{learner.Work.Path}/prepare");

        await learner.SeesAsync("Your cluster is prepared");
        Assert.DoesNotMatch("was reset|violated", learner.Browser.Text);
        Assert.Equal(2, (await ListTopicsAsync(second)).Count);
    }

    [Fact]
    public async Task Cleaning_up_removes_only_what_labs_made_and_restores_the_setting_from_before_the_first_attempt()
    {
        await using var kafka = await PracticeCluster.StartAsync(cancel: Cancel);
        var learner = await RelayLearner.StartAsync(fixture.Site, "clean-up");
        await using var relay = learner.Paste(kafka.BootstrapServers);
        await learner.SeesAsync("Your cluster is prepared");
        var unfinished = learner;
        var names = await ReadVarsAsync(learner);
        await RunAsync($"kafka-consumer-groups.sh --group {names["group"]} --topic {names["topic"]} --reset-offsets --to-latest --execute");
        await RunAsync("kafka-topics.sh --create --topic clicks-mine");
        await RunAsync($"kafka-configs.sh {Defaults} --alter --add-config log.retention.ms=555555555\nyes");
        Assert.Contains("not part of this lab: clicks-mine", learner.Browser.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("affects the whole cluster", learner.Browser.Text, StringComparison.Ordinal);

        learner = await RelayLearner.StartAsync(fixture.Site, "cluster-default", learner.Browser);
        await CompleteAsync();
        await learner.Browser.SubmitAsync("/labs/cluster-default/start", ("restart", "1"));
        learner = new(fixture.Site, "cluster-default", PracticeSession.Of(fixture.Site.Site, "cluster-default", learner.Browser));
        await CompleteAsync();

        // By default, an unfinished lab keeps its topics.
        await learner.Browser.OpenAsync($"{learner.Work.Path}/clean-up");
        Assert.DoesNotContain("clicks-mine", learner.Browser.Text, StringComparison.Ordinal);
        await learner.Browser.SubmitAsync($"{learner.Work.Path}/clean-up");
        Assert.Contains("Cleaned up 5 items", learner.Browser.Text, StringComparison.Ordinal);
        Assert.Equal(["clicks-mine", names["topic"], names["keep"]], await ListTopicsAsync(kafka));
        await learner.SeesAsync("Relay connected");
        await RunAsync($"kafka-configs.sh {Defaults} --describe");
        Assert.Contains("log.retention.ms=555555555", learner.Browser.Text, StringComparison.Ordinal);

        var listed = (await learner.CallAsync(HttpMethod.Get, "/clean-up")).GetProperty("items").EnumerateArray();
        var body = new { items = listed.Select(item => item.GetProperty("id").GetString()).Append("topic:clicks-mine") };
        var stranger = await RelayLearner.StartAsync(fixture.Site, "first-event");
        using var refused = await stranger.Browser.CallAsync(HttpMethod.Post, $"{learner.Api}/clean-up", body);
        Assert.Equal(HttpStatusCode.NotFound, refused.StatusCode);
        using var removed = await learner.Browser.CallAsync(HttpMethod.Post, $"{learner.Api}/clean-up", body);
        Assert.Equal(["clicks-mine"], await ListTopicsAsync(kafka));
        Assert.Empty((await kafka.LookAsync()).Groups);
        await unfinished.SeesAsync("Start on a practice cluster");

        Task RunAsync(string line) =>
            learner.Work.RunAsync(line.Replace(".sh ", $".sh --bootstrap-server {kafka.BootstrapServers} ", StringComparison.Ordinal));

        async Task CompleteAsync()
        {
            await learner.SeesAsync("Your cluster is prepared");
            Assert.Matches(@"This cluster has \d other topics", learner.Browser.Text);
            long retention = long.Parse((await ReadVarsAsync(learner))["hours"], null) * 3_600_000;
            await RunAsync($"kafka-configs.sh {Defaults} --alter --add-config log.retention.ms={retention}\nyes");
            await learner.CallAsync(HttpMethod.Post, "/evaluations");
            await learner.SeesAsync("The lab is complete");
        }
    }

    [Fact]
    public async Task The_picture_hides_the_partition_that_cli_roundtrip_asks_for()
    {
        await using var kafka = await PracticeCluster.StartAsync(new() { Brokers = 1 }, Cancel);
        var learner = await RelayLearner.StartAsync(fixture.Site, "cli-roundtrip");
        await using var relay = learner.Paste(kafka.BootstrapServers);
        await learner.SeesAsync("Relay connected");

        await learner.Work.RunAsync($"kafka-topics.sh --bootstrap-server {kafka.BootstrapServers} --create --topic any --partitions 2");

        await learner.SeesAsync("offsets, commits and lag");
    }

    private static async Task<Dictionary<string, string>> ReadVarsAsync(RelayLearner learner) =>
        (await learner.CallAsync(HttpMethod.Get, "")).GetProperty("vars").Deserialize<Dictionary<string, string>>()!;

    private static async Task<List<string>> ListTopicsAsync(PracticeCluster kafka) =>
        [.. (await kafka.LookAsync()).Topics.Where(topic => !topic.IsInternal).Select(topic => topic.Name).Order(StringComparer.Ordinal)];
}
