using KafkaQuiz.Basics;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Practice;
using KafkaQuiz.Web.Features.Labs.Relay;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Features.Labs.Relay;

/// <summary>Which container the relay chooses, and what it runs there. A practice cluster stands in for the container's Kafka.</summary>
[Trait("Category", "External")]
public sealed class ContainerSearchTests(RelayTests.Fixture fixture) : IClassFixture<RelayTests.Fixture>, IAsyncLifetime
{
    private readonly LearnerComputer _computer = new();
    private PracticeCluster _kafka = null!;
    private RelayLearner _learner = null!;

    private int Port => ClusterTarget.Of(_kafka.BootstrapServers).Bootstrap[0].Port;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        _kafka = await PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 1, AdvertisedHost = "broker" }, Cancel);
        _learner = await RelayLearner.StartAsync(fixture.Site, "cli-roundtrip");
    }

    public async ValueTask DisposeAsync()
    {
        await _kafka.DisposeAsync();
        _computer.Dispose();
    }

    [Fact]
    public async Task A_container_that_starts_later_is_found_and_the_page_names_it()
    {
        var engine = new FakeEngine(_computer, "podman");
        await using var relay = _computer.Paste(_learner.Command);
        await relay.PrintsAsync("Waiting for one to start");

        engine.Start("broker", Port);

        await _learner.SeesAsync("podman exec -it -w /tmp broker bash");
        Assert.EndsWith("| python3 -", _learner.Command, StringComparison.Ordinal);
        Assert.Contains($"--bootstrap-server broker:{Port}", _learner.Browser.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_several_clusters_it_connects_to_none_until_one_is_named_and_then_to_no_other()
    {
        var engine = new FakeEngine(_computer);
        engine.Start("broker", Port);
        string other = engine.Start("other", Port);
        string database = engine.Start("database", Port, image: "postgres:17");
        await using var undecided = _computer.Paste(_learner.Command);
        Assert.Equal(1, await undecided.WaitForExitAsync());
        Assert.Contains("1) broker\n  2) other", undecided.Output, StringComparison.Ordinal);
        Assert.DoesNotContain("bash -c", engine.Calls, StringComparison.Ordinal);

        await using var relay = _computer.Paste($"{_learner.Command} --container broker");
        var link = await WaitForLinkAsync();

        foreach (string host in new[] { "other", "database", "localhost", "--stray", "broker;stray", "$(stray)" })
            Assert.False(await ConnectsAsync(link, host), host);
        Assert.DoesNotContain("stray", engine.Calls, StringComparison.Ordinal);
        Assert.DoesNotContain($"{other} bash -c", engine.Calls, StringComparison.Ordinal);
        Assert.DoesNotContain($"exec -i {database}", engine.Calls, StringComparison.Ordinal);
    }

    [Fact]
    public async Task It_follows_a_recreated_container_but_does_not_move_to_another_cluster()
    {
        var engine = new FakeEngine(_computer);
        string first = engine.Start("broker", Port);
        await using var relay = _computer.Paste(_learner.Command);
        var link = await WaitForLinkAsync();

        engine.Remove(first);
        string other = engine.Start("other", Port);
        await Patience.UntilAsync(() => engine.Calls.Contains($"{other} bash -s", StringComparison.Ordinal), "the next scan");
        Assert.False(await ConnectsAsync(link, "broker"));
        engine.Start("broker", Port);

        await Patience.UntilAsync(() => ConnectsAsync(link, "broker"), "the new container is reached", TimeSpan.FromMilliseconds(300));
        Assert.False(await ConnectsAsync(link, "other"));
    }

    [Fact]
    public async Task The_container_on_the_default_port_is_chosen_and_reached_although_it_advertises_only_its_name()
    {
        var engine = new FakeEngine(_computer);
        engine.Start("another", Port);
        engine.Start("broker", Port, hostPort: "9092");

        await using var relay = _computer.Paste(_learner.Command);

        await _learner.SeesAsync("docker exec -it -w /tmp broker bash");
    }

    [Fact]
    public async Task A_container_whose_port_has_no_number_on_the_host_is_reached_from_inside()
    {
        new FakeEngine(_computer).Start("broker", Port, hostPort: "");

        await using var relay = _computer.Paste(_learner.Command);

        await relay.PrintsAsync("] 0 of ");
    }

    [Fact]
    public async Task The_pages_shell_does_not_pass_the_brokers_Java_options_on_to_the_tools()
    {
        new FakeEngine(_computer).Start("broker", Port);
        await using var relay = _computer.Paste(_learner.Command);
        const string Exec = "docker exec -it -w /tmp broker ";
        await _learner.SeesAsync(Exec);
        string shell = _learner.Browser.Page.QuerySelectorAll("code").Select(code => code.TextContent)
            .First(code => code.StartsWith(Exec, StringComparison.Ordinal))[Exec.Length..];

        string seen = await _computer.RunAsync(
            "echo 'echo $JMX_PORT$KAFKA_JMX_OPTS$KAFKA_OPTS$KAFKA_HEAP_OPTS$OTHER' | "
            + $"JMX_PORT=1 KAFKA_JMX_OPTS=2 KAFKA_OPTS=3 KAFKA_HEAP_OPTS=4 OTHER=kept {shell}");

        Assert.Equal("kept", seen.Trim());
    }

    [Fact]
    public async Task Slow_refusals_of_both_loopback_addresses_mean_no_Kafka_and_not_a_hung_one()
    {
        // As on Windows, localhost has two addresses, and each takes two seconds to refuse a connection.
        _computer.CustomisePython(
            """
            import asyncio
            redirected, connect = socket.getaddrinfo, asyncio.SelectorEventLoop.sock_connect
            socket.getaddrinfo = lambda host, port, *rest: redirected(host, port, *rest) * (2 if port == 9092 else 1)
            async def refuse_slowly(*arguments):
                try:
                    await connect(*arguments)
                except ConnectionRefusedError:
                    await asyncio.sleep(2)
                    raise
            asyncio.SelectorEventLoop.sock_connect = refuse_slowly
            """);

        await using var relay = _computer.Paste(_learner.Command);

        await relay.PrintsAsync("No Kafka runs at localhost:9092");
    }

    [Fact]
    public async Task A_Kafka_on_the_default_address_is_preferred_to_containers()
    {
        await using var installed = await PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 1 }, Cancel);
        _computer.RedirectDefaultPort(ClusterTarget.Of(installed.BootstrapServers).Bootstrap[0].Port);
        var engine = new FakeEngine(_computer);
        engine.Start("broker", Port);

        await using var relay = _computer.Paste(_learner.Command);

        Assert.Null((await WaitForLinkAsync()).Containers);
        Assert.DoesNotContain("bash -c", engine.Calls, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_permission_for_Docker_is_named_in_the_terminal_and_on_the_page()
    {
        _computer.Install("docker", "echo 'permission denied while trying to connect to the Docker daemon socket' >&2; exit 1");

        await using var relay = _computer.Paste(_learner.Command);

        await relay.PrintsAsync("You have no permission to use docker");
        await _learner.SeesAsync("sudo usermod -aG docker");
    }

    [Fact]
    public async Task In_the_background_it_gives_the_terminal_back_and_the_pages_command_stops_it()
    {
        new FakeEngine(_computer).Start("broker", Port);

        string output = await _computer.RunAsync($"{_learner.Command} --background");

        Assert.Contains("Found Kafka in the container broker", output, StringComparison.Ordinal);
        await _learner.SeesAsync("Relay connected");
        await _computer.RunAsync(_learner.Browser.Page.QuerySelector("#relay-stop")!.TextContent);
        await _learner.SeesAsync("Relay not connected");
    }

    [Fact]
    public async Task The_PowerShell_line_downloads_a_program_that_survives_an_ASCII_pipe()
    {
        string address = _learner.Command.Split(' ')[2];

        Assert.Equal($"irm '{address}' | python -", _learner.Browser.Page.QuerySelector("#relay-powershell")!.TextContent);
        Assert.True(System.Text.Ascii.IsValid(await _learner.Browser.Http.GetStringAsync(new Uri(address), Cancel)));
        Assert.True(System.Text.Ascii.IsValid(RelayScript.Expired));
    }

    private async Task<RelayLink> WaitForLinkAsync()
    {
        await _learner.SeesAsync("Relay connected");
        var site = fixture.Site.Site;
        var session = await site.DatabaseAsync(
            database => database.Set<LabSession>().SingleAsync(session => session.Id == _learner.Work.Session, Cancel));
        return site.Services.GetRequiredService<RelayHub>().Find(session.LearnerId)!.Link;
    }

    private async Task<bool> ConnectsAsync(RelayLink link, string host)
    {
        try
        {
            await using var connection = await link.ConnectAsync(new HostPort(host, Port), Cancel);
            return true;
        }
        catch (NotGradableException)
        {
            return false;
        }
    }
}
