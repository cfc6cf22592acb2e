using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Practice.Remote;
using KafkaQuiz.Practice.Security;
using KafkaQuiz.Protocol.Acls;

namespace KafkaQuiz.Practice.Apis;

/// <summary>What a handler knows beside the request.</summary>
/// <param name="Node">The node that was asked.</param>
/// <param name="Listener">The listener that the client came through: it is told addresses of listeners with this name.</param>
/// <param name="Header">Version, client id.</param>
/// <param name="Gone">Cancelled when the client's connection ends.</param>
internal sealed record RequestContext(Node Node, Listener Listener, RequestHeader Header, CancellationToken Gone)
{
    /// <summary>The cluster as the node knows it; the handler runs on its loop.</summary>
    public ClusterState Cluster => Node.Cluster;

    /// <summary>The broker that was asked; a controller that is none has only APIs that do not look at it.</summary>
    public Broker Broker => Cluster.Brokers[Node.Id];

    /// <summary>What the API's Prepare made of the request before the loop saw it.</summary>
    public object? Prepared { get; init; }

    /// <summary>The bytes of the request with its header; 0 for a request that came through no connection.</summary>
    public int Size { get; init; }

    /// <summary>Until when, in virtual time, the connection takes no further request, if the handler throttled the client.</summary>
    public DateTimeOffset MutedUntil { get; private set; }

    /// <summary>Who asks.</summary>
    public required Session Session { get; init; }

    public short Version => Header.Version;

    public void Throttle(int milliseconds) => MutedUntil = Cluster.Now.AddMilliseconds(milliseconds);

    /// <summary>Whether the client may do this to a resource; everybody may where there is no authorizer.</summary>
    public bool Allows(AclOperation operation, AclResourceType type, string name) => Node.Authorizer is not { } authorizer || authorizer.Allows(Cluster.Acls, Session, operation, type, name);

    /// <summary>As <see cref="Allows"/>, where the request fails without the permission. The refusal is remembered.</summary>
    public bool Permits(AclOperation operation, AclResourceType type, string name) =>
        Allows(operation, type, name) || Refuse(operation, type, name);

    /// <summary>Remembers that the request fails for want of this permission.</summary>
    /// <returns>False.</returns>
    public bool Refuse(AclOperation operation, AclResourceType type, string name)
    {
        Cluster.Machine.Refusals.NoteDenied(Session.Principal, operation, type, name);
        return false;
    }

    /// <summary>What the client may do to a resource, as a bit field (KIP-430).</summary>
    public int AllowedOperations(AclResourceType type, string name) => AclRule.ListOperations(type).Where(o => Allows(o, type, name)).Aggregate(0, (bits, o) => bits | (1 << (int)o));

    /// <summary>Where this client finds a broker; null when the broker has no listener of that name.</summary>
    public (string Host, int Port)? AddressOf(Broker broker) => broker.On(Listener.Name) is { } listener ? AddressOf(listener) : null;

    /// <summary>Where this client finds a broker; null when it is unknown or has no listener of that name.</summary>
    public (string Host, int Port)? AddressOf(int broker) => Cluster.Brokers.TryGetValue(broker, out var found) ? AddressOf(found) : null;

    /// <summary>Where this client finds a listener.</summary>
    public (string Host, int Port) AddressOf(Listener listener) =>
        Advertise(Cluster.Machine.AddressOf(listener), (listener.AdvertisedHost, listener.AdvertisedPort), listener.IsController);

    /// <summary>Where this client finds a controller's address that a config names.</summary>
    public (string Host, int Port) Resolve(string host, int port) =>
        Advertise(Cluster.Machine.Resolve(host, port), (host, port), isOfController: true);

    /// <summary>
    /// Every address in a response passes through here. A remote client gets the port of its gateway or tunnel. An address that leads to
    /// no broker stays as configured, so that a wrong `advertised.listeners` is not hidden.
    /// </summary>
    private (string Host, int Port) Advertise((string Host, int Port) local, (string Host, int Port) configured, bool isOfController) =>
        Session.Remote is { } remote ? RemoteRouting.Translate(Cluster.Machine, remote, local, isOfController) ?? configured : local;
}
