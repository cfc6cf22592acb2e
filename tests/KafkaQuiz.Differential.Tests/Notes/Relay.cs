using System.Net;
using System.Net.Sockets;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>A loopback address that forwards to a broker's listener and counts what the broker sends, until it is cut.</summary>
internal sealed class Relay : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _cut = new();
    private readonly Task _serving;
    private long _sent;

    public Relay(string target)
    {
        _listener.Start();
        _serving = ServeAsync(IPEndPoint.Parse(target));
    }

    public string Address => _listener.LocalEndpoint.ToString()!;

    public long BytesSent => Interlocked.Read(ref _sent);

    /// <summary>Closes all connections and serves no new ones. The port stays taken.</summary>
    public async Task CutAsync()
    {
        await _cut.CancelAsync();
        await _serving;
    }

    public async ValueTask DisposeAsync()
    {
        await CutAsync();
        _listener.Dispose();
        _cut.Dispose();
    }

    private async Task ServeAsync(IPEndPoint target)
    {
        var connections = new List<Task>();
        try
        {
            while (true)
                connections.Add(ForwardAsync(await _listener.AcceptTcpClientAsync(_cut.Token), target));
        }
        catch (OperationCanceledException)
        {
            await Task.WhenAll(connections);
        }
    }

    private async Task ForwardAsync(TcpClient accepted, IPEndPoint target)
    {
        using var client = accepted;
        using var broker = new TcpClient();
        try
        {
            await broker.ConnectAsync(target, _cut.Token);
            await Task.WhenAny(client.GetStream().CopyToAsync(broker.GetStream(), _cut.Token), CountAsync(broker, client));
        }
        catch (Exception ended) when (ended is SocketException or OperationCanceledException)
        {
            // The client sees a closed connection and tries again.
        }
    }

    private async Task CountAsync(TcpClient from, TcpClient to)
    {
        byte[] buffer = new byte[65_536];
        while (await from.GetStream().ReadAsync(buffer, _cut.Token) is > 0 and int read)
        {
            Interlocked.Add(ref _sent, read);
            await to.GetStream().WriteAsync(buffer.AsMemory(0, read), _cut.Token);
        }
    }
}
