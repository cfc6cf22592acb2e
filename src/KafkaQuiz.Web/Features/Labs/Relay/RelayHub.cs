using System.Collections.Concurrent;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Platform.Host.Nodes;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>The relays that are connected to this node, one for each learner, and the way to those of other nodes.</summary>
internal sealed class RelayHub(IDatabaseReader reader, Scoped<LabSessions> sessions, WebNodes? nodes = null)
{
    private readonly ConcurrentDictionary<Guid, RelayConnection> _connections = new();

    public RelayBudget Budget { get; } = RelayBudget.ForNode();

    /// <summary>A relay keeps a watch running, so a node takes no more of them than it can watch.</summary>
    public int MaxRelays { get; set; } = Watching.LabWatches.MostWatches;

    /// <summary>This node's id; null on a server that runs alone.</summary>
    public Guid? NodeId => nodes?.Id;

    public bool HasRoomFor(Guid learner) => _connections.Count < MaxRelays || _connections.ContainsKey(learner);

    /// <returns>Null unless the learner's relay is connected to this node.</returns>
    public RelayConnection? Find(Guid learner) =>
        _connections.GetValueOrDefault(learner) is { Link.Closed.IsCompleted: false } connection ? connection : null;

    /// <returns>The way to a session's cluster; null unless the learner's relay is connected to this node.</returns>
    public async Task<ClusterRoute?> FindRouteAsync(Guid learner, Guid session, CancellationToken cancellationToken)
    {
        if (Find(learner) is not { } relay) return null;
        if (relay.FindTarget(session) is { } target) return new ClusterRoute(target, relay.Link.Policy);

        var run = await sessions.RunAsync(async own => await own.OpenAsync(session, cancellationToken));
        return run is null ? null : new ClusterRoute(relay.Follow(run), relay.Link.Policy);
    }

    /// <returns>The connection that it replaces, or null.</returns>
    public RelayConnection? Add(Guid learner, RelayConnection connection)
    {
        lock (_connections)
        {
            var previous = _connections.GetValueOrDefault(learner);
            _connections[learner] = connection;
            return previous;
        }
    }

    public void Remove(Guid learner, RelayConnection connection) => _connections.TryRemove(KeyValuePair.Create(learner, connection));

    /// <returns>The other live node that a session's relay is connected to, or null.</returns>
    public async ValueTask<WebNode?> FindOtherNodeAsync(Guid session, CancellationToken cancellationToken)
    {
        if (nodes is null) return null;
        var holder = await reader.ReadLatestAsync(state => RelayReads.FindNodeAsync(state, session), cancellationToken);
        return holder is { } id && id != nodes.Id ? await nodes.FindAsync(id, cancellationToken) : null;
    }

    public async ValueTask<RelayStatus> GetStatusAsync(LabRun run, CancellationToken cancellationToken)
    {
        bool isReady = run.Baseline is not null;
        if (Find(run.Session.LearnerId) is not { } connection)
            return new RelayStatus(IsConnected: await FindOtherNodeAsync(run.Session.Id, cancellationToken) is not null, isReady);
        return new RelayStatus(IsConnected: true, isReady)
        {
            Servers = connection.Follow(run).BootstrapServers,
            Problem = isReady ? null : connection.Problems.GetValueOrDefault(run.Session.Id),
        };
    }
}
