using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using KafkaQuiz.Differential.Tests.Banks;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>
/// Nodes whose ports stay reserved before they start and while they are stopped. The system gives nobody else the port of a socket that is
/// bound, and as long as that socket does not listen, Kafka can bind the port too.
/// </summary>
internal static class SingleNodes
{
    private static readonly ConcurrentBag<Socket> Reservations = [];

    public static SingleNode Create(string folder)
    {
        while (true)
        {
            var node = new SingleNode(folder);
            if (TryReserve(node.Servers) && TryReserve(node.Controller))
                return node;
        }
    }

    public static List<SingleNode> Create(string folder, int count) => [.. Enumerable.Range(0, count).Select(_ => Create(folder))];

    private static bool TryReserve(string address)
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        Reservations.Add(socket);
        try
        {
            socket.Bind(IPEndPoint.Parse(address));
            return true;
        }
        catch (SocketException taken) when (taken.SocketErrorCode == SocketError.AddressAlreadyInUse)
        {
            return false;
        }
    }
}
