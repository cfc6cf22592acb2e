// 실습 서버에 접속해 새 실행을 준비하고 채점 결과를 출력합니다. 고칠 필요가 없습니다.
// Connects to the lab's server, prepares a new run and prints its verdict. You need not change it.
using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;

sealed class Tunnel(Dictionary<string, string> settings)
{
    private const int Ports = 6; // One for bootstrapping, and one for each broker.
    private const int SilenceMs = 30_000; // The server sends a line every few seconds.
    private const int NoVerdict = 2;

    private readonly ClientWebSocket _control = new();
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _isExiting;

    /// <summary>Returns bootstrap.servers once the run is ready. The process exits when the verdict has been printed.</summary>
    public string StartRun()
    {
        var verdict = Task.Run(FollowAsync);
        Task.WaitAny(_ready.Task, verdict);
        if (verdict.IsCompleted) Environment.Exit(verdict.Result);

        AppDomain.CurrentDomain.ProcessExit += (_, _) => Environment.ExitCode = WaitForVerdict(verdict);
        AppDomain.CurrentDomain.UnhandledException += (_, crash) =>
        {
            Console.Error.WriteLine(crash.ExceptionObject);
            Environment.Exit(WaitForVerdict(verdict));
        };
        verdict.ContinueWith(code =>
        {
            if (!_isExiting) Environment.Exit(code.Result);
        });

        var listeners = Listen(attemptsLeft: 50);
        string bootstrap = $"{listeners[0].LocalEndpoint}";
        for (int index = 0; index < Ports; index++)
            _ = AcceptAsync(listeners[index], $"?bootstrap={bootstrap}&index={index}");
        return bootstrap;
    }

    private int WaitForVerdict(Task<int> verdict)
    {
        _isExiting = true;
        if (!verdict.IsCompleted) _ = _control.SendAsync("exited\n"u8.ToArray(), WebSocketMessageType.Binary, true, default);
        return verdict.Result;
    }

    /// <returns>The exit code.</returns>
    private async Task<int> FollowAsync()
    {
        try
        {
            await OpenAsync(_control, "/run");
        }
        catch (ConnectException error)
        {
            string message = settings.GetValueOrDefault($"error.{error.Reason}", settings["error.unreachable"]);
            Console.Error.WriteLine(error.Message.Length == 0 ? message : $"{message} ({error.Message})");
            return NoVerdict;
        }

        while (await ReadLineAsync() is { } line)
        {
            string[] parts = line.Split(' ', 2);
            if (parts[0] == "print") Console.WriteLine(parts[1]);
            if (parts[0] == "start") _ready.SetResult();
            if (parts[0] == "exit") return int.Parse(parts[1]);
        }
        Console.Error.WriteLine(settings["error.lost"]);
        return NoVerdict;
    }

    /// <returns>Null if the connection is lost.</returns>
    private async Task<string> ReadLineAsync()
    {
        using var timeout = new CancellationTokenSource(SilenceMs);
        var line = new List<byte>();
        var next = new byte[1];
        try
        {
            while (await _control.ReceiveAsync(next, timeout.Token) is { MessageType: not WebSocketMessageType.Close } received)
            {
                if (next[0] == '\n') return Encoding.UTF8.GetString(line.ToArray());
                if (received.Count > 0) line.Add(next[0]);
            }
            return null;
        }
        catch (Exception error) when (IsDisconnect(error))
        {
            return null;
        }
    }

    private Task OpenAsync(ClientWebSocket socket, string suffix)
    {
        socket.Options.SetRequestHeader("Authorization", "KafkaQuiz-Lab " + settings["password"]);
        socket.Options.SetRequestHeader("Accept-Language", settings["language"]);
        return Network.ConnectAsync(socket, new Uri(settings["url"] + suffix));
    }

    private async Task AcceptAsync(TcpListener listener, string query)
    {
        while (true)
            _ = ServeAsync(await listener.AcceptTcpClientAsync(), query);
    }

    private async Task ServeAsync(TcpClient client, string query)
    {
        using var broker = new ClientWebSocket();
        using var stream = client.GetStream();
        try
        {
            client.NoDelay = true;
            await OpenAsync(broker, query);
            _ = SendAllAsync(stream, broker);
            var buffer = new byte[16_384];
            while (await broker.ReceiveAsync(buffer, CancellationToken.None) is { MessageType: not WebSocketMessageType.Close } received)
                await stream.WriteAsync(buffer.AsMemory(0, received.Count));
        }
        catch (Exception error) when (IsDisconnect(error))
        {
            // The lab cuts connections and stops brokers on purpose. Kafka clients reconnect by themselves.
        }
    }

    private static async Task SendAllAsync(NetworkStream stream, ClientWebSocket broker)
    {
        try
        {
            var buffer = new byte[16_384];
            while (await stream.ReadAsync(buffer) is > 0 and var length)
                await broker.SendAsync(buffer.AsMemory(0, length), WebSocketMessageType.Binary, true, default);
        }
        finally
        {
            await broker.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, default);
        }
    }

    /// <summary>Finds consecutive free ports.</summary>
    private static List<TcpListener> Listen(int attemptsLeft)
    {
        int first = Random.Shared.Next(20_000, 30_000);
        var listeners = Enumerable.Range(first, Ports).Select(port => new TcpListener(IPAddress.Loopback, port)).ToList();
        try
        {
            listeners.ForEach(listener => listener.Start());
            return listeners;
        }
        catch (SocketException) when (attemptsLeft > 0)
        {
            listeners.ForEach(listener => listener.Stop());
            return Listen(attemptsLeft - 1);
        }
    }

    private static bool IsDisconnect(Exception error) => error is WebSocketException or IOException or OperationCanceledException;
}
