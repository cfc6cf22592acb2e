using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text;
using System.Threading.Channels;
using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Egress;

namespace KafkaQuiz.Labs.Relay;

/// <summary>
/// The server's end of a relay: many Kafka connections over one stream that the learner's computer has opened. Names are resolved and
/// addresses are checked over there, so nothing that a relay says makes this server connect anywhere. Safe for concurrent use.
/// </summary>
public sealed class RelayLink
{
    private const string Disconnected = "disconnected";

    /// <summary>Proxies close a WebSocket that is silent for a minute.</summary>
    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan PingTimeout = TimeSpan.FromSeconds(20);

    private static readonly TimeSpan ExitTimeout = TimeSpan.FromSeconds(5);

    private readonly Stream _stream;
    private readonly RelayBudget _budget;
    private readonly ConcurrentDictionary<uint, RelayStream> _connections = new();
    private readonly ConcurrentDictionary<uint, TaskCompletionSource> _pings = new();
    private readonly Channel<RelayFrame> _outgoing = Channel.CreateUnbounded<RelayFrame>(new() { SingleReader = true });

    /// <summary>Holds one item for each queued data frame, so that a fast producer waits for a slow network.</summary>
    private readonly Channel<bool> _queuedData = Channel.CreateBounded<bool>(32);

    private readonly TaskCompletionSource _closed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private uint _lastNumber;

    /// <param name="stream">The connection to the relay. The caller disposes of it after <see cref="RunAsync"/>.</param>
    /// <param name="budget">What this relay may use.</param>
    /// <param name="timeouts">How long graders wait for the cluster.</param>
    public RelayLink(Stream stream, RelayBudget budget, EvidenceTimeouts timeouts)
    {
        _stream = stream;
        _budget = budget;
        Policy = new EgressPolicy(allowed: []) { Relay = this, Timeouts = timeouts };
    }

    /// <summary>Sends all connections of a grader through this relay.</summary>
    public EgressPolicy Policy { get; }

    /// <summary>The containers in which the relay has found the cluster, or null.</summary>
    public KafkaContainers? Containers { get; init; }

    /// <summary>Completes when the link has ended.</summary>
    public Task Closed => _closed.Task;

    /// <summary>Carries frames until the relay leaves, stops answering pings or sends something that is not a frame.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        Task[] loops = [ReceiveAsync(end.Token), SendAsync(end.Token), KeepAliveAsync(end.Token)];
        await Task.WhenAny(loops);

        // First, so that whoever sees a connection end can tell that the relay was the cause.
        _closed.TrySetResult();
        _outgoing.Writer.TryComplete();
        _queuedData.Writer.TryComplete();
        await end.CancelAsync();
        foreach (uint number in _connections.Keys) Close(number);
        try
        {
            await Task.WhenAll(loops);
        }
        catch (Exception exception)
            when (exception is IOException or WebSocketException or OperationCanceledException or InvalidDataException)
        {
            // These are all the ways in which a link ends.
        }
    }

    /// <summary>Asks the relay for a connection to a broker.</summary>
    /// <exception cref="NotGradableException">The relay is gone, or could not connect.</exception>
    public async Task<Stream> ConnectAsync(HostPort address, CancellationToken cancel)
    {
        uint number = Interlocked.Increment(ref _lastNumber);
        bool hasRoom = _budget.AddConnections(1);
        var connection = _connections[number] = new RelayStream(this, number, _budget);
        try
        {
            if (!hasRoom) throw new NotGradableException(new NotGradable(NotGradableCause.RelayBusy));
            bool isSent = _outgoing.Writer.TryWrite(
                new RelayFrame(RelayFrameKind.Open, number, Encoding.UTF8.GetBytes(address.ToString())));
            string? failure = isSent ? await connection.Opened.WaitAsync(cancel) : Disconnected;
            return failure is null ? connection : throw new NotGradableException(new NotGradable(CauseOf(failure), address.ToString()));
        }
        catch
        {
            await connection.DisposeAsync();
            throw;
        }
    }

    /// <returns>Whether the relay answered in time.</returns>
    public async Task<bool> PingAsync(TimeSpan timeout, CancellationToken cancel)
    {
        uint number = Interlocked.Increment(ref _lastNumber);
        var pong = _pings[number] = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _outgoing.Writer.TryWrite(new RelayFrame(RelayFrameKind.Ping, number));
        await ((Task)Task.WhenAny(pong.Task, Closed)).WaitAsync(timeout, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _pings.TryRemove(number, out _);
        cancel.ThrowIfCancellationRequested();
        return pong.Task.IsCompleted;
    }

    /// <summary>Makes the relay also forward to a cluster on <see cref="LabPorts"/>. It ignores all other addresses.</summary>
    public void AnnounceLab(string servers) =>
        _outgoing.Writer.TryWrite(new RelayFrame(RelayFrameKind.Lab, 0, Encoding.UTF8.GetBytes(servers)));

    /// <summary>Shows a line in the learner's terminal.</summary>
    public void Print(string line) => _outgoing.Writer.TryWrite(new RelayFrame(RelayFrameKind.Print, 0, Encoding.UTF8.GetBytes(line)));

    /// <summary>Makes the relay print a line and end. Nothing is sent to the cluster afterwards.</summary>
    public void Exit(string line)
    {
        _outgoing.Writer.TryWrite(new RelayFrame(RelayFrameKind.Exit, 0, Encoding.UTF8.GetBytes(line)));
        _outgoing.Writer.TryComplete();
    }

    internal async ValueTask SendDataAsync(uint number, byte[] data, CancellationToken cancel)
    {
        try
        {
            await _queuedData.Writer.WriteAsync(true, cancel);
            await _outgoing.Writer.WriteAsync(new RelayFrame(RelayFrameKind.Data, number, data), CancellationToken.None);
        }
        catch (ChannelClosedException exception)
        {
            throw new IOException("The relay is disconnected.", exception);
        }
    }

    internal void Close(uint number)
    {
        if (!_connections.TryRemove(number, out var connection)) return;
        connection.End(Disconnected);
        _outgoing.Writer.TryWrite(new RelayFrame(RelayFrameKind.Close, number));
    }

    private static NotGradableCause CauseOf(string failure) => failure switch
    {
        "refused" => NotGradableCause.Refused,
        "timeout" => NotGradableCause.TimedOut,
        "unknown-host" => NotGradableCause.UnknownHost,
        "not-kafka" => NotGradableCause.NotKafka,
        "tls" => NotGradableCause.Tls,
        "sasl" => NotGradableCause.Sasl,
        "not-allowed" => NotGradableCause.RelayRefused,
        Disconnected => NotGradableCause.NoRelay,
        _ => NotGradableCause.Unreachable,
    };

    private async Task ReceiveAsync(CancellationToken cancel)
    {
        while (true)
        {
            var frame = await RelayFrame.ReadAsync(_stream, cancel);
            var connection = _connections.GetValueOrDefault(frame.Number);
            switch (frame.Kind)
            {
                case RelayFrameKind.Opened:
                    connection?.CompleteOpening(failure: null);
                    break;
                case RelayFrameKind.Failed:
                    connection?.CompleteOpening(Encoding.UTF8.GetString(frame.Payload.Span));
                    break;
                case RelayFrameKind.Data:
                    if (connection is not null && !await connection.ReceiveAsync(frame.Payload, cancel)) Close(frame.Number);
                    break;
                case RelayFrameKind.Close:
                    Close(frame.Number);
                    break;
                case RelayFrameKind.Pong:
                    _pings.GetValueOrDefault(frame.Number)?.TrySetResult();
                    break;
                default:
                    throw new InvalidDataException($"A frame of kind {frame.Kind}.");
            }

            await PaceAsync(frame.Payload.Length, cancel);
        }
    }

    private async Task SendAsync(CancellationToken cancel)
    {
        using var message = new MemoryStream();
        while (await _outgoing.Reader.WaitToReadAsync(cancel))
        {
            // The requests of one wave share a message, which compresses better and wakes the relay once.
            message.SetLength(0);
            while (message.Length < RelayFrame.MaxPayload && _outgoing.Reader.TryRead(out var frame))
            {
                frame.WriteTo(message);
                if (frame.Kind == RelayFrameKind.Data) _queuedData.Reader.TryRead(out _);
            }

            await _stream.WriteAsync(message.GetBuffer().AsMemory(0, (int)message.Length), cancel);
            await PaceAsync((int)message.Length, cancel);
        }

        // The relay hangs up when it has read the Exit frame. Closing first could reset the connection before it has.
        await Task.Delay(ExitTimeout, cancel);
    }

    private async Task KeepAliveAsync(CancellationToken cancel)
    {
        do
        {
            await Task.Delay(PingInterval, cancel);
        }
        while (await PingAsync(PingTimeout, cancel));
    }

    private Task PaceAsync(int bytes, CancellationToken cancel)
    {
        // An empty frame takes the server's time too.
        const int FrameCost = 1024;
        var pause = _budget.Charge(FrameCost + bytes);
        return pause > TimeSpan.Zero ? Task.Delay(pause, cancel) : Task.CompletedTask;
    }
}
