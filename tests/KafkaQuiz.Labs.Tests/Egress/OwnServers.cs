using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Labs.Tests.Egress;

/// <summary>
/// Stands where the guard would open a socket. It notes every address that the guard let through, and connects to the servers of the test alone: a guard that fails is
/// seen, and nothing else hears of it.
/// </summary>
internal sealed class OwnServers(params int[] ports)
{
    /// <summary>The address at which the guard finds the servers of the test; loopback, where they are, by default. Another one stands for it.</summary>
    public IPAddress Address { get; init; } = IPAddress.Loopback;

    /// <summary>Only a test that waits for a timeout gets the product's. On a busy machine, a TLS handshake can miss it.</summary>
    public bool MayTimeOut { get; init; }

    /// <summary>What the guard let through, in order.</summary>
    public ConcurrentQueue<IPEndPoint> Asked { get; } = new();

    /// <summary>A policy of the usual kind that connects through this.</summary>
    public EgressPolicy Policy(IEnumerable<int>? ownPorts = null, Func<string, CancellationToken, Task<IPAddress[]>>? resolve = null, IReadOnlyList<IPNetwork>? allowed = null) =>
        new(allowed, ownPorts, resolve: resolve ?? Nowhere, connect: ConnectAsync)
        {
            Timeouts = MayTimeOut ? EvidenceTimeouts.Default : new(Patience.Limit, Patience.Limit),
        };

    private static Task<IPAddress[]> Nowhere(string host, CancellationToken cancel) => Task.FromResult<IPAddress[]>(host == "localhost" ? [IPAddress.Loopback] : []);

    private async ValueTask<Stream> ConnectAsync(IPEndPoint endpoint, CancellationToken cancel)
    {
        Asked.Enqueue(endpoint);
        if (!endpoint.Address.Equals(Address) || !ports.Contains(endpoint.Port)) throw new SocketException((int)SocketError.ConnectionRefused);
        var client = new TcpClient { NoDelay = true };
        try
        {
            await client.ConnectAsync(IPAddress.Loopback, endpoint.Port, cancel);
            return client.GetStream();
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }
}
