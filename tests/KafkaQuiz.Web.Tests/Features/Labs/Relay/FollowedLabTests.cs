using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Practice;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Labs;
using KafkaQuiz.Web.Features.Labs.Relay;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Labs.Relay;

/// <summary>One relay for labs on the learner's usual cluster and for labs with ports of their own.</summary>
[Trait("Category", "External")]
public sealed class FollowedLabTests(RelayTests.Fixture fixture) : IClassFixture<RelayTests.Fixture>, IDisposable
{
    private readonly LearnerComputer _computer = new();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _computer.Dispose();

    [Fact]
    public void The_ports_of_every_shipped_lab_are_within_the_relays_range()
    {
        var labs = ShippedCourse.Loaded.Content!.Labs.Where(lab => !lab.IsPracticeOnly && lab.For(1).Servers.Count > 0).ToList();

        Assert.NotEmpty(labs);
        Assert.All(labs, lab => Assert.NotNull(LabPorts.FindTarget(lab.For(1))));
    }

    [Fact]
    public async Task After_a_lab_with_its_own_ports_it_finds_the_next_labs_container_and_passes_over_the_last_one()
    {
        await using var built = await StartKafkaAsync();
        await using var usual = await StartKafkaAsync("broker");
        var first = await RelayLearner.StartAsync(fixture.Site, "reachable-broker");
        int labPort = await FindLabPortAsync(first);
        _computer.Redirect(labPort, PortOf(built));
        var engine = new FakeEngine(_computer);
        engine.Start("kafka-lab", PortOf(built), hostPort: $"{labPort}");
        engine.Start("broker", PortOf(usual));
        Assert.EndsWith("| python3 -", first.Command, StringComparison.Ordinal);

        await using var relay = _computer.Paste(first.Command);
        await first.SeesAsync("Relay connected");
        Assert.Empty(engine.Calls);

        var second = await RelayLearner.StartAsync(fixture.Site, "cli-roundtrip", first.Browser);
        await second.SeesAsync("docker exec -it -w /tmp broker bash");
    }

    [Fact]
    public async Task A_running_relay_grades_each_open_lab_on_its_own_cluster()
    {
        await using var built = await StartKafkaAsync();
        await using var usual = await StartKafkaAsync("broker");
        new FakeEngine(_computer).Start("broker", PortOf(usual));
        var withPorts = await RelayLearner.StartAsync(fixture.Site, "reachable-broker");
        _computer.Redirect(await FindLabPortAsync(withPorts), PortOf(built));
        var ordinary = await RelayLearner.StartAsync(fixture.Site, "cli-roundtrip", withPorts.Browser);
        await using var relay = _computer.Paste(ordinary.Command);
        await ordinary.SeesAsync("Relay connected");

        await withPorts.CallAsync(HttpMethod.Post, "/relay");

        await withPorts.SeesAsync("Relay connected");
        Assert.DoesNotContain("-w /tmp broker", withPorts.Browser.Text, StringComparison.Ordinal);
        Assert.Equal(PortOf(built), (await OpenAsync(withPorts)).Baseline!.Cluster.Value!.Brokers[0].Port);
        await ordinary.SeesAsync("Relay connected");
        await ordinary.Work.RunAsync($"kafka-topics.sh --bootstrap-server broker:{PortOf(usual)} --create --topic {ordinary.Work.Topic}");
        Assert.Contains((await usual.LookAsync()).Topics, topic => topic.Name == ordinary.Work.Topic);
    }

    [Fact]
    public async Task The_server_can_name_only_a_Kafka_on_a_labs_port_of_localhost()
    {
        await using var kafka = await StartKafkaAsync();
        var learner = await RelayLearner.StartAsync(fixture.Site, "reachable-broker");
        int labPort = await FindLabPortAsync(learner);
        _computer.Redirect(labPort, fixture.Site.Address.Port);
        HostPort[] others = [new("localhost", 19_999), new("localhost", 28_020), new("elsewhere.test", labPort + 1)];
        foreach (var other in others) _computer.Redirect(other.Port, PortOf(kafka));
        await using var relay = _computer.Paste(learner.Command);
        await relay.PrintsAsync("Forwarding to this lab's ports");
        var link = fixture.Site.Site.Services.GetRequiredService<RelayHub>().Find((await OpenAsync(learner)).Session.LearnerId)!.Link;

        link.AnnounceLab(string.Join<HostPort>(',', others));

        Assert.All(await Task.WhenAll(others.Select(FailAsync)), cause => Assert.Equal(NotGradableCause.RelayRefused, cause));
        Assert.NotEqual(NotGradableCause.RelayRefused, await FailAsync(new HostPort("localhost", labPort)));

        async Task<NotGradableCause> FailAsync(HostPort address) =>
            (await Assert.ThrowsAsync<NotGradableException>(() => link.ConnectAsync(address, Cancel))).Fault.Cause;
    }

    [Fact]
    public async Task A_relay_that_is_bound_to_a_dead_address_is_told_to_drop_the_option()
    {
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var learner = await RelayLearner.StartAsync(fixture.Site, "cli-roundtrip");

        await using var relay = learner.Paste($"{closed.LocalEndPoint}");

        await relay.PrintsAsync("run the command again without --bootstrap-server");
    }

    [Fact]
    public async Task A_finished_lab_offers_the_next_one_that_was_not_begun_on_another_cluster()
    {
        await using var kafka = await PracticeCluster.StartAsync(cancel: Cancel);
        var learner = await RelayLearner.StartAsync(fixture.Site, "six-partitions");
        await using var relay = learner.Paste(kafka.BootstrapServers);
        await learner.SeesAsync("Relay connected");
        await learner.Work.RunAsync(
            $"kafka-topics.sh --bootstrap-server {kafka.BootstrapServers} --create --topic {learner.Work.Topic} "
            + "--partitions 6 --replication-factor 3");
        string offered = await ReadOfferAsync();

        await PracticeSession.StartAsync(fixture.Site.Site, offered, learner.Browser);

        string instead = await ReadOfferAsync();
        Assert.DoesNotContain(instead, new[] { offered, "six-partitions" });
        await (await RelayLearner.StartAsync(fixture.Site, instead, learner.Browser)).SeesAsync("Relay connected");

        async Task<string> ReadOfferAsync()
        {
            await learner.SeesAsync("Next lab on my Kafka");
            var button = learner.Browser.Page.QuerySelector(".lab-done button[name=cluster][value=relay]")!;
            Assert.NotNull(learner.Browser.Page.QuerySelector($"form#{button.GetAttribute("form")} input[type=hidden]"));
            return button.GetAttribute("formaction")!.Split('/')[2];
        }
    }

    private static Task<PracticeCluster> StartKafkaAsync(string host = "127.0.0.1") =>
        PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 1, AdvertisedHost = host }, Cancel);

    private static int PortOf(PracticeCluster kafka) => ClusterTarget.Of(kafka.BootstrapServers).Bootstrap[0].Port;

    private async Task<int> FindLabPortAsync(RelayLearner learner) =>
        LabPorts.FindTarget((await OpenAsync(learner)).Lab)!.Bootstrap[0].Port;

    private async Task<LabRun> OpenAsync(RelayLearner learner)
    {
        await using var scope = fixture.Site.Site.Services.CreateAsyncScope();
        return (await scope.ServiceProvider.GetRequiredService<LabSessions>().OpenAsync(learner.Work.Session, Cancel))!;
    }
}
