using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>A node that is broker and controller at once, with loopback ports and a data folder of its own, as its settings file says it.</summary>
internal sealed class SingleNode
{
    private static readonly ConcurrentBag<Socket> Reservations = [];

    private readonly string _folder;
    private readonly string _settings;

    /// <param name="folder">Where its files are.</param>
    public SingleNode(string folder)
    {
        _folder = folder;
        Servers = ReserveAddress();
        Controller = ReserveAddress();
        Data = Path.Combine(folder, "data-" + Path.GetRandomFileName());
        _settings = $"""
            process.roles=broker,controller
            node.id=1
            listeners=PLAINTEXT://{Servers},CONTROLLER://{Controller}
            controller.listener.names=CONTROLLER
            controller.quorum.bootstrap.servers={Controller}
            log.dirs={Data}
            log.cleaner.dedupe.buffer.size=10485760

            """;
    }

    /// <summary>Where clients reach it while it runs.</summary>
    public string Servers { get; }

    /// <summary>Where other nodes reach its controller.</summary>
    public string Controller { get; }

    /// <summary>Its data folder, which formatting makes.</summary>
    public string Data { get; }

    /// <summary>The lines that make it the only voter of a static quorum, which is formatted without further options.</summary>
    public string[] OnlyVoter => ["controller.quorum.bootstrap.servers=", $"controller.quorum.voters=1@{Controller}"];

    public static List<SingleNode> Several(string folder, int count) => [.. Enumerable.Range(0, count).Select(_ => new SingleNode(folder))];

    /// <summary>
    /// A loopback address that stays reserved before a node starts and while it is stopped. The system gives nobody else the port of a
    /// socket that is bound, and as long as that socket does not listen, Kafka can bind the port too.
    /// </summary>
    public static string ReserveAddress()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        Reservations.Add(socket);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        return socket.LocalEndPoint!.ToString()!;
    }

    /// <summary>Writes its settings file; of two lines with the same key the last counts.</summary>
    /// <param name="file">Path below the folder.</param>
    /// <param name="more">Further lines.</param>
    public void Write(string file, params IEnumerable<string> more)
    {
        var path = Path.Combine(_folder, file);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllText(path, _settings + string.Join('\n', more));
    }

    /// <summary>The same for a node that is a broker only.</summary>
    public void WriteBroker(string file) => Write(file, "process.roles=broker", $"listeners=PLAINTEXT://{Servers}");
}
