using System.Text;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about a cluster in which nothing fails, tried on one that the tests share.</summary>
[Collection(nameof(OwnClusters))]
public sealed class ClusterClaimTests(SharedCluster shared, KafkaTools tools) : IClassFixture<SharedCluster>
{
    private BrokersWithOwnController Cluster => shared.Cluster;

    private Conversation Kafka => shared.Conversation;

    [NeedsKafka]
    public async Task Any_broker_names_all_brokers_and_leaders_and_only_the_leader_takes_writes()
    {
        var topic = await Kafka.TopicAsync("scores", [[1, 2], [2, 3], [3, 1]]);

        for (int broker = 1; broker <= 3; broker++)
        {
            var metadata = await Kafka.QuietlyAsync(new MetadataRequest { Topics = [new() { Name = topic.Name }] }, broker);
            var addresses = metadata.Brokers.OrderBy(one => one.NodeId).Select(one => $"{one.Host}:{one.Port}");
            Assert.Equal(Cluster.BootstrapServers, string.Join(',', addresses));
            Assert.Equal([1, 2, 3], metadata.Topics[0].Partitions.OrderBy(one => one.PartitionIndex).Select(one => one.LeaderId));

            var answer = await Kafka.QuietlyAsync(ProduceOf(topic, Batch("score"), timeout: Patience.Milliseconds), broker);
            Assert.Equal(broker == 1 ? ErrorCode.None : ErrorCode.NotLeaderOrFollower, LogSteps.CodeOf(answer));
        }
    }

    [NeedsKafka]
    public async Task Every_replica_is_a_whole_copy_and_the_controller_stores_topics_and_settings_but_no_records()
    {
        var topic = await Kafka.TopicAsync("copied", [[1, 2, 3]], ("retention.ms", "987654321"));
        await Kafka.AppendAsync(topic, Batch("a secret vote"));

        for (int broker = 1; broker <= 3; broker++)
        {
            await Kafka.HoldsAsync(topic, "0:a secret vote", broker);
            Assert.Equal(Log(1, topic.Name), Log(broker, topic.Name));
        }

        string[] folders = Directory.GetDirectories(Cluster.DataOf(BrokersWithOwnController.Controller));
        Assert.Equal("__cluster_metadata-0", Path.GetFileName(Assert.Single(folders)));
        string metadata = Log(BrokersWithOwnController.Controller, "__cluster_metadata");
        Assert.Contains(topic.Name, metadata, StringComparison.Ordinal);
        Assert.Contains("987654321", metadata, StringComparison.Ordinal);
        Assert.DoesNotContain("a secret vote", metadata, StringComparison.Ordinal);

        string Log(int node, string name) =>
            File.ReadAllText(Path.Combine(Cluster.DataOf(node), name + "-0", "00000000000000000000.log"), Encoding.Latin1);
    }

    [NeedsKafka]
    public async Task More_brokers_or_compression_lower_what_a_broker_writes_and_partitions_or_reads_leave_the_total_as_it_is()
    {
        CourseNotes.AssertSays("9.4", "| writes per second | more brokers to spread the partitions over, compression, or faster disks |");
        CourseNotes.AssertSays("9.4", "More partitions or fewer consumer groups hardly change how much is written to disk.");
        Protocol.Record[] records = [.. Enumerable.Range(0, 100).Select(stop => Record(null, $"the position of bus 7 at stop {stop}"))];
        byte[] plain = new RecordBatchBuilder().Build(records);
        byte[] compressed = new RecordBatchBuilder { Compression = CompressionType.Gzip }.Build(records);

        Assert.Equal([3 * plain.Length, 0, 0], await StoredAsync("one-partition", plain, [1]));
        Assert.Equal([3 * plain.Length, 0, 0], await StoredAsync("three-partitions", plain, [1, 1, 1]));
        Assert.Equal([plain.Length, plain.Length, plain.Length], await StoredAsync("three-brokers", plain, [1, 2, 3]));
        Assert.InRange((await StoredAsync("compressed", compressed, [1]))[0], 1, plain.Length);

        // The bytes in the segments of each broker, after three batches were written and read.
        async Task<long[]> StoredAsync(string name, byte[] batch, int[] leaders)
        {
            var topic = await Kafka.TopicAsync(name, [.. leaders.Select(leader => new[] { leader })]);
            foreach (int partition in Enumerable.Range(0, 3).Select(write => write % leaders.Length))
            {
                await Kafka.AppendAsync(topic, batch, leaders[partition], partition);
                Assert.NotEmpty(LogSteps.BatchesOf(await Kafka.QuietlyAsync(FetchOf(topic, 0, partition), leaders[partition])));
            }

            return
            [
                .. Enumerable.Range(1, 3).Select(broker => new DirectoryInfo(Cluster.DataOf(broker)).GetDirectories(topic.Name + "-*")
                    .SelectMany(folder => folder.GetFiles("*.log")).Sum(file => file.Length)),
            ];
        }
    }

    [NeedsKafka]
    public async Task Controllers_vote_and_brokers_observe()
    {
        string[] status = Cluster.Tool("kafka-metadata-quorum", "describe", "--status");
        string printed = await tools.SucceedAsync(status);

        Assert.Matches(@"LeaderId: +4\n", printed);
        Assert.Matches(@"CurrentVoters: +\[\{""id"": 4,[^{]*\n", printed);
        for (int broker = 1; broker <= 3; broker++)
            Assert.Matches($@"CurrentObservers: .*""id"": {broker},", printed);
    }

    [NeedsKafka]
    public async Task Replicas_go_to_different_racks_so_a_broker_alone_in_its_rack_holds_more()
    {
        Assert.Equal(ErrorCode.None, await Kafka.CreateAsync("zoned", partitions: 6, replicas: 2));

        Assert.All(await Kafka.ReplicasAsync("zoned"), replicas => Assert.Contains(3, replicas));
    }

    [NeedsKafka]
    public async Task A_consumer_is_sent_to_a_follower_only_if_it_names_that_followers_rack()
    {
        var topic = await Kafka.TopicAsync("near", [[1, 3]]);
        await Kafka.AppendAsync(topic, Batch("ride"));
        var fetch = FetchOf(topic, 0, wait: 0);
        Assert.Equal("0:ride", LogSteps.TextOf(await Kafka.QuietlyAsync(fetch)));

        fetch.RackId = "b";

        await Kafka.UntilAsync(fetch, response => response.Responses[0].Partitions[0].PreferredReadReplica == 3);
        await Kafka.HoldsAsync(topic, "0:ride", broker: 3);
    }

    [NeedsKafka]
    public async Task A_created_topic_gets_the_controllers_defaults_and_an_automatic_one_the_brokers()
    {
        CourseNotes.AssertSays("7.7", "set both on the controllers too");
        Assert.Equal(ErrorCode.None, await Kafka.CreateAsync("by-command"));
        var request = new MetadataRequest { Topics = [new() { Name = "automatic" }], AllowAutoTopicCreation = true };
        await Kafka.UntilAsync(request, response => response.Topics[0].Partitions.Count > 0);

        Assert.Equal([1], (await Kafka.ReplicasAsync("by-command")).Select(replicas => replicas.Count));
        Assert.Equal([3, 3], (await Kafka.ReplicasAsync("automatic")).Select(replicas => replicas.Count));
    }

    [NeedsKafka]
    public async Task An_election_changes_the_leader_only_after_the_replicas_were_reordered()
    {
        var topic = await Kafka.TopicAsync("reordered", [[1, 2]]);
        string[] elect = Cluster.Election("preferred", topic.Name);
        Assert.StartsWith("Valid replica already elected", await tools.SucceedAsync(elect), StringComparison.Ordinal);

        await Cluster.ReassignAsync(topic.Name, 2, 1);
        await Kafka.DescribedAsync(topic.Name, 1, partition => partition is { LeaderId: 1, ReplicaNodes: [2, 1] });
        await tools.SucceedAsync(elect);

        await Kafka.DescribedAsync(topic.Name, 1, partition => partition.LeaderId == 2);
    }

    [NeedsKafka]
    public async Task A_broker_cannot_join_with_the_id_of_a_running_one_or_with_another_cluster_id()
    {
        await AssertRefusedAsync(2, ToolSteps.ClusterId, "DUPLICATE_BROKER_REGISTRATION");
        await AssertRefusedAsync(7, "4L6g3nShT-eMCtK--X86sw", "INCONSISTENT_CLUSTER_ID");

        async Task AssertRefusedAsync(int id, string cluster, string error)
        {
            var node = new SingleNode(tools.Folder);
            await using var broker = await NodeProcess.StartAsync(tools, node, [$"node.id={id}", .. Cluster.Quorum], cluster);
            await broker.LogsAsync(error);
        }
    }
}
