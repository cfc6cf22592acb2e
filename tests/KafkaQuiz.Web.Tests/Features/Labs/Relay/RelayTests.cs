using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Practice;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Tests.Features.Labs.Remote;
using KafkaQuiz.Web.Tests.Hosting;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Tests.Features.Labs.Relay;

/// <summary>Labs through the pasted command. A practice cluster outside the site stands in for the learner's Kafka.</summary>
[Trait("Category", "External")]
public sealed class RelayTests(RelayTests.Fixture fixture) : IClassFixture<RelayTests.Fixture>
{
    private RemoteSite Site => fixture.Site;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task One_command_gives_a_workspace_that_grades_by_itself_and_serves_the_next_lab_too()
    {
        await using var kafka = await PracticeCluster.StartAsync(cancel: Cancel);
        var learner = await RelayLearner.StartAsync(Site, "six-partitions");
        Assert.Contains("Do not use a production cluster", learner.Browser.Text, StringComparison.Ordinal);
        Assert.Matches(@"^curl -fsSL http://127\.0\.0\.1:\d+/relay/\w{20} \| python3 -$", learner.Command);
        using var waiting = await learner.ListenAsync();

        await using var relay = learner.Paste(kafka.BootstrapServers.Split(',')[0]);
        await RelayLearner.HearsAsync(waiting, "data-ready");
        await learner.SeesAsync("Relay connected");
        Assert.Equal(kafka.BootstrapServers, learner.Browser.Page.QuerySelector("#prompt")!.GetAttribute("data-servers"));
        using var working = await learner.ListenAsync();
        await CreateTopicAsync(learner, kafka, replicationFactor: 3);
        await RelayLearner.HearsAsync(working, $"{learner.Work.Topic}-5");
        await relay.PrintsAsync("The lab is complete");

        var next = await RelayLearner.StartAsync(Site, "manual-commit", learner.Browser);
        await next.SeesAsync("Your cluster is prepared");
        await relay.PrintsAsync("] 0 of ");
        Assert.Equal(2, (await kafka.LookAsync()).Topics.Count(topic => !topic.IsInternal));
        Assert.Empty(Site.Site.Strayed);
    }

    [Fact]
    public async Task Points_stay_while_the_relay_is_away_and_it_reconnects_by_itself()
    {
        await using var kafka = await PracticeCluster.StartAsync(cancel: Cancel);
        await using var network = new SlowNetwork(Site.Address.Port);
        var learner = await RelayLearner.StartAsync(Site, "six-partitions");
        await using var relay = learner.Paste(kafka.BootstrapServers, network.Port);
        await learner.SeesAsync("Relay connected");
        await CreateTopicAsync(learner, kafka, replicationFactor: 1);
        await relay.PrintsAsync("1 of 2 tasks done");

        network.TargetPort = 0;
        network.Cut();
        await relay.PrintsAsync("Trying again");
        await learner.SeesAsync("Relay not connected");
        await learner.Browser.SubmitAsync($"{learner.Work.Path}/evaluate");
        Assert.Contains("your points are kept", learner.Browser.Text, StringComparison.Ordinal);
        Assert.Contains("1 of 2 tasks done", learner.Browser.Text, StringComparison.Ordinal);

        network.TargetPort = Site.Address.Port;
        await learner.SeesAsync("Relay connected");
        await learner.Work.RunAsync($"kafka-topics.sh --bootstrap-server {kafka.BootstrapServers} --delete --topic {learner.Work.Topic}");
        await CreateTopicAsync(learner, kafka, replicationFactor: 3);
        await relay.PrintsAsync("The lab is complete");
    }

    [Fact]
    public async Task The_page_names_the_failing_step_and_nothing_is_written_before_the_check_passes()
    {
        await using var kafka = await PracticeCluster.StartAsync(
            new PracticeClusterOptions { Brokers = 1, AdvertisedHost = "127.0.0.2" }, Cancel);
        string port = kafka.BootstrapServers.Split(':')[^1];
        var learner = await RelayLearner.StartAsync(Site, "manual-commit");

        await using var wrongPort = learner.Paste("127.0.0.3:" + port);
        await learner.SeesAsync($"No Kafka runs at 127.0.0.3:{port}");
        Assert.Equal("Bootstrap", learner.Browser.Page.QuerySelector(".relay-steps [aria-current]")!.GetAttribute("data-step"));

        await using var relay = learner.Paste("127.0.0.1:" + port);
        await wrongPort.PrintsAsync("you have started another one");
        await learner.SeesAsync($"A broker advertises 127.0.0.2:{port}");
        Assert.Equal("AdvertisedAddresses", learner.Browser.Page.QuerySelector(".relay-steps [aria-current]")!.GetAttribute("data-step"));
        await relay.PrintsAsync("advertised.listeners");
        Assert.Empty((await kafka.LookAsync()).Topics);
    }

    [Fact]
    public async Task An_outdated_relay_is_asked_to_update_and_ends_without_grading_anything()
    {
        await using var kafka = await PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 1 }, Cancel);
        var learner = await RelayLearner.StartAsync(Site, "reachable-broker");
        string older = learner.Command.Replace("| python3", "| sed 's/&follows=labs//' | python3", StringComparison.Ordinal);

        await using var relay = RelayProcess.Paste($"{older} --bootstrap-server {kafka.BootstrapServers}");

        await relay.PrintsAsync("This relay is out of date. Please update it");
        Assert.Equal(0, await relay.WaitForExitAsync());
        Assert.Null((await Site.Site.DatabaseAsync(database => database.Set<LabSession>().SingleAsync(s => s.Id == learner.Work.Session, Cancel))).Baseline);
    }

    [Fact]
    public async Task Disconnecting_ends_the_relay_and_its_command_and_a_new_command_continues_the_lab()
    {
        await using var kafka = await PracticeCluster.StartAsync(cancel: Cancel);
        var learner = await RelayLearner.StartAsync(Site, "six-partitions");
        string oldCommand = learner.Command;
        await using var relay = learner.Paste(kafka.BootstrapServers);
        await learner.SeesAsync("Relay connected");
        await CreateTopicAsync(learner, kafka, replicationFactor: 1);
        await relay.PrintsAsync("1 of 2 tasks done");

        using var otherTab = await learner.ListenAsync();
        await learner.Browser.SubmitAsync($"{learner.Work.Path}/disconnect-relay");
        await RelayLearner.HearsAsync(otherTab, "get a new command");
        Assert.Equal(0, await relay.WaitForExitAsync());
        await using var expired = RelayProcess.Paste(oldCommand);
        Assert.Equal(1, await expired.WaitForExitAsync());
        Assert.Contains("This command has expired", expired.Output, StringComparison.Ordinal);

        await learner.Browser.SubmitAsync($"{learner.Work.Path}/relay");
        await using var again = RelayProcess.Paste(learner.Command);
        await again.PrintsAsync("1 of 2 tasks done");
    }

    [Fact]
    public async Task The_browsers_terminal_reaches_nothing_that_the_relay_does_not_forward_to()
    {
        await using var kafka = await PracticeCluster.StartAsync(cancel: Cancel);
        await using var other = await PracticeCluster.StartAsync(cancel: Cancel);
        var learner = await RelayLearner.StartAsync(Site, "six-partitions");
        await using var relay = learner.Paste(kafka.BootstrapServers);
        await learner.SeesAsync("Relay connected");

        await CreateTopicAsync(learner, other, replicationFactor: 3);

        Assert.Contains("Timed out waiting for a node assignment", learner.Browser.Text, StringComparison.Ordinal);
        Assert.Empty((await other.LookAsync()).Topics);
    }

    [Fact]
    [Trait("Category", "PostgreSql")]
    public async Task A_page_on_one_node_works_with_a_relay_on_another_and_the_relay_moves_when_that_node_stops()
    {
        string database = await MigratedDatabases.CreateAsync();
        await using var kafka = await PracticeCluster.StartAsync(cancel: Cancel);
        await using var toHolder = new SlowNetwork(0);
        await using var pages = new RemoteSite(site => RelayLearner.InRealTime(site).With("KAFKAQUIZ_DATABASE", database));
        var holder = new RemoteSite(site => RelayLearner.InRealTime(site)
            .With("KAFKAQUIZ_DATABASE", database).With("KAFKAQUIZ_NODE_URL", $"http://127.0.0.1:{toHolder.Port}"));
        toHolder.TargetPort = holder.Address.Port;
        await using var balancer = new SlowNetwork(holder.Address.Port);
        var learner = await RelayLearner.StartAsync(pages, "six-partitions");
        using var waiting = await learner.ListenAsync();
        await RelayLearner.HearsAsync(waiting, "Waiting for your Kafka");

        await using var relay = learner.Paste(kafka.BootstrapServers, balancer.Port);
        await relay.PrintsAsync("0 of 2 tasks done");
        await learner.SeesAsync("Relay connected");
        await CreateTopicAsync(learner, kafka, replicationFactor: 1);
        await learner.SeesAsync("1 of 2 tasks done");

        balancer.TargetPort = pages.Address.Port;
        await holder.DisposeAsync();
        await Patience.UntilAsync(() => relay.Output.Split("Connected to").Length > 2, "the relay connects again");
        await learner.Work.RunAsync($"kafka-topics.sh --bootstrap-server {kafka.BootstrapServers} --delete --topic {learner.Work.Topic}");
        await CreateTopicAsync(learner, kafka, replicationFactor: 3);
        await relay.PrintsAsync("The lab is complete");
        Assert.Equal(HttpStatusCode.OK, learner.Browser.Status);
    }

    [Fact]
    public async Task Kafka_4_0_gets_its_own_options_and_the_terminal_does_not_call_them_deprecated()
    {
        await using var kafka = await PracticeCluster.StartAsync(cancel: Cancel);
        using var older = new TcpListener(IPAddress.Loopback, 0);
        older.Start();
        _ = ForwardAsync(older, new VersionProxy("4.0"), IPEndPoint.Parse(kafka.BootstrapServers.Split(',')[0]));
        var learner = await RelayLearner.StartAsync(Site, "same-key-same-partition");
        Assert.Contains("--formatter-property print.key", learner.Browser.Text, StringComparison.Ordinal);

        await using var relay = learner.Paste($"{older.LocalEndpoint}");

        await learner.SeesAsync("--property print.key");
        await learner.Work.RunAsync(
            $"kafka-console-consumer.sh --bootstrap-server {kafka.BootstrapServers} --topic a --timeout-ms 1 --property print.key=true");
        Assert.Contains("Processed a total of 0", learner.Browser.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("--formatter-property", learner.Browser.Text, StringComparison.Ordinal);
    }

    private static async Task ForwardAsync(TcpListener listener, VersionProxy proxy, IPEndPoint broker)
    {
        using var client = await listener.AcceptTcpClientAsync(Cancel);
        _ = ForwardAsync(listener, proxy, broker);
        await using var server = await proxy.ConnectAsync(broker, Cancel);
        await Task.WhenAny(client.GetStream().CopyToAsync(server, Cancel), server.CopyToAsync(client.GetStream(), Cancel));
    }

    private static Task CreateTopicAsync(RelayLearner learner, PracticeCluster kafka, int replicationFactor) => learner.Work.RunAsync(
        $"kafka-topics.sh --bootstrap-server {kafka.BootstrapServers} --create --topic {learner.Work.Topic} "
        + $"--partitions 6 --replication-factor {replicationFactor}");

    public sealed class Fixture : IAsyncDisposable
    {
        public RemoteSite Site { get; } = new(RelayLearner.InRealTime);

        public ValueTask DisposeAsync() => Site.DisposeAsync();
    }
}
