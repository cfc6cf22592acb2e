using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>What must work before a cluster can be graded.</summary>
public enum ConnectionStep
{
    /// <summary>The learner's relay is connected to this server.</summary>
    Relay,

    /// <summary>A bootstrap server accepts connections.</summary>
    Bootstrap,

    /// <summary>It answers as a Kafka broker, after TLS and SASL if it needs them.</summary>
    Handshake,

    /// <summary>Each broker answers at the address that it advertises.</summary>
    AdvertisedAddresses,

    /// <summary>There are as many brokers as the lab needs.</summary>
    BrokerCount,

    /// <summary>The lab's topics and records exist.</summary>
    Setup,

    /// <summary>The cluster has the version, permissions, controllers and group coordinator that the lab needs.</summary>
    Requirements,
}

/// <summary>The first step that fails.</summary>
/// <param name="Step">All earlier steps have passed.</param>
/// <param name="Fault">Names the address and the remedy.</param>
public sealed record ConnectionFailure(ConnectionStep Step, NotGradable Fault);

/// <summary>Finds at once what a lab would otherwise run into at some later task.</summary>
public static class ConnectionCheck
{
    /// <summary>
    /// Checks the connection, and what this lab needs of the cluster. Like any consumer, it makes Kafka create <c>__consumer_offsets</c>.
    /// </summary>
    /// <returns>Null if the lab can begin.</returns>
    public static async Task<ConnectionFailure?> RunAsync(ClusterTarget target, EgressPolicy policy, Lab lab, CancellationToken cancel)
    {
        if (await RunAsync(target, policy, lab.Definition.Cluster.Brokers, cancel) is { } failure) return failure;

        await using var links = BrokerLinks.ForReading(target, policy);
        try
        {
            var unmet = await new LabRequirements(lab, links, cancel).FindUnmetAsync();
            return unmet is null ? null : new ConnectionFailure(ConnectionStep.Requirements, unmet);
        }
        catch (NotGradableException exception)
        {
            return Fail(exception.Fault);
        }
    }

    /// <summary>Checks only the connection and the number of brokers. It changes nothing.</summary>
    /// <returns>Null if the cluster can be graded.</returns>
    public static async Task<ConnectionFailure?> RunAsync(
        ClusterTarget target, EgressPolicy policy, int brokersNeeded, CancellationToken cancel)
    {
        await using var links = BrokerLinks.ForReading(target with { KnownBrokers = [] }, policy);
        MetadataResponse cluster;
        try
        {
            (cluster, var answered) = await links.AskAnyAsync(BrokersOnly(), cancel);
            if (cluster.Brokers.Count == 0) return Fail(new NotGradable(NotGradableCause.NotKafka, answered.ToString()));
        }
        catch (NotGradableException exception)
        {
            return Fail(exception.Fault);
        }

        var brokers = cluster.Brokers.OrderBy(broker => broker.NodeId).Take(EvidenceLimits.Brokers);
        var faults = await Task.WhenAll(brokers.Select(broker => CheckBrokerAsync(links, cluster, broker, cancel)));
        if (policy.Relay is { Closed.IsCompleted: true }) return Fail(new NotGradable(NotGradableCause.NoRelay));
        if (faults.FirstOrDefault(fault => fault is not null) is { } first)
            return new ConnectionFailure(ConnectionStep.AdvertisedAddresses, first);

        if (cluster.Brokers.Count >= brokersNeeded) return null;
        var tooFew = new NotGradable(NotGradableCause.TooFewBrokers, $"{cluster.Brokers.Count} < {brokersNeeded}");
        return new ConnectionFailure(ConnectionStep.BrokerCount, tooFew);
    }

    internal static MetadataRequest BrokersOnly() => new() { Topics = [], AllowAutoTopicCreation = false };

    private static ConnectionFailure Fail(NotGradable fault)
    {
        var step = fault.Cause switch
        {
            NotGradableCause.NoRelay or NotGradableCause.RelayBusy => ConnectionStep.Relay,
            NotGradableCause.NotKafka or NotGradableCause.Tls or NotGradableCause.Sasl => ConnectionStep.Handshake,
            _ => ConnectionStep.Bootstrap,
        };
        return new ConnectionFailure(step, fault);
    }

    private static async Task<NotGradable?> CheckBrokerAsync(
        BrokerLinks links, MetadataResponse cluster, MetadataResponse.MetadataResponseBroker broker, CancellationToken cancel)
    {
        var address = new HostPort(broker.Host[..Math.Min(broker.Host.Length, 255)], broker.Port);
        var wrongAddress = new NotGradable(NotGradableCause.AdvertisedAddress, address.ToString());
        bool isShared = cluster.Brokers.Count(other => other.Host == broker.Host && other.Port == broker.Port) > 1;
        if (isShared || !HostPort.IsValid(broker.Host, broker.Port)) return wrongAddress;
        try
        {
            // With a port mapping, the advertised port may be another Kafka's.
            var answer = await links.To(address).AskAsync(BrokersOnly(), cancel);
            return answer.ClusterId == cluster.ClusterId ? null : wrongAddress;
        }
        catch (NotGradableException exception) when (exception.Fault.Cause == NotGradableCause.AdvertisedAddress)
        {
            // A killed broker stays listed for some seconds. If the learner gave the same address, it is unlikely to be wrong.
            return links.Target.Bootstrap.Contains(address)
                ? new NotGradable(NotGradableCause.BrokerStopped, address.ToString())
                : wrongAddress;
        }
        catch (NotGradableException exception)
        {
            return exception.Fault.Cause == NotGradableCause.NotKafka ? wrongAddress : exception.Fault;
        }
    }
}
