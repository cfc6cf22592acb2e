using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace KafkaQuiz.TestKit;

/// <summary>What passed a <see cref="PostgreSqlTap"/>.</summary>
/// <param name="RoundTrips">Sync and Query messages: the server answers each on its own.</param>
/// <param name="Resets">Statements that reset a session.</param>
/// <param name="Conflicts">Serialization failures and deadlocks.</param>
/// <param name="Parses">Statements that were sent as text, not as a prepared one's name.</param>
/// <param name="CancelRequests">Connections that were opened to cancel a statement.</param>
public sealed record DatabaseTraffic(int RoundTrips, int Resets, int Conflicts, int Parses, int CancelRequests);

/// <summary>
/// Stands between clients and a test's PostgreSQL server. It counts their messages, and can hold all of them back as a frozen server does
/// (https://www.postgresql.org/docs/current/protocol-message-formats.html).
/// </summary>
public sealed class PostgreSqlTap : IAsyncDisposable
{
    private const int CancelRequestCode = 80877102;

    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource _ended = new();
    private readonly int _serverPort;
    private readonly Task _accepting;
    private volatile TaskCompletionSource? _thawed;
    private int _roundTrips;
    private int _statements;
    private int _resets;
    private int _conflicts;
    private int _parses;
    private int _cancelRequests;

    public PostgreSqlTap(PostgreSqlServer server)
    {
        _serverPort = server.Port;
        _listener.Start();
        _accepting = AcceptAsync();
    }

    /// <summary>What <see cref="PostgreSqlServer.CreateDatabaseAsync"/> gave, by way of the tap.</summary>
    public string AddressOf(string database) => $"{database};Port={((IPEndPoint)_listener.LocalEndpoint).Port};SSL Mode=Disable";

    /// <summary>What has passed since the last call.</summary>
    public DatabaseTraffic TakeCounts() => new(
        Interlocked.Exchange(ref _roundTrips, 0),
        Interlocked.Exchange(ref _resets, 0),
        Interlocked.Exchange(ref _conflicts, 0),
        Interlocked.Exchange(ref _parses, 0),
        Interlocked.Exchange(ref _cancelRequests, 0));

    /// <summary>How many statements were run since the last call, those that begin and end transactions included.</summary>
    public int TakeStatements() => Interlocked.Exchange(ref _statements, 0);

    /// <summary>From now on connections are accepted and stay open, but nothing passes.</summary>
    public void Freeze() => _thawed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Thaw() => _thawed?.TrySetResult();

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync();
        _listener.Dispose();
        await _accepting;
        _ended.Dispose();
    }

    private async Task AcceptAsync()
    {
        var ended = _ended.Token;
        try
        {
            while (true) _ = CarryAsync(await _listener.AcceptTcpClientAsync(ended), ended);
        }
        catch (Exception error) when (error is OperationCanceledException or ObjectDisposedException or SocketException)
        {
            // The test is over.
        }
    }

    private async Task CarryAsync(TcpClient accepted, CancellationToken ended)
    {
        using var client = accepted;
        using var server = new TcpClient { NoDelay = true };
        client.NoDelay = true;
        try
        {
            await server.ConnectAsync(IPAddress.Loopback, _serverPort, ended);
            var requests = CopyAsync(client.GetStream(), server.GetStream(), isFromClient: true, ended);
            var answers = CopyAsync(server.GetStream(), client.GetStream(), isFromClient: false, ended);
            await await Task.WhenAny(requests, answers);
        }
        catch (Exception error) when (error is IOException or SocketException or OperationCanceledException or ObjectDisposedException)
        {
            // One side went away.
        }
    }

    private async Task CopyAsync(Stream from, Stream to, bool isFromClient, CancellationToken ended)
    {
        var buffer = new byte[64 * 1024];
        byte[] unread = [];
        // A client's first message has no type.
        int typeLength = isFromClient ? 0 : 1;
        int count;
        while ((count = await from.ReadAsync(buffer, ended)) > 0)
        {
            unread = [.. unread, .. buffer.AsSpan(0, count)];
            int at = 0;
            while (unread.Length - at >= typeLength + 4)
            {
                int end = at + typeLength + BinaryPrimitives.ReadInt32BigEndian(unread.AsSpan(at + typeLength));
                if (end > unread.Length) break;
                Count(isFromClient, typeLength == 0 ? '\0' : (char)unread[at], unread.AsSpan((at + typeLength + 4)..end));
                at = end;
                typeLength = 1;
            }

            unread = unread[at..];
            if (_thawed is { } thawed) await thawed.Task.WaitAsync(ended);
            await to.WriteAsync(buffer.AsMemory(0, count), ended);
        }
    }

    private void Count(bool isFromClient, char type, ReadOnlySpan<byte> body)
    {
        if (!isFromClient)
        {
            bool isConflict = type == 'E' && (body.IndexOf("\0C40001\0"u8) >= 0 || body.IndexOf("\0C40P01\0"u8) >= 0);
            if (isConflict) Interlocked.Increment(ref _conflicts);
            return;
        }

        if (type is 'S' or 'Q') Interlocked.Increment(ref _roundTrips);
        if (type is 'E' or 'Q') Interlocked.Increment(ref _statements);
        if (type == 'P') Interlocked.Increment(ref _parses);
        if (type == 'Q' && (body.IndexOf("DISCARD"u8) >= 0 || body.IndexOf("RESET"u8) >= 0)) Interlocked.Increment(ref _resets);
        if (type == '\0' && BinaryPrimitives.ReadInt32BigEndian(body) == CancelRequestCode) Interlocked.Increment(ref _cancelRequests);
    }
}
