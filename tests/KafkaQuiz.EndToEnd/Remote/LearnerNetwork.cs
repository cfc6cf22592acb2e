using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using KafkaQuiz.EndToEnd.Support;

namespace KafkaQuiz.EndToEnd.Remote;

/// <summary>
/// Another computer: a network namespace whose only route is a veth link to this one, so that the server's loopback ports are out of
/// its reach. Where no namespace can be made, programs run on this computer.
/// </summary>
internal sealed class LearnerNetwork : IAsyncDisposable
{
    private static readonly string? Ip = Commands.Find("ip");

    private readonly string? _name;

    private LearnerNetwork(string? name, IPAddress serverAddress, IPAddress address) =>
        (_name, ServerAddress, Address) = (name, serverAddress, address);

    /// <summary>No other computer: programs also reach the server's loopback ports.</summary>
    public static LearnerNetwork ThisComputer { get; } = new(null, IPAddress.Loopback, IPAddress.Loopback);

    /// <summary>The address of this computer as the programs see it.</summary>
    public IPAddress ServerAddress { get; }

    /// <summary>The other computer's own address.</summary>
    public IPAddress Address { get; }

    public bool IsSeparate => _name is not null;

    public static async Task<LearnerNetwork> CreateAsync()
    {
        // 198.18.0.0/15 is reserved for tests. The random part keeps two runs on one machine apart.
        var random = RandomNumberGenerator.GetBytes(2);
        var name = "kq" + Convert.ToHexStringLower(random);
        var server = new IPAddress([198, 18, random[0], (byte)((random[1] & 0xFC) + 1)]);
        var learner = new IPAddress([198, 18, random[0], (byte)((random[1] & 0xFC) + 2)]);
        if (!await TryIpAsync($"netns add {name}")) return ThisComputer;

        var network = new LearnerNetwork(name, server, learner);
        string[] steps =
        [
            $"link add {name} type veth peer name eth0 netns {name}",
            $"address add {server}/30 dev {name}",
            $"link set {name} up",
            $"-n {name} address add {learner}/30 dev eth0",
            $"-n {name} link set eth0 up",
            $"-n {name} link set lo up",
        ];
        foreach (var step in steps)
        {
            if (await TryIpAsync(step)) continue;
            await network.DisposeAsync();
            return ThisComputer;
        }

        return network;
    }

    /// <summary>A program on the learner's computer that is not started yet.</summary>
    public ProcessStartInfo Command(string folder, params string[] words)
    {
        string[] command = _name is null ? words : [Ip!, "netns", "exec", _name, .. words];
        var start = Commands.In(folder, command[0], command[1..]);
        start.Environment["no_proxy"] = ServerAddress.ToString();
        return start;
    }

    /// <summary>The link goes with the namespace.</summary>
    public async ValueTask DisposeAsync()
    {
        if (_name is not null) await TryIpAsync($"netns delete {_name}");
    }

    private static async Task<bool> TryIpAsync(string arguments)
    {
        if (Ip is null) return false;
        using var process = Process.Start(Commands.In(Path.GetTempPath(), Ip, arguments.Split(' ')))!;
        await process.WaitForExitAsync(CancellationToken.None);
        return process.ExitCode == 0;
    }
}
