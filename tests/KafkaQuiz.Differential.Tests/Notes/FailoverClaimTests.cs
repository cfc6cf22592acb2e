using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about nodes that stop, return and join. Each test has a cluster of its own.</summary>
[Collection(nameof(OwnClusters))]
public sealed class FailoverClaimTests(KafkaTools tools) : IAsyncDisposable
{
    private readonly BrokersWithOwnController _cluster = new(tools);

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [NeedsKafka]
    public async Task A_stopped_leader_is_replaced_from_the_ISR_returns_as_a_follower_and_leads_after_a_preferred_election()
    {
        await using var kafka = await _cluster.StartAllAsync();
        var votes = await kafka.TopicAsync("votes", [[2, 3, 1]], ("min.insync.replicas", "2"));
        var pair = await kafka.TopicAsync("pair", [[1, 2]]);
        var alone = await kafka.TopicAsync("alone", [[2]]);
        var unaffected = await kafka.TopicAsync("unaffected", [[1, 3]]);
        await kafka.AppendAsync(votes, Batch("first"), broker: 2);
        string[] underReplicated = _cluster.Tool("kafka-topics", "--describe", "--under-replicated-partitions");

        // Sessions never expire here, so it is the shutdown that hands the partitions over.
        await _cluster.StopAsync(2);
        await kafka.FencedAsync(2);
        await kafka.DescribedAsync(votes.Name, 1, partition => partition is { LeaderId: 3, ReplicaNodes: [2, 3, 1], IsrNodes: [3, 1] });
        await kafka.DescribedAsync(alone.Name, 1, partition => partition.LeaderId == -1);
        await kafka.AppendAsync(votes, Batch("second"), broker: 3);

        // With the default min.insync.replicas of 1 one copy is enough, and no other is made on broker 3.
        await kafka.AppendAsync(pair, Batch("only once"));
        await kafka.DescribedAsync(pair.Name, 1, partition => partition is { ReplicaNodes: [1, 2], IsrNodes: [1] });
        string listed = await tools.SucceedAsync(underReplicated);
        Assert.Contains(votes.Name, listed, StringComparison.Ordinal);
        Assert.DoesNotContain(unaffected.Name, listed, StringComparison.Ordinal);
        var tooEarly = await tools.RunAsync(_cluster.Election("preferred", votes.Name));
        MessageTests.AssertQuoted("5.5/election-refused", "PreferredLeaderNotAvailableException", tooEarly.Output + tooEarly.Errors);

        await _cluster.StartAsync(2);
        await kafka.DescribedAsync(votes.Name, 1, partition => partition is { LeaderId: 3, IsrNodes.Count: 3 });
        await kafka.HoldsAsync(votes, "0:first 1:second", broker: 2);
        await Patience.UntilAsync(async () => await tools.SucceedAsync(underReplicated) == "", "nothing is listed");

        await tools.SucceedAsync(_cluster.Election("preferred", votes.Name));
        await kafka.DescribedAsync(votes.Name, 1, partition => partition.LeaderId == 2);
    }

    [NeedsKafka]
    public async Task With_min_insync_replicas_3_and_one_broker_down_the_producer_retries_until_its_delivery_timeout()
    {
        await using var kafka = await _cluster.StartAllAsync();
        var topic = await kafka.TopicAsync("strict", [[1, 2, 3]], ("min.insync.replicas", "3"));
        await _cluster.StopAsync(3);
        await kafka.FencedAsync(3);

        // On a busy machine the time can run out before the broker has answered once.
        string[] producer = _cluster.Tool(
            "kafka-console-producer",
            [
                "--topic", topic.Name, "--command-property", "retries=2147483647", "--command-property", "request.timeout.ms=1500",
                "--command-property", "delivery.timeout.ms=3000", "--command-property", "enable.idempotence=false",
            ]);
        string log = "";
        await Patience.UntilAsync(
            async () =>
            {
                log = (await tools.RunAsync(producer, "refused\n")).Errors;
                return log.Contains("NOT_ENOUGH_REPLICAS", StringComparison.Ordinal);
            },
            "the producer is refused");
        Assert.Matches("error produce response .* retrying .*NOT_ENOUGH_REPLICAS", log);
        Assert.Contains("Error when sending message", log, StringComparison.Ordinal);
    }

    [NeedsKafka]
    public async Task An_empty_server_with_the_old_id_copies_the_replicas_and_the_controller_gives_leadership_back()
    {
        await using var kafka = await _cluster.StartAllAsync(
            "auto.leader.rebalance.enable=true", "leader.imbalance.check.interval.seconds=1");
        var topic = await kafka.TopicAsync("replaced", [[3, 1, 2]]);
        await kafka.AppendAsync(topic, Batch("first"), broker: 3);
        await _cluster.StopAsync(3);
        await kafka.DescribedAsync(topic.Name, 1, partition => partition.LeaderId == 1);

        await _cluster.StartEmptyAsync(3);

        await kafka.DescribedAsync(topic.Name, 1, partition => partition is { LeaderId: 3, IsrNodes.Count: 3 });
        await kafka.HoldsAsync(topic, "0:first", broker: 3);
    }

    [NeedsKafka]
    public async Task Leaders_and_replicas_are_spread_evenly_and_a_new_broker_gets_only_new_or_reassigned_partitions()
    {
        await using var kafka = await _cluster.StartAllAsync();
        Assert.Equal(ErrorCode.InvalidReplicationFactor, await kafka.CreateAsync("too-many", partitions: 1, replicas: 4));
        await kafka.CreateAsync("three", partitions: 3, replicas: 3);
        await kafka.CreateAsync("four", partitions: 4, replicas: 1);
        var old = await kafka.TopicAsync("old", [[1]]);
        await kafka.AppendAsync(old, Batch("record"));

        var three = await kafka.ReplicasAsync("three");
        Assert.Equal([1, 2, 3], three.Select(replicas => replicas[0]).Order());
        Assert.All(three, replicas => Assert.Equal([1, 2, 3], replicas.Order()));
        Assert.Equal([1, 1, 2], (await kafka.ReplicasAsync("four")).CountBy(replicas => replicas[0]).Select(led => led.Value).Order());

        const int Added = BrokersWithOwnController.Spare;
        await _cluster.StartEmptyAsync(Added);
        await kafka.UntilAsync(new MetadataRequest { Topics = [] }, response => response.Brokers.Count == 4);
        await kafka.CreateAsync("later", partitions: 4, replicas: 1);

        Assert.Contains([Added], await kafka.ReplicasAsync("later"));
        Assert.Equal(three, await kafka.ReplicasAsync("three"));
        Assert.Equal([[1]], await kafka.ReplicasAsync(old.Name));
        await _cluster.ReassignAsync(old.Name, 1, Added);
        await kafka.DescribedAsync(old.Name, 1, partition => partition.IsrNodes is [1, Added]);
    }

    [NeedsKafka]
    public async Task Without_a_controller_writes_and_reads_go_on_but_no_topic_is_created()
    {
        await using var kafka = await _cluster.StartAllAsync();
        var topic = await kafka.TopicAsync("running", [[1, 2, 3]]);
        await _cluster.StopAsync(BrokersWithOwnController.Controller);
        try
        {
            await kafka.AppendAsync(topic, Batch("written"));
            await kafka.HoldsAsync(topic, "0:written");

            // The broker holds the request for a minute before it gives up, so it only has to outlast an empty fetch.
            var fetch = kafka.QuietlyAsync(FetchOf(topic, 1, wait: 1000));
            var creation = kafka.CreateAsync("waits");
            await fetch;
            Assert.False(creation.IsCompletedSuccessfully && await creation == ErrorCode.None, "The topic was created.");
        }
        finally
        {
            await _cluster.StartAsync(BrokersWithOwnController.Controller);
        }

        await Patience.UntilAsync(
            async () => (await tools.RunAsync(_cluster.Tool("kafka-topics", "--create", "--if-not-exists", "--topic", "later"))).Code == 0,
            "a topic is created");
    }

    [NeedsKafka]
    public async Task A_follower_that_does_not_catch_up_leaves_the_ISR_although_its_broker_is_not_fenced()
    {
        await using var kafka = await _cluster.StartAllAsync("controlled.shutdown.enable=false", "replica.lag.time.max.ms=2000");
        var topic = await kafka.TopicAsync("lagging", [[1, 3]]);

        await _cluster.StopAsync(3);
        await kafka.AppendAsync(topic, Batch("missed"));

        await kafka.DescribedAsync(topic.Name, 1, partition => partition.IsrNodes is [1]);
        Assert.Equal(3, (await kafka.QuietlyAsync(new MetadataRequest { Topics = [] })).Brokers.Count);
    }

    [NeedsKafka]
    public async Task A_broker_that_stops_unannounced_leads_until_its_session_expires_and_then_each_of_its_partitions_gets_a_new_leader()
    {
        CourseNotes.AssertSays("5.7", "the controller fences the broker and elects new leaders for its partitions");
        CourseNotes.AssertSays("3.3", "more leaders have to move when a broker fails");
        await using var kafka = await _cluster.StartAllAsync("controlled.shutdown.enable=false");

        // On a busy machine the short session of broker 1 can expire too. With a minimum ISR of 2 it then stays eligible.
        var topic = await kafka.TopicAsync("orphaned", [.. Enumerable.Repeat<int[]>([3, 1], 6)], ("min.insync.replicas", "2"));
        await _cluster.StopAsync(3);

        // Once broker 1 knows of a later change, it has every decision that the controller made before.
        Assert.Equal(ErrorCode.None, await kafka.CreateAsync("later", partitions: 1, replicas: 3));
        await kafka.FindAsync("later");
        var metadata = await kafka.QuietlyAsync(new MetadataRequest { Topics = [new() { Name = topic.Name }] });
        Assert.Equal(Enumerable.Repeat(3, 6), metadata.Topics[0].Partitions.Select(partition => partition.LeaderId));

        await _cluster.RestartControllerAsync("broker.session.timeout.ms=3000");

        await kafka.UntilAsync(
            new DescribeClusterRequest { IncludeFencedBrokers = true },
            response => response.Brokers.Exists(broker => broker is { BrokerId: 3, IsFenced: true }));
        await kafka.DescribedAsync(topic.Name, 1, partition => partition.LeaderId == 1);
    }

    [NeedsKafka]
    public async Task With_an_empty_ISR_a_cleanly_stopped_replica_of_the_ELR_leads_and_a_lagging_one_does_not()
    {
        CourseNotes.AssertSays("5.7", "Replicas: 1,2,3 Isr: Elr: 1,3 LastKnownElr: 1");
        await using var kafka = await _cluster.StartAllAsync();
        var seats = await kafka.TopicAsync("seats", [[1, 2, 3]], ("min.insync.replicas", "2"));
        await LeaveOnlyLaggingBroker2Async(kafka, seats);

        string described = await tools.SucceedAsync(_cluster.Tool("kafka-topics", "--describe", "--topic", seats.Name));
        Assert.Matches("Leader: none Replicas: 1,2,3 Isr: Elr: (1,3|3,1) LastKnownElr: 1$", CourseBanks.OneLine(described));

        await _cluster.StartAsync(3);
        await kafka.DescribedAsync(seats.Name, 2, partition => partition.LeaderId == 3);
        await kafka.HoldsAsync(seats, "0:early 1:late", broker: 3);
    }

    [NeedsKafka]
    public async Task After_a_power_cut_a_replica_leaves_the_ELR_and_an_unclean_election_loses_what_only_the_old_leader_had()
    {
        await using var kafka = await _cluster.StartAllAsync();
        var waits = await kafka.TopicAsync("waits", [[1, 2, 3]], ("min.insync.replicas", "2"));
        var forced = await kafka.TopicAsync("forced", [[1, 2]]);
        var automatic = await kafka.TopicAsync("automatic", [[1, 2]], ("unclean.leader.election.enable", "true"));
        await LeaveOnlyLaggingBroker2Async(kafka, waits, forced, automatic);

        File.Delete(Path.Combine(_cluster.DataOf(3), ToolSteps.CleanShutdownMarker));
        await _cluster.StartAsync(3);
        await kafka.UntilAsync(new MetadataRequest { Topics = [] }, response => response.Brokers.Count == 2, broker: 2);
        await kafka.DescribedAsync(waits.Name, 2, partition => partition is { LeaderId: -1, EligibleLeaderReplicas: [1] });
        await kafka.DescribedAsync(automatic.Name, 2, partition => partition.LeaderId == 2);
        await kafka.DescribedAsync(forced.Name, 2, partition => partition.LeaderId == -1);

        await tools.SucceedAsync(_cluster.Election("unclean", forced.Name));
        await kafka.AppendAsync(forced, Batch("new"), broker: 2);
        await _cluster.StartAsync(1);

        await kafka.HoldsAsync(forced, "0:early 1:new", broker: 1);
        await kafka.HoldsAsync(automatic, "0:early", broker: 2);
        await kafka.HoldsAsync(waits, "0:early 1:late", broker: 1);
    }

    [NeedsKafka]
    public async Task Three_nodes_formatted_with_one_list_of_voters_serve_once_two_run_and_then_all_catch_up()
    {
        var nodes = SingleNode.Several(tools.Folder, 3);
        string voters = string.Join(',', nodes.Select((node, at) => $"{at + 1}@{node.Controller}:{at + 1}kU3OEVBNTcwNTJENDM2Qg"));
        string controllers = $"controller.quorum.bootstrap.servers={string.Join(',', nodes.Select(node => node.Controller))}";
        string[] quorum = ["kafka-metadata-quorum", "--bootstrap-server", nodes[1].Servers, "describe"];
        var running = new List<string>();
        try
        {
            // The first address of the list stays down until the others serve.
            await StartAsync(2, until: "could not be established");
            await StartAsync(3);
            string[] topic = ["kafka-topics", "--bootstrap-server", nodes[1].Servers, "--topic", "sales"];
            await Patience.UntilAsync(async () => (await tools.RunAsync([.. topic, "--create", "--if-not-exists"])).Code == 0, "two serve");
            await StartAsync(1);

            await Patience.UntilAsync(
                async () => (await tools.RunAsync([.. quorum, "--replication"])).Output.Split('\n')
                    .Select(line => line.Split('\t', StringSplitOptions.TrimEntries))
                    .Count(columns => columns is [_, _, _, "0", _, _, "Leader" or "Follower", ..]) == 3,
                "three voters have a lag of 0");
        }
        finally
        {
            foreach (string file in running)
                await tools.EndAsync(file);
        }

        async Task StartAsync(int id, string? until = null)
        {
            string file = $"voter-{id}.properties";
            nodes[id - 1].Write(file, [$"node.id={id}", controllers, "controlled.shutdown.enable=false", .. ToolSteps.PatientNode]);
            await tools.SucceedAsync(["kafka-storage", "format", "-t", ToolSteps.ClusterId, "-c", file, "--initial-controllers", voters]);
            running.Add(file);
            var started = await tools.StartAsync(file, ["kafka-server-start", file], until);
            Assert.Contains(until ?? "", started.Errors, StringComparison.Ordinal);
        }
    }

    /// <summary>Broker 2 stops and misses the second record. Then 3 stops, then 1, which leads, and 2 starts again.</summary>
    private async Task LeaveOnlyLaggingBroker2Async(Conversation kafka, params (string Name, Guid Id)[] topics)
    {
        foreach (var topic in topics)
            await kafka.AppendAsync(topic, Batch("early"));
        await _cluster.StopAsync(2);
        await kafka.FencedAsync(2);
        foreach (var topic in topics)
            await kafka.AppendAsync(topic, Batch("late"));
        await _cluster.StopAsync(3);
        await _cluster.StopAsync(1);
        await _cluster.StartAsync(2);
        await kafka.UntilAsync(new MetadataRequest { Topics = [] }, response => response.Brokers is [{ NodeId: 2 }], broker: 2);
    }
}
