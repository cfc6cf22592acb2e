using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;

namespace KafkaQuiz.TestKit;

/// <summary>A TCP proxy on loopback that delays, stalls and cuts what passes through it, as a learner's network does.</summary>
public sealed class SlowNetwork : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentDictionary<Socket, bool> _sockets = new();
    private readonly CancellationTokenSource _end = new();
    private readonly TimeSpan _delay;
    private readonly Task _accepting;
    private volatile TaskCompletionSource? _stall;
    private long _bytes;

    /// <param name="targetPort">On loopback.</param>
    /// <param name="delay">In each direction.</param>
    public SlowNetwork(int targetPort, TimeSpan delay = default)
    {
        TargetPort = targetPort;
        _delay = delay;
        _listener.Start();
        Port = ((IPEndPoint)_listener.LocalEndpoint).Port;
        _accepting = AcceptAsync();
    }

    public int Port { get; }

    /// <summary>Where new connections go.</summary>
    public int TargetPort { get; set; }

    /// <summary>May change each piece of data in place before it is passed on.</summary>
    public Action<byte[]>? Rewrite { get; init; }

    /// <summary>The TCP payload so far, in both directions.</summary>
    public long Bytes => Interlocked.Read(ref _bytes);

    /// <summary>Nothing arrives until <see cref="Resume"/>, and no connection ends.</summary>
    public void Stall() => _stall = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Resume() => _stall?.TrySetResult();

    /// <summary>Ends the current connections. New ones are accepted.</summary>
    public void Cut()
    {
        foreach (var socket in _sockets.Keys) socket.Dispose();
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _accepting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _listener.Dispose();
        Resume();
        Cut();
        _end.Dispose();
    }

    private async Task AcceptAsync()
    {
        while (true) _ = ServeAsync(await _listener.AcceptSocketAsync(_end.Token));
    }

    private async Task ServeAsync(Socket client)
    {
        var server = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        _sockets[client] = _sockets[server] = true;
        try
        {
            client.NoDelay = true;
            await server.ConnectAsync(IPAddress.Loopback, TargetPort);
            await Task.WhenAny(CopyAsync(client, server), CopyAsync(server, client));
        }
        catch (Exception exception) when (exception is SocketException or ObjectDisposedException)
        {
            // The server is down, and the client sees its connection end.
        }

        foreach (var socket in new[] { client, server })
        {
            _sockets.TryRemove(socket, out _);
            socket.Dispose();
        }
    }

    private async Task CopyAsync(Socket from, Socket to)
    {
        var underWay = Channel.CreateUnbounded<(long SentAt, byte[] Data)>();
        _ = ReadAsync().ContinueWith(_ => underWay.Writer.Complete(), TaskScheduler.Default);
        await foreach (var (sentAt, data) in underWay.Reader.ReadAllAsync())
        {
            var remaining = _delay - TimeProvider.System.GetElapsedTime(sentAt);
            if (remaining > TimeSpan.Zero) await Task.Delay(remaining);
            if (_stall is { } stall) await stall.Task;
            Rewrite?.Invoke(data);
            await to.SendAsync(data);
        }

        async Task ReadAsync()
        {
            var buffer = new byte[16 * 1024];
            while (await from.ReceiveAsync(buffer) is > 0 and var count)
            {
                Interlocked.Add(ref _bytes, count);
                underWay.Writer.TryWrite((TimeProvider.System.GetTimestamp(), buffer[..count]));
            }
        }
    }
}
