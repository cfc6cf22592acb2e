using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>Claims of notes and questions that need an exact ISR, or a controller that outlives two brokers.</summary>
[Collection(nameof(OwnClusters))]
public sealed class ReplicationClaimTests(KafkaTools tools)
{
    /// <summary>Notes 2.3, 3.5 and 5.4.</summary>
    [NeedsKafka]
    public async Task Acks_all_waits_for_the_whole_ISR_even_when_min_insync_replicas_have_the_record()
    {
        CourseNotes.AssertSays("3.5", "| `all` (default) | all in-sync replicas have it |");
        await using var cluster = new BrokersWithOwnController(tools);
        await using var conversation = await cluster.StartAllAsync("controlled.shutdown.enable=false");
        var topic = await conversation.TopicAsync("waits", [[1, 2, 3]], ("min.insync.replicas", "2"));

        // It tells nobody that it goes, and so stays in the ISR.
        await cluster.StopAsync(3);

        byte[] batch = Batch("payment");
        Assert.Equal(ErrorCode.None, await conversation.WriteAsync(ProduceOf(topic, batch, acks: 1), 1));
        await Patience.UntilAsync(async () => await StoredAsync(conversation, topic.Name, 2) == batch.Length, "broker 2 has the first");
        Assert.Equal(ErrorCode.RequestTimedOut, await conversation.WriteAsync(ProduceOf(topic, batch, timeout: 1000), 1));
        await Patience.UntilAsync(async () => await StoredAsync(conversation, topic.Name, 2) == 2 * batch.Length, "broker 2 has both");

        // Broker 2 confirmed the first record by fetching the second, yet nothing is committed.
        Assert.Equal(0, await ReadAsync(conversation, topic, partition: 0, broker: 1));
    }

    /// <summary>The aside of note 8.4, and notes 5.4 and 5.7.</summary>
    [NeedsKafka]
    public async Task With_a_separate_controller_the_last_replica_leads_serves_reads_and_refuses_acks_all()
    {
        CourseNotes.AssertSays("8.4", "the last replica would become the leader and serve reads");
        CourseNotes.AssertSays("5.7", "Writes with `acks=1` succeed, but consumers do not see them");
        await using var cluster = new BrokersWithOwnController(tools);
        await using var conversation = await cluster.StartAllAsync();
        var topic = await conversation.TopicAsync("last", [[1, 2, 3]], ("min.insync.replicas", "2"));
        byte[] batch = Batch("payment");
        Assert.Equal(ErrorCode.None, await conversation.WriteAsync(ProduceOf(topic, batch, timeout: Patience.Milliseconds), 1));

        // A follower learns the high watermark with its next fetch, and below min.insync.replicas a new leader does not advance it.
        await conversation.UntilAsync(FetchOf(topic, 0), response => response.Responses[0].Partitions[0].HighWatermark == 1, broker: 3);
        await cluster.StopAsync(1);
        await cluster.StopAsync(2);

        await conversation.DescribedAsync(topic.Name, 3, partition => partition is { LeaderId: 3, IsrNodes: [3], ReplicaNodes: [1, 2, 3] });
        Assert.Equal(ErrorCode.NotEnoughReplicas, await conversation.WriteAsync(ProduceOf(topic, batch), 3));
        Assert.Equal(ErrorCode.None, await conversation.WriteAsync(ProduceOf(topic, batch, acks: 1), 3));
        Assert.Equal(batch.Length, await ReadAsync(conversation, topic, partition: 0, broker: 3));
    }

    /// <summary>9.4/first-thing-to-add, and the choice of the new leader in note 2.3.</summary>
    [NeedsKafka]
    public async Task With_one_of_three_brokers_stopped_the_others_store_as_much_as_before_and_send_more()
    {
        Assert.Contains("As a leader it still writes", CourseBanks.WordsOf("9.4/first-thing-to-add"), StringComparison.Ordinal);
        CourseNotes.AssertSays("2.3", "the first broker in `Replicas` that is alive and in the ISR");
        await using var cluster = new BrokersWithOwnController(tools);
        await using var conversation = await cluster.StartAllAsync();
        int[][] replicas = [[1, 2, 3], [1, 3, 2], [2, 1, 3], [2, 3, 1], [3, 1, 2], [3, 2, 1]];
        var topic = await conversation.TopicAsync("plays", replicas, ("min.insync.replicas", "2"));
        byte[] batch = Batch("played");

        long[] sentBefore = await WriteAndReadAsync([1, 1, 2, 2, 3, 3], offset: 0);
        long[] stored = [await StoredAsync(conversation, topic.Name, 1), await StoredAsync(conversation, topic.Name, 2)];
        await cluster.StopAsync(3);
        await conversation.FencedAsync(3);
        long[] sentAfter = await WriteAndReadAsync([1, 1, 2, 2, 1, 2], offset: 1);

        Assert.All(stored, bytes => Assert.Equal(6 * batch.Length, bytes));
        Assert.Equal(2 * stored[0], await StoredAsync(conversation, topic.Name, 1));
        Assert.Equal(2 * stored[1], await StoredAsync(conversation, topic.Name, 2));
        Assert.Equal([2L * batch.Length, 2L * batch.Length, 2L * batch.Length], sentBefore);
        Assert.Equal([3L * batch.Length, 3L * batch.Length, 0], sentAfter);

        // One batch through every partition. Returns the bytes that each broker sent to the consumer.
        async Task<long[]> WriteAndReadAsync(int[] leaders, long offset)
        {
            await conversation.DescribedAsync(topic.Name, 1, partition => partition.LeaderId == leaders[partition.PartitionIndex]);
            long[] sent = new long[3];
            foreach (var (partition, leader) in leaders.Index())
            {
                var request = ProduceOf(topic, batch, partition, timeout: Patience.Milliseconds);
                Assert.Equal(ErrorCode.None, await conversation.WriteAsync(request, leader));
                sent[leader - 1] += await ReadAsync(conversation, topic, partition, leader, offset);
            }

            return sent;
        }
    }

    /// <summary>Notes 2.3, 3.5, 5.6, 5.8 and 7.4.</summary>
    [NeedsKafka]
    public async Task Each_follower_gets_a_copy_over_the_internal_listener_and_two_failures_lose_only_the_acks_1_record()
    {
        CourseNotes.AssertSays("3.5", "| `1` | the leader wrote it | the leader fails before others have copied it |");
        const int Spare = BrokersWithOwnController.Spare;
        string inside = SingleNode.ReserveAddress();
        await using var relay = new Relay(inside);
        await using var cluster = new BrokersWithOwnController(tools)
        {
            SettingsOfBroker = (broker, clients) =>
            {
                string own = broker == 1 ? inside : SingleNode.ReserveAddress();
                return
                [
                    $"listeners=PLAINTEXT://{clients},INSIDE://{own}", "inter.broker.listener.name=INSIDE",
                    $"advertised.listeners=PLAINTEXT://{clients},INSIDE://{(broker == 1 ? relay.Address : own)}",
                    "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,INSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT",
                ];
            },
        };
        await using var kafka = await cluster.StartAllAsync("replica.socket.timeout.ms=3600000");
        await cluster.StartEmptyAsync(Spare);
        await kafka.UntilAsync(new MetadataRequest { Topics = [] }, response => response.Brokers.Count == 4);
        var measured = await kafka.TopicAsync("measured", [[1, 2, 3]]);
        byte[] batch = Batch(new string('x', 900_000));

        await kafka.AppendAsync(measured, batch);
        Assert.Equal(batch.Length, await ReadAsync(kafka, measured, partition: 0, broker: 1));

        // The remainder is the protocol's own traffic.
        Assert.Equal(2, relay.BytesSent / batch.Length);

        var wide = await kafka.TopicAsync("wide", [[1, 2, 3]], ("min.insync.replicas", "2"));
        await cluster.ReassignAsync(wide.Name, 1, 2, 3, Spare);
        await kafka.DescribedAsync(wide.Name, 1, partition => partition.IsrNodes.Count == 4);
        await kafka.AppendAsync(wide, Batch("copied"));
        await relay.CutAsync();
        Assert.Equal(ErrorCode.None, await kafka.WriteAsync(ProduceOf(wide, Batch("lost"), acks: 1)));
        await cluster.StopAsync(1);
        await cluster.StopAsync(3);

        await kafka.DescribedAsync(wide.Name, 2, partition => partition is { LeaderId: 2, IsrNodes.Count: 2 });
        await kafka.AppendAsync(wide, Batch("next"), broker: 2);
        await kafka.HoldsAsync(wide, "0:copied 1:next", broker: 2);
    }

    /// <returns>The bytes of the records that a consumer gets.</returns>
    private static async Task<long> ReadAsync(Conversation conversation, (string, Guid) topic, int partition, int broker, long offset = 0)
    {
        var fetched = (await conversation.QuietlyAsync(FetchOf(topic, offset, partition, wait: 0), broker)).Responses[0].Partitions[0];
        Assert.Equal(ErrorCode.None, fetched.ErrorCode);
        return fetched.Records?.Length ?? 0;
    }

    private static async Task<long> StoredAsync(Conversation conversation, string topic, int broker)
    {
        var response = await conversation.QuietlyAsync(new DescribeLogDirsRequest { Topics = null }, broker);
        return response.Results.SelectMany(folder => folder.Topics).Where(stored => stored.Name == topic)
            .SelectMany(stored => stored.Partitions).Sum(partition => partition.PartitionSize);
    }
}
