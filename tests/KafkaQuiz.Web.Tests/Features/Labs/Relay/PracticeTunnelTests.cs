using System.Globalization;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Tests.Features.Labs.Remote;

namespace KafkaQuiz.Web.Tests.Features.Labs.Relay;

/// <summary>The line in a practice cluster's Connect tab.</summary>
[Trait("Category", "External")]
public sealed class PracticeTunnelTests(RemoteSite site) : IClassFixture<RemoteSite>, IDisposable
{
    private readonly LearnerComputer _computer = new();

    public void Dispose() => _computer.Dispose();

    [Fact]
    public async Task A_client_writes_and_reads_through_it_and_a_stopped_brokers_port_refuses_connections()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await using var tunnel = await OpenAsync(learner);

        await learner.UseWithLibrdkafkaAsync(Way.Tunnel);
        await learner.ActAsync("stop", 2);
        await Patience.UntilAsync(() => learner.TunnelRefusesAsync(2), "the port is closed");
        Assert.True(await learner.ReachesAsync(Way.Tunnel, 1));
        await learner.ActAsync("start", 2);
        await Patience.UntilAsync(() => learner.ReachesAsync(Way.Tunnel, 2), "the port is open again");
        Assert.DoesNotContain("Traceback", tunnel.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_ports_for_containers_also_serve_loopback_as_Docker_Desktop_needs_and_follow_a_stopped_broker()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        string script = await DownloadAsync(learner.Details.RelayUrl);
        await using var tunnel = RelayProcess.Run(script, ["--port", "0", "--containers", "localhost"]);
        await tunnel.PrintsAsync("is open");
        string line = tunnel.Output.Split('\n').Single(line => line.StartsWith("In containers", StringComparison.Ordinal));
        learner.TunnelPort = int.Parse(line.Split(':')[^1], CultureInfo.InvariantCulture);

        await learner.UseWithLibrdkafkaAsync(Way.Tunnel);
        await learner.ActAsync("stop", 2);
        await Patience.UntilAsync(() => learner.TunnelRefusesAsync(2), "the port is closed");
    }

    [Fact]
    public async Task Restarting_the_lab_ends_the_tunnel_and_its_line()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        await using var tunnel = await OpenAsync(learner);

        await learner.Work.Browser.SubmitAsync($"/labs/{RemoteLearner.Lab}/start", ("restart", "1"));

        Assert.False(await learner.ReachesAsync(Way.Tunnel));
        Assert.Equal(1, await tunnel.WaitForExitAsync());
        Assert.Contains("Copy a new command", tunnel.Output, StringComparison.Ordinal);
        Assert.Equal(RelayScript.Expired, await DownloadAsync(learner.Details.RelayUrl));
    }

    [Fact]
    public async Task The_code_works_only_unchanged_and_for_thirty_minutes()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        string address = learner.Details.RelayUrl;
        Assert.Contains(learner.Details.TunnelUrl, await DownloadAsync(address), StringComparison.Ordinal);

        for (int index = address.LastIndexOf('/') + 1; index < address.Length; index += 3)
        {
            string changed = address.Remove(index, 1).Insert(index, address[index] == 'A' ? "B" : "A");
            Assert.Equal(RelayScript.Expired, await DownloadAsync(changed));
        }

        site.Site.Time.Advance(TimeSpan.FromMinutes(30));
        Assert.Equal(RelayScript.Expired, await DownloadAsync(address));
    }

    [Fact]
    public async Task A_taken_or_invalid_port_is_named()
    {
        await using var learner = await RemoteLearner.StartAsync(site);
        using var taken = new TcpListener(IPAddress.Loopback, 0);
        taken.Start();
        int port = ((IPEndPoint)taken.LocalEndpoint).Port;

        await using var blocked = _computer.Paste($"{ReadCommand(learner)} --port {port}");
        await using var invalid = _computer.Paste($"{ReadCommand(learner)} --port 65531");

        await blocked.PrintsAsync($"Port {port} is in use");
        await invalid.PrintsAsync("--port must be from 0 to 65530");
    }

    [Fact]
    public async Task In_the_background_the_next_labs_line_takes_over_the_port()
    {
        await using var first = await RemoteLearner.StartAsync(site);
        await using var next = await RemoteLearner.StartAsync(site, lab: "manual-commit");
        next.TunnelPort = ReadPort(await _computer.RunAsync($"{ReadCommand(first)} --port 0 --background"));

        await _computer.RunAsync($"{ReadCommand(next)} --port {next.TunnelPort} --background");

        Assert.True(await next.ReachesAsync(Way.Tunnel));
        await _computer.RunAsync(RelayScript.StopCommand);
        await Patience.UntilAsync(() => next.TunnelRefusesAsync(0), "the tunnel is closed");
    }

    private static string ReadCommand(RemoteLearner learner) => learner.Work.Browser.Page.GetElementById("connect-relay")!.TextContent;

    private static int ReadPort(string output) =>
        int.Parse(output.Split("bootstrap.servers=localhost:")[1].Split('\n')[0], CultureInfo.InvariantCulture);

    private Task<string> DownloadAsync(string address) =>
        site.Browser().Http.GetStringAsync(new Uri(address), TestContext.Current.CancellationToken);

    private async Task<RelayProcess> OpenAsync(RemoteLearner learner)
    {
        var tunnel = _computer.Paste($"{ReadCommand(learner)} --port 0");
        await tunnel.PrintsAsync("The tunnel to your practice cluster is open");
        learner.TunnelPort = ReadPort(tunnel.Output);
        return tunnel;
    }
}
