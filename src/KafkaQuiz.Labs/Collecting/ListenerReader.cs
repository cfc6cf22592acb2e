using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>Advertised listeners of every broker with a connection through each, and the servers that the learner named, each asked by itself.</summary>
internal static class ListenerReader
{
    public static async Task<Reading<ListenersSeen>?> ListenersAsync(Collection look)
    {
        if (!look.Needs.Listeners) return null;
        var source = look.Source(ApiKey.DescribeConfigs);
        var listeners = await Task.WhenAll(look.Brokers.Select(async broker =>
        {
            var configs = await ConfigReader.OfBrokerAsync(look, broker.Key, broker.Value, ClientListeners.Keys);
            if (configs.Value is { } seen)
            {
                var tried = await Task.WhenAll(ClientListeners.Of(seen, broker.Value.Host).Select(listener => TryAsync(look, broker.Key, listener.Name, listener.Protocol, listener.Address)));
                // Whoever comes to another listener of the broker is told that one's address.
                return tried.Select(one => one.Told == one.Reached ? one.Listener : one.Listener with { LeadsTo = tried.FirstOrDefault(other => other.Reached == one.Told)?.Listener.Name }).ToArray();
            }
            var only = (await TryAsync(look, broker.Key, null, null, broker.Value.ToString())).Listener;
            return new[] { only.Problem is null ? only with { Problem = configs.Fault } : only };
        }));
        return new Reading<ListenersSeen>(source, new ListenersSeen([.. listeners.SelectMany(some => some).Take(EvidenceLimits.Entries)]));
    }

    public static async Task<Reading<ServersSeen>?> ServersAsync(Collection look)
    {
        if (!look.Needs.Servers) return null;
        var servers = await Task.WhenAll(look.Links.Bootstrap().Select(async link =>
        {
            var (cluster, problem) = await ClusterAsync(look, link);
            return new ServerSeen(link.Address.ToString(), cluster, problem);
        }));
        return new Reading<ServersSeen>(look.Source(ApiKey.Metadata, look.Links.Target.Bootstrap[0]), new ServersSeen(servers));
    }

    private static async Task<Tried> TryAsync(Collection look, int broker, string? name, string? protocol, string address)
    {
        if (!HostPort.TryParse(address, out var parsed) || await look.Links.Target.Where(parsed) is not { } reached) return Unseen(NotGradableCause.AdvertisedAddress);
        var (tls, sasl) = (protocol?.Contains("SSL", StringComparison.OrdinalIgnoreCase) ?? look.Links.Target.Tls, protocol?.StartsWith("SASL", StringComparison.OrdinalIgnoreCase) ?? look.Links.Target.Sasl is not null);
        // A relay does TLS and SASL itself.
        if (look.Links.Relay is not null) (tls, sasl) = (false, false);
        if (sasl && look.Links.Target.Sasl is null) return Unseen(NotGradableCause.Sasl);
        var asNamed = tls == look.Links.Target.Tls && sasl == look.Links.Target.Sasl is not null;
        var (answer, problem) = await AskAsync(look, asNamed ? look.Links.To(reached) : look.Links.To(reached, LinkPurposes.Listener(tls, sasl)));
        var told = answer?.Brokers.FirstOrDefault(one => one.NodeId == broker);
        return new Tried(new ListenerSeen(broker, name, address, answer?.ClusterId, problem), reached, told is null ? reached : new HostPort(told.Host, told.Port));

        Tried Unseen(NotGradableCause cause) => new(new ListenerSeen(broker, name, address, null, new NotGradable(cause, address)), null, null);
    }

    /// <summary>The id of the cluster that answers.</summary>
    private static async Task<(string? ClusterId, NotGradable? Problem)> ClusterAsync(Collection look, BrokerLink link)
    {
        var (answer, problem) = await AskAsync(look, link);
        return (answer?.ClusterId, problem);
    }

    private static async Task<(MetadataResponse? Answer, NotGradable? Problem)> AskAsync(Collection look, BrokerLink link)
    {
        try
        {
            return (await link.AskAsync(new MetadataRequest { Topics = [], AllowAutoTopicCreation = false }, look.Cancel), null);
        }
        catch (NotGradableException fault)
        {
            return (null, fault.Fault);
        }
    }

    /// <summary>A listener, where it was looked for, and which address clients are told that come there.</summary>
    private sealed record Tried(ListenerSeen Listener, HostPort? Reached, HostPort? Told);
}
