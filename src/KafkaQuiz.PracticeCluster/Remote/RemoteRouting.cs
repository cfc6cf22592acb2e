using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Practice.Network;
using KafkaQuiz.Practice.Nodes;

namespace KafkaQuiz.Practice.Remote;

/// <summary>Maps the ports of a gateway or tunnel to a machine's brokers, and the brokers' addresses back to those ports.</summary>
internal static class RemoteRouting
{
    /// <inheritdoc cref="PracticeMachine.ConnectRemoteAsync"/>
    public static async Task<Stream?> ConnectAsync(Machine machine, RemotePort port, CancellationToken cancel)
    {
        if (port.Index == RemotePort.StatusIndex)
            return new PortStatusStream(machine);

        var target = await machine.Loop.RunAsync(() => ValueTask.FromResult(FindSocket(machine, port.Index)));
        if (target is null)
            return null;

        // The broker gets a real socket, so it treats the client exactly like a local one. Dialling its port instead would not be safe:
        // if the machine ended at that moment, the port could already belong to another learner.
        var (client, server) = await CreateSocketPairAsync(cancel);
        var stream = new NetworkStream(client, ownsSocket: true);
        if (target.TryServeRemote(server, port))
            return stream;
        await stream.DisposeAsync();
        return null;
    }

    /// <summary>The address at which a remote client finds what a local one finds at <paramref name="local"/>. Only on the loop.</summary>
    /// <returns>Null if that is not a broker of this machine, or if a broker's address leads to a controller listener.</returns>
    public static (string Host, int Port)? Translate(Machine machine, RemotePort port, (string Host, int Port) local, bool isOfController)
    {
        if (!machine.IsHere(local.Host))
            return null;
        var owner = machine.Nodes.Find(node => node.Sockets.Exists(
            socket => socket.Listener.RealPort == local.Port && (isOfController || !socket.Listener.IsController)));
        var position = owner is null ? -1 : BrokerIds(machine).IndexOf(owner.Id);
        return position < 0 ? null : (port.Bootstrap.Host, port.Bootstrap.Port + 1 + position);
    }

    /// <summary>The byte that <see cref="RemotePort.StatusIndex"/> describes. Only on the loop.</summary>
    public static byte StoppedPorts(Machine machine) =>
        (byte)Enumerable.Range(1, BrokerIds(machine).Count).Where(index => FindSocket(machine, index) is null).Sum(index => 1 << index);

    /// <summary>Stopped brokers are included, so that the others keep their ports.</summary>
    private static List<int> BrokerIds(Machine machine) =>
        [.. machine.Nodes.Where(node => node.Config.IsBroker).Select(node => node.Id).Distinct().Order().Take(RemotePort.MaxBrokers)];

    private static ListeningSocket? FindSocket(Machine machine, int index)
    {
        // A node's sockets close a moment after its process has ended.
        var listening = machine.Nodes.Where(node => node.IsThere && ClientSocket(node) is { IsOpen: true });
        if (index > 0)
        {
            var ids = BrokerIds(machine);
            var broker = index <= ids.Count ? listening.LastOrDefault(node => node.Id == ids[index - 1]) : null;
            return broker is null ? null : ClientSocket(broker);
        }

        // A local client tries its bootstrap servers in turn. A remote one has a single address, which must lead to a healthy broker.
        var healthiest = listening
            .OrderBy(node => node.IsSilentOn(ClientSocket(node)!.Listener))
            .ThenBy(node => node.Island is not null)
            .ThenBy(node => node.Id)
            .FirstOrDefault();
        return healthiest is null ? null : ClientSocket(healthiest);
    }

    /// <summary>A listener without SASL is preferred, because a client of the gateway cannot authenticate a second time.</summary>
    private static ListeningSocket? ClientSocket(Node node) =>
        node.Sockets.Where(socket => !socket.Listener.IsController).OrderBy(socket => socket.Listener.Sasl is not null).FirstOrDefault();

    private static async Task<(Socket Client, Socket Server)> CreateSocketPairAsync(CancellationToken cancel)
    {
        using var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen();
        var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await client.ConnectAsync(listener.LocalEndPoint!, cancel);
            while (true)
            {
                var server = await listener.AcceptAsync(cancel);
                if (client.LocalEndPoint!.Equals(server.RemoteEndPoint))
                    return (client, server);
                // Another program on this computer connected first.
                server.Dispose();
            }
        }
        catch
        {
            client.Dispose();
            throw;
        }
    }
}
