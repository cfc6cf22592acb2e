using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;

namespace KafkaQuiz.Practice.Remote;

/// <summary>Listens on the consecutive ports of a gateway or tunnel. Disposing it ends all connections and waits for them.</summary>
internal sealed class PortRange : IAsyncDisposable
{
    private const int Backlog = 512;
    private const int MaxAttemptsForFreePorts = 100;

    /// <summary>Below the ports that systems assign. Among those, a port that a stopped broker has reserved would look free.</summary>
    private const int FreePortsFrom = 10_000;
    private const int FreePortsTo = 19_000;

    private static readonly TimeSpan ReopenInterval = TimeSpan.FromSeconds(1);

    private readonly Lock _gate = new();
    private readonly List<IPEndPoint> _endpoints;
    private readonly Dictionary<IPEndPoint, Socket> _listeners;
    private readonly List<Task> _accepting = [];
    private readonly ConcurrentDictionary<Task, bool> _connections = new();
    private readonly CancellationTokenSource _stopping = new();
    private readonly Timer _reopening;
    private Handler? _handler;
    private int _closed;

    private PortRange(List<Socket> listeners)
    {
        _endpoints = listeners.ConvertAll(listener => (IPEndPoint)listener.LocalEndPoint!);
        _listeners = _endpoints.Zip(listeners).ToDictionary();
        _reopening = new Timer(_ => Update());
        FirstPort = _endpoints[0].Port;
    }

    /// <summary>Serves a connection and disposes its socket. <c>index</c> is that of <see cref="RemotePort"/>.</summary>
    public delegate Task Handler(Socket socket, int index, CancellationToken stopping);

    public int FirstPort { get; }

    /// <param name="addresses">The first is required. The others are skipped if this computer does not have them.</param>
    /// <param name="firstPort">0 chooses free ports.</param>
    /// <exception cref="PortRangeException">A port is taken or not permitted.</exception>
    public static PortRange Listen(IReadOnlyList<IPAddress> addresses, int firstPort)
    {
        for (var attempt = 1; ; attempt++)
        {
            var first = firstPort == 0 ? RandomFirstPort() : firstPort;
            try
            {
                return new PortRange(ListenOnAll(addresses, first));
            }
            catch (PortRangeException) when (firstPort == 0 && attempt < MaxAttemptsForFreePorts)
            {
                // One of them is in use.
            }
        }
    }

    public void Start(Handler handler)
    {
        lock (_gate)
        {
            _handler = handler;
            _accepting.AddRange(_listeners.Select(pair => AcceptAsync(pair.Value, pair.Key.Port - FirstPort)));
        }
    }

    /// <summary>Stops listening on the ports whose bits are set, and listens on all others. Open connections are not affected.</summary>
    public void CloseOnly(int indexBits)
    {
        lock (_gate)
            _closed = indexBits;
        Update();
    }

    public async ValueTask DisposeAsync()
    {
        await _stopping.CancelAsync();
        Task accepting;
        lock (_gate)
            accepting = Task.WhenAll(_accepting);
        await accepting;
        await _reopening.DisposeAsync();
        foreach (var listener in _listeners.Values)
            listener.Dispose();
        await Task.WhenAll(_connections.Keys);
    }

    /// <summary>Such ranges overlap wholly or not at all, so the first port, which stays open, reserves those that close.</summary>
    private static int RandomFirstPort() =>
        FreePortsFrom + (RandomNumberGenerator.GetInt32((FreePortsTo - FreePortsFrom) / RemotePort.Count) * RemotePort.Count);

    private static List<Socket> ListenOnAll(IReadOnlyList<IPAddress> addresses, int firstPort)
    {
        List<Socket> listeners = [];
        try
        {
            foreach (var address in addresses.Take(1).Concat(addresses.Skip(1).Where(IsAvailable)))
            {
                foreach (var port in Enumerable.Range(firstPort, RemotePort.Count))
                    listeners.Add(ListenOn(address, port));
            }

            return listeners;
        }
        catch
        {
            listeners.ForEach(listener => listener.Dispose());
            throw;
        }
    }

    private static bool IsAvailable(IPAddress address)
    {
        try
        {
            ListenOn(address, 0).Dispose();
            return true;
        }
        catch (PortRangeException)
        {
            return false;
        }
    }

    private static Socket ListenOn(IPAddress address, int port)
    {
        var endpoint = new IPEndPoint(address, port);
        Socket? socket = null;
        try
        {
            socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
            if (address.Equals(IPAddress.IPv6Any))
                socket.DualMode = true;
            socket.Bind(endpoint);
            socket.Listen(Backlog);
            return socket;
        }
        catch (SocketException exception)
        {
            socket?.Dispose();
            throw new PortRangeException(endpoint, exception);
        }
    }

    private void Update()
    {
        lock (_gate)
        {
            if (_stopping.IsCancellationRequested)
                return;
            _accepting.RemoveAll(accepting => accepting.IsCompleted);
            foreach (var endpoint in _endpoints)
            {
                var isClosed = (_closed & (1 << (endpoint.Port - FirstPort))) != 0;
                if (isClosed && _listeners.Remove(endpoint, out var listener))
                    listener.Dispose();
                else if (!isClosed && !_listeners.ContainsKey(endpoint))
                    Reopen(endpoint);
            }
        }
    }

    private void Reopen(IPEndPoint endpoint)
    {
        try
        {
            var listener = _listeners[endpoint] = ListenOn(endpoint.Address, endpoint.Port);
            _accepting.Add(AcceptAsync(listener, endpoint.Port - FirstPort));
        }
        catch (PortRangeException)
        {
            // Another program took the port while it was closed.
            _reopening.Change(ReopenInterval, Timeout.InfiniteTimeSpan);
        }
    }

    private async Task AcceptAsync(Socket listener, int index)
    {
        while (!_stopping.IsCancellationRequested)
        {
            try
            {
                var socket = await listener.AcceptAsync(_stopping.Token);
                var connection = Task.Run(() => _handler!(socket, index, _stopping.Token));
                _connections[connection] = true;
                _ = connection.ContinueWith(ended => _connections.TryRemove(ended, out _), TaskScheduler.Default);
            }
            catch (Exception exception) when (exception is OperationCanceledException or ObjectDisposedException)
            {
                return;
            }
            catch (SocketException)
            {
                // The client left while it waited, or the process has no file descriptors for now.
                await Task.Delay(TimeSpan.FromMilliseconds(10));
            }
        }
    }
}
