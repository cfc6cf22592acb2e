using System.Globalization;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Clusters;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>Settings that the notes show, and claims of notes and questions that are easy to get wrong, tried on a real Kafka.</summary>
[Collection(nameof(CourseBanks))]
public sealed class NoteClaimTests(ClusterPair clusters, KafkaTools tools)
{
    private static readonly Dictionary<string, string> TwoInSync = new() { ["min.insync.replicas"] = "2" };

    [NeedsKafka]
    public async Task The_settings_of_a_note_are_accepted_by_the_client_or_node_that_they_are_for()
    {
        var blocks = CourseNotes.Blocks("properties").ToList();
        Assert.NotEmpty(blocks);
        var requests = blocks.Select(block => Request(block.Section, Basics.JavaProperties.Load(block.Code))).ToList();

        var answers = await KafkaSettings.AskAsync(await CourseBanks.ServersAsync(clusters), requests);

        Assert.All(blocks.Zip(answers), pair =>
        {
            var (block, answer) = pair;
            Assert.True(answer.Problem is null && answer.Unknown.Count == 0, $"{block.Section}: {answer.Problem} {string.Join(' ', answer.Unknown)}");
        });
    }

    /// <summary>Note 5.3 and 5.3/who-is-behind, and note 3.5: a live replica outside the ISR is not waited for.</summary>
    [NeedsKafka]
    public async Task A_follower_that_lags_is_smaller_shows_an_offsetLag_of_0_and_does_not_hold_up_acks_all()
    {
        string servers = await CourseBanks.ServersAsync(clusters);
        var topic = await TestTopic.CreateAsync(servers, new List<int> { 1 });
        await topic.WriteAsync(0, Enumerable.Repeat(new string('x', 100_000), 200));
        var plan = new { version = 1, partitions = new[] { new { topic = topic.Name, partition = 0, replicas = (int[])[1, 2] } } };
        string file = Path.Combine(tools.Folder, "plan.json");
        await File.WriteAllTextAsync(file, JsonSerializer.Serialize(plan), TestContext.Current.CancellationToken);
        string[] reassign = ["kafka-reassign-partitions", "--bootstrap-server", servers, "--reassignment-json-file", file];

        try
        {
            // The throttle keeps the new follower behind for hours.
            await tools.SucceedAsync([.. reassign, "--execute", "--throttle", "1000"]);
            using var limit = new CancellationTokenSource(Patience.Limit);
            var replicas = await LogDirsAsync(servers, topic.Name);
            while (replicas.GetValueOrDefault(2).Size == 0)
            {
                limit.Token.ThrowIfCancellationRequested();
                replicas = await LogDirsAsync(servers, topic.Name);
            }

            Assert.True(replicas[2].Size < replicas[1].Size, "The follower has caught up.");
            Assert.Equal(0, replicas[2].OffsetLag);

            await topic.WriteAsync(0, ["acknowledged"]);
            replicas = await LogDirsAsync(servers, topic.Name);
            Assert.True(replicas[2].Size < replicas[1].Size, "The follower has the record.");
        }
        finally
        {
            await tools.RunAsync([.. reassign, "--cancel"]);
        }
    }

    /// <summary>Note 7.5 and 7.5/not-among-voters.</summary>
    [NeedsKafka]
    public async Task A_static_quorum_takes_another_voter_only_after_its_upgrade_to_a_dynamic_one()
    {
        var first = new SingleNode(tools.Folder);
        var second = new SingleNode(tools.Folder);
        first.Write("first.properties", $"controller.quorum.voters=1@{first.Controller}", "controller.quorum.bootstrap.servers=");
        second.Write(
            "second.properties", "process.roles=controller", "node.id=2", $"listeners=CONTROLLER://{second.Controller}",
            $"controller.quorum.bootstrap.servers={first.Controller}");
        string[] format = ["kafka-storage", "format", "-t", ToolSteps.ClusterId, "-c"];
        await tools.SucceedAsync([.. format, "first.properties"]);
        await tools.SucceedAsync([.. format, "second.properties", "--no-initial-controllers"]);
        string[] quorum = ["kafka-metadata-quorum", "--bootstrap-server", first.Servers];
        string[] add = [.. quorum, "--command-config", "second.properties", "add-controller"];
        await tools.StartAsync("first", ["kafka-server-start", "first.properties"]);
        await tools.StartAsync("second", ["kafka-server-start", "second.properties"]);
        try
        {
            await tools.UntilAsync([.. quorum, "describe", "--status"], "\"id\": 2");
            await tools.UntilAsync(add, "doesn't support adding voter because the kraft.version feature is 0");

            string[] upgrade = ["kafka-features", "--bootstrap-server", first.Servers, "upgrade", "--feature", "kraft.version=1"];
            await tools.UntilAsync(upgrade, "upgraded to 1");

            await tools.UntilAsync(add, "Added controller 2");

            string directory = Basics.JavaProperties.Load(File.ReadAllText(Path.Combine(second.Data, "meta.properties")))["directory.id"];
            string[] remove = [.. quorum, "remove-controller", "--controller-id", "2", $"--controller-directory-id={directory}"];

            // The command is repeated until it fails because controller 2 is no longer a voter.
            await tools.UntilAsync(remove, "from the set of voters [ReplicaKey(id=1,");
        }
        finally
        {
            await tools.EndAsync("first");
            await tools.EndAsync("second");
        }
    }

    /// <summary>The first two rows of the table in note 8.4.</summary>
    [NeedsKafka]
    public async Task With_one_of_three_combined_nodes_down_writes_reads_and_groups_go_on()
    {
        CourseNotes.AssertSays("8.4", "| 0 | work | work | | 1 | work, after a few retries | work |");
        var topic = await TestTopic.CreateAsync(await CourseBanks.ServersAsync(clusters), TwoInSync, [1, 3, 2], [3, 1, 2]);
        await Task.WhenAll(topic.WriteAsync(0, ["before"]), topic.WriteAsync(1, ["before"]));
        await clusters.Real.KillAsync(1);
        try
        {
            await Task.WhenAll(topic.WriteAsync(0, ["after"]), topic.WriteAsync(1, ["after"]));

            Assert.Equal(["before", "after"], topic.Read(0, 2));
            Assert.Equal(["before", "after"], topic.Read(1, 2));
            Assert.True(topic.JoinsGroupBefore(topic.Name, Task.Delay(Patience.Limit, TestContext.Current.CancellationToken)));
        }
        finally
        {
            await clusters.Real.StartAsync(1);
        }

        await CourseBanks.ServersAsync(clusters);
    }

    /// <summary>The last row of the table in note 8.4, note 5.6, and 8.4/two-of-three-combined-nodes.</summary>
    [NeedsKafka]
    public async Task With_two_of_three_combined_nodes_down_writes_fail_and_no_leader_is_elected()
    {
        CourseNotes.AssertSays("8.4", "| 2 | fail | only from partitions that the last node already leads |");
        CourseNotes.AssertSays("8.4", "A consumer that starts now cannot join a group");
        CourseNotes.AssertSays("5.6", "writes with `acks=all` fail where it includes a stopped broker");
        var topic = await TestTopic.CreateAsync(await CourseBanks.ServersAsync(clusters), TwoInSync, [1, 3, 2], [3, 1, 2]);
        await topic.WriteAsync(1, ["before"]);
        try
        {
            await Patience.UntilAsync(TryLeaveOnlyNode3Async, "two nodes are killed while the cluster is whole");
            string group = await GroupOfNode3Async(topic.Name);

            // Longer than these clusters take to fence a broker and to shrink an ISR, were there a quorum to do it.
            const int TimeoutMs = 12_000;
            using var safe = topic.Producer(new() { Acks = Acks.All, MessageTimeoutMs = TimeoutMs });
            using var anyLeader = topic.Producer(new() { Acks = Acks.Leader, MessageTimeoutMs = TimeoutMs });

            var writes = Task.WhenAll(AssertTimesOutAsync(safe, new(topic.Name, 1)), AssertTimesOutAsync(anyLeader, new(topic.Name, 0)));
            Assert.False(topic.JoinsGroupBefore(group, writes), "A consumer got partitions from its group.");
            await writes;

            Assert.Equal(["before"], topic.Read(1, 1));
        }
        finally
        {
            await clusters.Real.StartAsync(1);
            await clusters.Real.StartAsync(2);
        }

        await CourseBanks.ServersAsync(clusters);
    }

    /// <summary>Note 3.4.</summary>
    [NeedsKafka]
    public async Task A_key_moves_from_partition_1_of_3_to_partition_2_of_4()
    {
        CourseNotes.AssertSays("3.4", "`truck-12` belongs to partition 1 of 3, but to partition 2 of 4.");
        string servers = await CourseBanks.ServersAsync(clusters);
        foreach (var (partitions, expected) in new[] { (3, 1), (4, 2) })
        {
            var topic = await TestTopic.CreateAsync(servers, [.. Enumerable.Repeat<List<int>>([1], partitions)]);
            await ProduceAsync(servers, topic.Name, "truck-12,Seoul\n");

            string printed = await ConsumeAsync(servers, topic.Name, 1, "--formatter-property", "print.partition=true");

            Assert.Equal($"Partition:{expected}\tSeoul\n", printed);
        }
    }

    /// <summary>Notes 1.4 and 4.5.</summary>
    [NeedsKafka]
    public async Task The_console_consumer_prints_offset_key_and_value_and_a_commit_overrides_from_beginning()
    {
        CourseNotes.AssertSays("1.4", "Offset:1 43 ORDERED Offset:2 42 PAID");
        CourseNotes.AssertSays("1.4", "reading starts there, even with `--from-beginning`");
        string servers = await CourseBanks.ServersAsync(clusters);
        var topic = await TestTopic.CreateAsync(servers, new List<int> { 1 });
        await ProduceAsync(servers, topic.Name, "42,ORDERED\n43,ORDERED\n42,PAID\n");
        string[] group = ["--group", topic.Name];
        string[] reset = ["--topic", topic.Name, "--reset-offsets", "--to-offset", "1", "--execute"];
        await tools.UntilAsync(["kafka-consumer-groups", "--bootstrap-server", servers, .. group, .. reset], "NEW-OFFSET");

        string printed = await ConsumeAsync(
            servers, topic.Name, 2, [.. group, "--formatter-property", "print.key=true", "--formatter-property", "print.offset=true"]);

        Assert.Equal("Offset:1\t43\tORDERED\nOffset:2\t42\tPAID\n", printed);
    }

    private static async Task AssertTimesOutAsync(IProducer<string, string> producer, TopicPartition partition)
    {
        var failure = await Assert.ThrowsAsync<ProduceException<string, string>>(() => producer.ProduceAsync(partition, new() { Value = "after" }));
        Assert.Equal(ErrorCode.Local_MsgTimedOut, failure.Error.Code);
    }

    /// <summary>Chapter 4 is about consumers. Elsewhere the lines are for a combined node, as in the course, except where note 7.4 says otherwise.</summary>
    private static SettingsRequest Request(string section, Dictionary<string, string> lines)
    {
        if (section.StartsWith("4.", StringComparison.Ordinal))
            return new("consumer", lines, Together: true);
        string roles = section == "7.4" ? "broker" : "broker,controller";
        return new("broker", KafkaSettings.NodesWith(lines).First(node => node["process.roles"] == roles), Together: true);
    }

    /// <summary>
    /// Kills nodes 1 and 2. False if a busy machine moved a leader or shrank an ISR just before, which nothing can undo without a quorum.
    /// </summary>
    private async Task<bool> TryLeaveOnlyNode3Async()
    {
        await clusters.Real.StartAsync(1);
        await clusters.Real.StartAsync(2);
        await CourseBanks.ServersAsync(clusters);
        await Task.WhenAll(clusters.Real.KillAsync(1), clusters.Real.KillAsync(2));

        await using var conversation = Converse();
        var metadata = await conversation.QuietlyAsync(new MetadataRequest { Topics = null }, broker: 3);
        return metadata.Topics.SelectMany(topic => topic.Partitions)
            .All(partition => partition.LeaderId == partition.ReplicaNodes[0] && partition.IsrNodes.Count == partition.ReplicaNodes.Count);
    }

    /// <summary>A group whose coordinator is alive. Consecutive digits hash to consecutive partitions of the offsets topic.</summary>
    private async Task<string> GroupOfNode3Async(string prefix)
    {
        await using var conversation = Converse();
        var request = new FindCoordinatorRequest { CoordinatorKeys = [.. "0123456789".Select(digit => prefix + digit)] };
        return (await conversation.QuietlyAsync(request, broker: 3)).Coordinators.First(coordinator => coordinator.NodeId == 3).Key;
    }

    private Conversation Converse() => new(clusters.Real, new Symbols(new Dictionary<string, string>()), "note");

    /// <summary>Sends lines of the form <c>key,value</c> with the console producer.</summary>
    private Task<string> ProduceAsync(string servers, string topic, string lines)
    {
        string[] keys = ["--reader-property", "parse.key=true", "--reader-property", "key.separator=,"];
        return tools.SucceedAsync(
            ["kafka-console-producer", "--bootstrap-server", servers, "--topic", topic, .. keys, .. ToolSteps.PatientProducer], lines);
    }

    private Task<string> ConsumeAsync(string servers, string topic, int count, params string[] options) => tools.SucceedAsync(
    [
        "kafka-console-consumer", "--bootstrap-server", servers, "--topic", topic, "--from-beginning",
        "--max-messages", count.ToString(CultureInfo.InvariantCulture), .. options,
    ]);

    /// <summary>What <c>kafka-log-dirs</c> says of the replicas of a topic with one partition, by broker.</summary>
    private async Task<Dictionary<int, (long Size, long OffsetLag)>> LogDirsAsync(string servers, string topic)
    {
        string output = await tools.SucceedAsync(["kafka-log-dirs", "--bootstrap-server", servers, "--describe", "--topic-list", topic]);
        using var json = JsonDocument.Parse(output[output.IndexOf('{', StringComparison.Ordinal)..]);
        var replicas = new Dictionary<int, (long Size, long OffsetLag)>();
        foreach (var broker in json.RootElement.GetProperty("brokers").EnumerateArray())
        {
            var folders = broker.GetProperty("logDirs").EnumerateArray();
            foreach (var replica in folders.SelectMany(folder => folder.GetProperty("partitions").EnumerateArray()))
                replicas[broker.GetProperty("broker").GetInt32()] = (replica.GetProperty("size").GetInt64(), replica.GetProperty("offsetLag").GetInt64());
        }

        return replicas;
    }
}
