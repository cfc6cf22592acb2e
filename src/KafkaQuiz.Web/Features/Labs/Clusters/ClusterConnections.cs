using System.Collections.Concurrent;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Clusters;

/// <summary>
/// This node's connections to learners' clusters: one a session, kept while looks follow each other, closed after a minute without. A cache
/// only: another node makes its own.
/// </summary>
internal sealed class ClusterConnections : IAsyncDisposable
{
    private static readonly TimeSpan Idle = TimeSpan.FromMinutes(1);

    private readonly EgressPolicy _policy;
    private readonly ClusterSecret _secret;
    private readonly PracticeBenches _benches;
    private readonly RelayHub _relays;
    private readonly TimeProvider _time;
    private readonly ConcurrentDictionary<Guid, Slot> _slots = new();
    private readonly ITimer _sweep;

    public ClusterConnections(EgressPolicy policy, ClusterSecret secret, PracticeBenches benches, RelayHub relays, TimeProvider time)
    {
        (_policy, _secret, _benches, _relays, _time) = (policy, secret, benches, relays, time);
        _sweep = time.CreateTimer(_ => _ = CloseIdleAsync(), null, Idle / 2, Idle / 2);
    }

    /// <summary>Where a session's cluster is and how it may be reached, or null where none is named or none runs. A practice cluster is woken where there is room.</summary>
    public async Task<(ClusterTarget Target, EgressPolicy Policy)?> ReachAsync(LabSession session, CancellationToken cancellationToken)
    {
        if (session.IsRelayed) return _relays.Find(session.LearnerId) is { } relay ? (relay.Target, relay.Link.Policy) : null;
        if (!session.IsPractice) return TargetOf(session) is { } named ? (named, _policy) : null;
        if (await _benches.FindAsync(session.Id, makesRoom: false, cancellationToken) is not { } bench || await bench.ServersAsync() is not { } servers) return null;
        var target = ClusterTarget.Of(servers) with { Program = bench.Bench.ProgramRuns.ReadAsync };
        return (target with { Where = bench.Bench.WhereAsync, Journal = bench.Bench.JournalAsync, Change = bench.Bench.ChangeAsync },
            bench.Policy);
    }

    /// <summary>A learner's own cluster has passed the connection check before its baseline was taken.</summary>
    public static ClusterTarget WithKnownBrokers(ClusterTarget target, ClusterEvidence? baseline)
    {
        var brokers = baseline?.Cluster.Value?.Brokers ?? [];
        return target with { KnownBrokers = [.. brokers.Select(broker => new HostPort(broker.Host, broker.Port))] };
    }

    /// <summary>Where a cluster of the learner's own is, or null where none is named.</summary>
    private ClusterTarget? TargetOf(LabSession session)
    {
        if (session.Servers is null || ClusterTarget.ParseBootstrap(session.Servers, out _) is not { } bootstrap) return null;
        var password = session.ProtectedPassword is { } stored ? _secret.Reveal(stored) : null;
        var sasl = ClusterForm.Mechanism(session.SaslMechanism) is { } mechanism && password is not null
            ? new SaslCredentials(mechanism, session.SaslUser ?? "", password)
            : null;
        return new ClusterTarget(bootstrap, session.Tls, session.CaCertificate, sasl);
    }

    /// <summary>Evidence of the session's cluster; a fault is in it, never an exception.</summary>
    public async Task<ClusterEvidence> CollectAsync(
        LabSession session, EvidenceNeeds needs, ClusterEvidence? baseline, LabMemory? memory, CancellationToken cancellationToken)
    {
        if (session.IsPractice && await FindIncidentAsync(session.Id, cancellationToken) is { } incident)
            return await incident.CollectAsync(_time.GetUtcNow());
        if (await TryReachAsync(session, cancellationToken) is not (var target, var policy))
        {
            var cause = await CauseOfAsync(session, cancellationToken);
            // Until the learner starts a server, there is nothing to see.
            var validFor = cause == NotGradableCause.NothingRuns ? TimeSpan.MaxValue : TimeSpan.Zero;
            return ClusterConnection.Unseen(new NotGradable(cause), "", _time.GetUtcNow()) with { ValidFor = validFor };
        }

        if (!session.IsPractice) target = WithKnownBrokers(target, baseline);
        var slot = await EnterAsync(session.Id, cancellationToken);
        try
        {
            if (slot.Connection is not null && (!target.IsSameAs(slot.Target) || policy.Relay != slot.Relay)) await slot.CloseAsync();
            slot.Connection ??= await ClusterConnection.OpenAsync(target, policy, _time, cancellationToken);
            slot.Target = target;
            slot.Relay = policy.Relay;
            var evidence = await slot.Connection.CollectAsync(needs, baseline, memory, cancellationToken);
            // After a stalled relay, the connection would go on treating healthy brokers as hung.
            if (evidence.Cluster.Fault?.Cause == NotGradableCause.NoRelay) await slot.CloseAsync();
            return evidence;
        }
        catch (NotGradableException fault)
        {
            return ClusterConnection.Unseen(fault.Fault, target.BootstrapServers, _time.GetUtcNow());
        }
        finally
        {
            slot.UsedAt = _time.GetUtcNow();
            slot.Gate.Release();
        }
    }

    private async Task<(ClusterTarget Target, EgressPolicy Policy)?> TryReachAsync(LabSession session, CancellationToken cancellationToken)
    {
        try
        {
            return await ReachAsync(session, cancellationToken);
        }
        catch (BenchElsewhereException)
        {
            // Another node took it over in this moment. It counts as asleep here: the learner's next request reaches it there.
            return null;
        }
    }

    private async Task<Bench.IncidentBench?> FindIncidentAsync(Guid session, CancellationToken cancellationToken)
    {
        try
        {
            return (await _benches.FindAsync(session, makesRoom: false, cancellationToken))?.Bench.Incident;
        }
        catch (BenchElsewhereException)
        {
            // The caller finds the same, and reports it.
            return null;
        }
    }

    private async Task<NotGradableCause> CauseOfAsync(LabSession session, CancellationToken cancellationToken) =>
        session.IsRelayed ? NotGradableCause.NoRelay
        : !session.IsPractice ? NotGradableCause.NoCluster
        : !_benches.IsAwake(session.Id) && await _benches.HasAsync(session.Id, cancellationToken) ? NotGradableCause.Asleep : NotGradableCause.NothingRuns;

    /// <summary>Keeps a session's connection as a look would. It knows the brokers that stand in for a bootstrap server.</summary>
    public void Keep(Guid session)
    {
        if (_slots.TryGetValue(session, out var slot)) slot.UsedAt = _time.GetUtcNow();
    }

    /// <summary>Closes a session's connection now.</summary>
    public async Task ForgetAsync(Guid session)
    {
        if (_slots.TryRemove(session, out var slot)) await slot.CloseWhenFreeAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _sweep.DisposeAsync();
        foreach (var session in _slots.Keys) await ForgetAsync(session);
    }

    /// <summary>Enters the session's slot; one that was swept away while it was waited for is entered anew.</summary>
    private async Task<Slot> EnterAsync(Guid session, CancellationToken cancellationToken)
    {
        while (true)
        {
            var slot = _slots.GetOrAdd(session, _ => new Slot());
            await slot.Gate.WaitAsync(cancellationToken);
            if (_slots.TryGetValue(session, out var current) && ReferenceEquals(current, slot)) return slot;
            slot.Gate.Release();
        }
    }

    private async Task CloseIdleAsync()
    {
        var limit = _time.GetUtcNow() - Idle;
        foreach (var (session, slot) in _slots)
        {
            if (slot.UsedAt < limit && slot.Gate.CurrentCount > 0) await ForgetAsync(session);
        }
    }

    private sealed class Slot
    {
        public SemaphoreSlim Gate { get; } = new(1, 1);

        public ClusterConnection? Connection { get; set; }

        public ClusterTarget? Target { get; set; }

        public RelayLink? Relay { get; set; }

        public DateTimeOffset UsedAt { get; set; } = DateTimeOffset.MaxValue;

        public async Task CloseAsync()
        {
            var connection = Connection;
            Connection = null;
            if (connection is not null) await connection.DisposeAsync();
        }

        public async Task CloseWhenFreeAsync()
        {
            await Gate.WaitAsync();
            try
            {
                await CloseAsync();
            }
            finally
            {
                Gate.Release();
            }
        }
    }
}
