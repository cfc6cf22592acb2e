using KafkaQuiz.Basics;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Practice.Remote;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>A Kafka client that has authenticated at the gateway or the tunnel.</summary>
/// <param name="Access">Whose cluster it may use.</param>
/// <param name="Port">The port to which it connected.</param>
/// <param name="IsRelayed">Whether another node passed it on. It is not passed on again.</param>
internal sealed record RemoteClient(LabAccess Access, RemotePort Port, bool IsRelayed)
{
    /// <summary>Not a Kafka client, but a tunnel that watches which brokers are stopped.</summary>
    public bool IsWatcher => Port.Index == RemotePort.StatusIndex;
}

/// <summary>Connects remote clients to their practice cluster, on this node or on the one that runs it.</summary>
internal sealed class RemoteConnections(
    PracticeBenches benches, LabCredentials credentials, OpenFileReserve files, IDatabaseEngine engine, TimeProvider time,
    NodeRelay? relay = null)
{
    /// <summary>On one node, over all of a learner's labs. A client needs up to ten for three brokers.</summary>
    /// <remarks>Watchers are counted apart, and have the same limit.</remarks>
    public const int MaxPerLearner = 100;

    /// <summary>Less than the shortest idle time after which a bench is suspended.</summary>
    public static readonly TimeSpan RenewalInterval = TimeSpan.FromSeconds(45);

    /// <summary>Less than a run waits for a silent program, and less than the gateway waits for authentication.</summary>
    public static readonly TimeSpan MaxConnectDelay = TimeSpan.FromSeconds(8);

    /// <summary>The status names no address.</summary>
    private static readonly RemotePort StatusPort = new(new HostPort("", 0), RemotePort.StatusIndex);

    private readonly ConnectionCounts<(Guid Learner, bool IsWatcher)> _owners = new();
    private readonly ConnectionCounts<Guid> _sessions = new();

    /// <returns>Null if the password is wrong or has expired.</returns>
    public Task<LabAccess?> AuthenticateAsync(Guid session, string password, CancellationToken cancellationToken)
    {
        return WatchForOutageAsync(credentials.VerifyAsync(session, password, cancellationToken), VoidOwnRunAsync);

        // The session's id is no secret, so knowing it must not be enough to end a run.
        async Task VoidOwnRunAsync()
        {
            if (benches.IsAwake(session) && await credentials.IsGenuineAsync(session, password, cancellationToken))
                await VoidRunAsync(session);
        }
    }

    /// <summary>Whether this node serves an authenticated connection of the session.</summary>
    public bool IsConnected(Guid session) => _sessions.Contains(session);

    /// <summary>After a refusal that is not the learner's fault. Does nothing unless a programming lab runs on this node.</summary>
    public Task VoidRunAsync(Guid session) =>
        benches.FindAwake(session)?.Bench.ProgramRuns.NoteRefusedConnectionAsync() ?? Task.CompletedTask;

    /// <summary>Tells the nodes to which this one relays clients that it was stalled. Its heartbeat shows only long stalls.</summary>
    public async Task AnnounceStallAsync()
    {
        if (relay is null) return;
        try
        {
            foreach (var session in _sessions.ListKeys().Where(session => !benches.IsAwake(session))) await relay.ReportStallAsync(session);
        }
        catch (Exception exception) when (engine.FaultOf(exception) is not null)
        {
            // Without the database, this node misses its heartbeats too.
        }
    }

    /// <summary>Serves a connection until it ends.</summary>
    /// <param name="client">Who connects.</param>
    /// <param name="accept">Takes the connection that the broker has accepted. Returns the client's stream, or null to refuse it.</param>
    /// <param name="stopping">Ends the connection.</param>
    /// <returns><see cref="TunnelStatus.Open"/> if it was served, or else the reason for the refusal.</returns>
    public async Task<TunnelStatus> ServeAsync(RemoteClient client, Func<Stream, Task<Stream?>> accept, CancellationToken stopping)
    {
        var owner = (client.Access.Learner, client.IsWatcher);
        int held = _owners.Add(owner);
        _sessions.Add(client.Access.Session);
        try
        {
            if (held >= MaxPerLearner) return TunnelStatus.TooManyConnections;
            if (!files.HasRoom(held * OpenFileReserve.FilesPerRemoteConnection))
            {
                await ReportRefusalAsync(client, stopping);
                return TunnelStatus.TooManyConnections;
            }

            var (result, bench) = await WatchForOutageAsync(ConnectAsync(client, stopping), () => VoidRunAsync(client.Access.Session));
            await using var broker = result.Stream;
            if (broker is null) return result.Status;

            await using var stream = await accept(broker);
            if (stream is null) return TunnelStatus.BrokerDown;

            using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopping);
            var renewal = RenewAsync(client.Access, client.IsWatcher ? null : bench, ended);
            try
            {
                await StreamRelay.RunAsync(stream, broker, ended.Token);
            }
            finally
            {
                await ended.CancelAsync();
                await renewal;
            }

            return TunnelStatus.Open;
        }
        finally
        {
            _owners.Remove(owner);
            _sessions.Remove(client.Access.Session);
        }
    }

    /// <summary>
    /// Whether the cluster runs and the broker behind a port does not. The client has not authenticated, so this neither resumes the
    /// cluster, nor keeps it awake, nor moves it to this node.
    /// </summary>
    public async Task<bool> IsStoppedAsync(Guid session, int index, bool isRelayed, CancellationToken cancellationToken)
    {
        if (benches.FindAwake(session) is not { } bench)
            return !isRelayed && relay is not null && await relay.IsStoppedAsync(session, index, cancellationToken);

        await using var status = await bench.Bench.Machine.ConnectRemoteAsync(StatusPort, cancellationToken);
        var stopped = new byte[1];
        return await status!.ReadAsync(stopped, cancellationToken) > 0 && (stopped[0] & (1 << index)) != 0;
    }

    private async Task ReportRefusalAsync(RemoteClient client, CancellationToken cancellationToken)
    {
        // A program works without its tunnel's watcher.
        if (client.IsWatcher) return;
        var session = client.Access.Session;
        if (benches.IsAwake(session)) await VoidRunAsync(session);
        else if (relay is not null && !client.IsRelayed) await relay.ReportRefusalAsync(session, cancellationToken);
    }

    /// <summary>Labs cut connections on purpose, and a program cannot connect again while the database is down or hangs.</summary>
    private async Task<T> WatchForOutageAsync<T>(Task<T> connecting, Func<Task> onOutage)
    {
        try
        {
            Task waiting = connecting.WaitAsync(MaxConnectDelay, time);
            await waiting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!connecting.IsCompleted) await onOutage();
            return await connecting;
        }
        catch (Exception exception) when (engine.FaultOf(exception) is not null)
        {
            await onOutage();
            throw;
        }
    }

    /// <summary>Nothing waits or retries here, because Kafka clients reconnect by themselves.</summary>
    private async Task<(TunnelResult Result, PracticeBench? Bench)> ConnectAsync(RemoteClient client, CancellationToken cancellationToken)
    {
        var unavailable = new TunnelResult(TunnelStatus.ClusterUnavailable);
        if (relay is not null && await relay.TryRelayAsync(client, cancellationToken) is { } relayed) return (relayed, null);
        try
        {
            // Programs that were left running in three labs would otherwise suspend each other's benches for ever.
            var bench = await benches.FindAsync(client.Access.Session, makesRoom: false, cancellationToken);
            if (bench is null) return (unavailable, null);
            var stream = await bench.Bench.Machine.ConnectRemoteAsync(client.Port, cancellationToken);
            return (new TunnelResult(stream is null ? TunnelStatus.BrokerDown : TunnelStatus.Open, stream), bench);
        }
        catch (BenchElsewhereException)
        {
            return (unavailable, null);
        }
    }

    /// <summary>Keeps the bench awake, and ends the connection once its password has expired.</summary>
    /// <remarks>A relayed connection has no bench on this node, and a watcher keeps none awake.</remarks>
    private async Task RenewAsync(LabAccess access, PracticeBench? bench, CancellationTokenSource connection)
    {
        while (!connection.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(RenewalInterval, time, connection.Token);
                bench?.UsedAt = time.GetUtcNow();
                if (!await credentials.IsValidAsync(access, connection.Token)) await connection.CancelAsync();
            }
            catch (Exception exception) when (exception is OperationCanceledException || engine.FaultOf(exception) is not null)
            {
                // The connection has ended, or the database is down. The latter is no reason to interrupt the learner's program.
            }
        }
    }
}
