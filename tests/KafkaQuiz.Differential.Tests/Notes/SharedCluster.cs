using KafkaQuiz.Differential.Tests.Recording;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>Brokers 1 and 2 in rack a and broker 3 in rack b, with defaults for topics that their controller does not have.</summary>
public sealed class SharedCluster(KafkaTools tools) : IAsyncLifetime
{
    internal BrokersWithOwnController Cluster { get; } = new(tools)
    {
        SettingsOfBroker = (broker, _) =>
        [
            broker == 3 ? "broker.rack=b" : "broker.rack=a", "num.partitions=2", "default.replication.factor=3",
            "replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector",
        ],
    };

    internal Conversation Conversation { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Conversation = await Cluster.StartAllAsync();

    public async ValueTask DisposeAsync()
    {
        if (Conversation is not null)
            await Conversation.DisposeAsync();
        await Cluster.DisposeAsync();
    }
}
