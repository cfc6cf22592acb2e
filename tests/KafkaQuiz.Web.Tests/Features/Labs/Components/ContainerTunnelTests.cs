using System.Diagnostics;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Web.Tests.Features.Labs.Components;

/// <summary>Who can reach the tunnel's ports for containers, on a simulated network that has no link to the real one.</summary>
[Trait("Category", "External")]
public sealed class ContainerTunnelTests
{
    /// <summary>Its own /sys lists its own bridges, and its own /run keeps the peers' namespaces from outliving it.</summary>
    private const string Prepare =
        "PATH=$PATH:/usr/sbin; mount -t sysfs none /sys && mount -t tmpfs none /run && ip link set lo up && ip link add probe type bridge";

    [Fact]
    public async Task Containers_are_served_and_the_local_network_is_not_even_with_a_route_to_the_bridge()
    {
        await using var probe = StartIsolated("true");
        Assert.SkipUnless(await probe.WaitForExitAsync() == 0, "Not run: no network namespace can be made here");
        (string Attempt, string Outcome)[] cases =
        [
            ("default 198.18.0.1", "served"),
            ("compose 198.18.0.1", "served"),
            ("compose 198.19.2.1", "served"),
            ("neighbour 198.19.1.1", "refused"),
            ("neighbour 198.18.0.1", "closed"),
            ("overlap 198.18.0.1", "closed"),
        ];
        string script = Path.Combine(Repository.Root, "tests/KafkaQuiz.Web.Tests/Features/Labs/Components/container_network.py");

        await using var network = StartIsolated([RelayProcess.FindPython(), "-B", script, .. cases.Select(row => row.Attempt)]);

        Assert.True(await network.WaitForExitAsync() == 0, network.Output);
        Assert.Equal(cases.Select(row => row.Outcome), network.Output.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    private static LabProcess StartIsolated(params string[] command)
    {
        string[] arguments = ["--net", "--mount", "sh", "-c", $"{Prepare} && exec \"$@\"", "sh", .. command];
        var start = new ProcessStartInfo(RelayProcess.Find("unshare"), arguments);
        start.Environment["PYTHONPATH"] = Path.Combine(Repository.Root, "src/KafkaQuiz.Labs/Relay");
        return new LabProcess(start);
    }
}
