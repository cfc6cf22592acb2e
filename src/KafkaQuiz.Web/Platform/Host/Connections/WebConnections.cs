using Microsoft.AspNetCore.Connections;

namespace KafkaQuiz.Web.Platform.Host.Connections;

/// <summary>
/// Keeps web connections within the <see cref="OpenFileReserve"/>. When descriptors run short, it closes the connections that have been
/// without a request for longest; a browser opens another when it needs one. A request or a stream in progress is never ended.
/// </summary>
internal sealed class WebConnections(OpenFileReserve files, TimeProvider time)
{
    /// <summary>A connection that was used so recently is probably about to be used again, and goes only as a last resort.</summary>
    private static readonly TimeSpan MinIdleTime = TimeSpan.FromSeconds(1);

    /// <summary>Several go at once, so that a burst of new connections finds room.</summary>
    private const int ClosedAtOnce = 16;

    private readonly Lock _lock = new();

    /// <summary>Longest idle first.</summary>
    private readonly LinkedList<Usage> _idle = [];

    /// <param name="connection">One that was just accepted.</param>
    /// <param name="descriptor">That of its socket. The system gives out the lowest free one, so all below it are in use.</param>
    /// <returns>False if the caller must close it, because every other connection is at work.</returns>
    public bool Admit(ConnectionContext connection, long descriptor)
    {
        if (descriptor >= files.IdleWebLimit)
        {
            bool isFull = descriptor >= files.WebLimit;
            int closed = CloseIdle(descriptor - files.IdleWebLimit + ClosedAtOnce, MinIdleTime);
            if (isFull && closed == 0) closed = CloseIdle(ClosedAtOnce, TimeSpan.Zero);
            if (isFull) files.NoteRefusal();
            if (isFull && closed == 0) return false;
        }

        var usage = new Usage(connection);
        connection.Features.Set(usage);
        Change(usage, requests: 0);
        connection.ConnectionClosed.Register(() => Forget(usage));
        return true;
    }

    /// <summary>Middleware that marks a connection as at work while it has a request.</summary>
    public async Task TrackAsync(HttpContext http, RequestDelegate next)
    {
        var usage = http.Features.Get<Usage>();
        if (usage is not null) Change(usage, requests: 1);
        try
        {
            await next(http);
        }
        finally
        {
            if (usage is not null) Change(usage, requests: -1);
        }
    }

    private int CloseIdle(long count, TimeSpan idleTime)
    {
        List<Usage> closing = [];
        lock (_lock)
        {
            while (closing.Count < count && _idle.First?.Value is { } usage && time.GetElapsedTime(usage.IdleSince) >= idleTime)
            {
                closing.Add(usage);
                Forget(usage);
            }
        }

        foreach (var usage in closing) usage.Connection.Abort(new ConnectionAbortedException("The server is short of open files."));
        return closing.Count;
    }

    private void Change(Usage usage, int requests)
    {
        lock (_lock)
        {
            usage.Requests += requests;
            usage.Node.List?.Remove(usage.Node);
            if (usage.Requests > 0 || usage.IsClosed) return;
            usage.IdleSince = time.GetTimestamp();
            _idle.AddLast(usage.Node);
        }
    }

    private void Forget(Usage usage)
    {
        lock (_lock)
        {
            usage.IsClosed = true;
            usage.Node.List?.Remove(usage.Node);
        }
    }

    private sealed class Usage
    {
        public Usage(ConnectionContext connection) => (Connection, Node) = (connection, new(this));

        public ConnectionContext Connection { get; }

        public LinkedListNode<Usage> Node { get; }

        /// <summary>HTTP/2 has several at once.</summary>
        public int Requests { get; set; }

        public long IdleSince { get; set; }

        public bool IsClosed { get; set; }
    }
}
