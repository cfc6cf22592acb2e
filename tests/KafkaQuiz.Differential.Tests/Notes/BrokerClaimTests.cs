using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Confluent.Kafka;
using KafkaQuiz.Differential.Tests.Banks;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about a broker's settings file, identity, listeners and disks.</summary>
[Collection(nameof(OwnNodes))]
public sealed class BrokerClaimTests(KafkaTools tools) : IAsyncDisposable
{
    private readonly OwnNode _node = new(tools);

    private Conversation Kafka => _node.Conversation;

    public ValueTask DisposeAsync() => _node.DisposeAsync();

    [NeedsKafka]
    public async Task A_new_partition_goes_to_the_folder_with_the_fewest_and_old_ones_stay_when_a_disk_is_added()
    {
        string[] disks = [_node.Files.Data + "-a", _node.Files.Data + "-b", _node.Files.Data + "-c"];
        string metadata = $"metadata.log.dir={_node.Files.Data}";
        await _node.StartAsync(metadata, $"log.dirs={disks[0]},{disks[1]}");
        var large = await Kafka.TopicAsync("large", [[1]]);
        await Kafka.AppendAsync(large, Batch(new string('x', 900_000)));
        foreach (string name in new[] { "second", "third", "fourth" })
            await Kafka.TopicAsync(name, [[1]]);
        Assert.Equal([2, 2], disks[..2].Select(Partitions));

        await _node.StartAsync(metadata, $"log.dirs={string.Join(',', disks)}");
        Assert.Equal([2, 2, 0], disks.Select(Partitions));
        await Kafka.TopicAsync("new", [[1], [1]]);

        Assert.Equal([2, 2, 2], disks.Select(Partitions));
        Assert.All(disks, disk =>
        {
            var identity = Basics.JavaProperties.Load(File.ReadAllText(Path.Combine(disk, "meta.properties")));
            Assert.Equal((ToolSteps.ClusterId, "1"), (identity["cluster.id"], identity["node.id"]));
            Assert.Contains("directory.id", identity.Keys);
        });

        static int Partitions(string disk) => Directory.GetDirectories(disk, "note-*").Length;
    }

    [NeedsKafka]
    public async Task A_reassignment_moves_a_replica_with_its_records_to_another_folder_of_its_broker()
    {
        string[] disks = [_node.Files.Data, _node.Files.Data + "-b"];
        await _node.StartAsync($"log.dirs={string.Join(',', disks)}");
        var topic = await Kafka.TopicAsync("moved", [[1]]);
        await Kafka.AppendAsync(topic, Batch("trip"));
        string target = disks.Single(disk => !Holds(disk));
        var move = new { topic = topic.Name, partition = 0, replicas = (int[])[1], log_dirs = (string[])[target] };
        string file = Path.Combine(tools.Folder, "folders.json");
        string plan = JsonSerializer.Serialize(new { version = 1, partitions = new[] { move } });
        await File.WriteAllTextAsync(file, plan, TestContext.Current.CancellationToken);

        await tools.SucceedAsync(_node.Tool("kafka-reassign-partitions", "--reassignment-json-file", file, "--execute"));

        await Patience.UntilAsync(() => disks.Where(Holds).SequenceEqual([target]), "only the other folder has the replica");
        await Kafka.HoldsAsync(topic, "0:trip");

        bool Holds(string disk) => Directory.Exists(Path.Combine(disk, topic.Name + "-0"));
    }

    [NeedsKafka]
    public async Task Tiered_storage_takes_closed_segments_serves_those_past_local_retention_and_deletes_them_after_retention_ms()
    {
        CourseNotes.AssertSays("9.4", "moves closed segments to object storage and leaves `local.retention.ms` of them on the brokers");
        const long Hour = 3_600_000;
        string remote = Directory.CreateDirectory(_node.Files.Data + "-remote").FullName, plugin = _node.Files.Data + "-plugin";
        string[] compile =
        [
            "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", Path.Combine(JavaProgram.Home, "libs", "*"), "-d", plugin,
            CourseNotes.Program("FolderStorage.java"),
        ];
        await Shell.RunAsync(new ProcessStartInfo(JavaProgram.OfJdk("javac"), compile)).SucceedAsync();
        const string Metadata = "rlmm.config.remote.log.metadata";
        await _node.StartAsync(
            "remote.log.storage.system.enable=true", "remote.log.storage.manager.class.name=FolderStorage",
            $"remote.log.storage.manager.class.path={plugin}", $"rsm.config.folder={remote}", "remote.log.manager.task.interval.ms=100",
            $"remote.fetch.max.wait.ms={Patience.Milliseconds}", "remote.log.metadata.manager.listener.name=PLAINTEXT",
            $"{Metadata}.topic.num.partitions=1", $"{Metadata}.topic.replication.factor=1", $"{Metadata}.topic.min.isr=1",
            $"{Metadata}.initialization.retry.max.timeout.ms={Patience.Milliseconds}",
            $"{Metadata}.consume.wait.ms={Patience.Milliseconds}");
        var topic = await Kafka.TopicAsync(
            "tiered", [[1]], ("remote.storage.enable", "true"), ("retention.ms", "-1"), ("segment.ms", $"{200 * Hour}"));
        string local = Path.Combine(_node.Files.Data, topic.Name + "-0");

        // The segment at offset 0 is old, the one at 2 has a recent record, and the one at 4 is active.
        foreach (long hours in new[] { -500, -499, -199, 0, 2 })
            await Kafka.AppendAsync(topic, new Protocol.RecordBatchBuilder().Build([Record(null, "v", hours * Hour)]));
        await AlterAsync($"local.retention.ms={72 * Hour}");

        await Patience.UntilAsync(() => Offsets(remote) is [0, 2] && Offsets(local) is [2, 4], "the old segment has left the broker");
        Assert.Equal("2:v 3:v", LogSteps.TextOf(await Kafka.QuietlyAsync(FetchOf(topic, 2))));
        await Kafka.HoldsAsync(topic, "0:v 1:v");
        Assert.Equal([0], Offsets(remote, "*.read"));

        await AlterAsync($"retention.ms={100 * Hour}");
        Assert.Equal(2, await Kafka.MovedStartAsync(topic.Name));
        await Patience.UntilAsync(() => Offsets(remote) is [2], "the old segment is deleted");

        Task AlterAsync(string setting) =>
            tools.SucceedAsync(_node.Tool("kafka-configs", "--alter", "--topic", topic.Name, "--add-config", setting));

        static int[] Offsets(string folder, string pattern = "*.log") =>
        [
            .. Directory.GetFiles(folder, pattern)
                .Select(file => int.Parse(Path.GetFileNameWithoutExtension(file), CultureInfo.InvariantCulture)).Order(),
        ];
    }

    [NeedsKafka]
    public async Task Five_folders_with_three_recovery_threads_each_are_checked_by_fifteen_threads()
    {
        CourseNotes.AssertSays("9.5", "With 5 folders and a value of 3, 15 threads check at once.");
        await _node.StartAsync();
        var files = new SingleNode(tools.Folder);
        string[] disks = [.. Enumerable.Range(0, 5).Select(disk => $"{files.Data}-{disk}")];
        for (int partition = 0; partition < 4 * disks.Length; partition++)
            Directory.CreateDirectory(Path.Combine(disks[partition % disks.Length], $"trips-{partition}"));
        string[] settings =
        [
            "node.id=2", $"controller.quorum.bootstrap.servers={_node.Files.Controller}", $"log.dirs={string.Join(',', disks)}",
            "num.recovery.threads.per.data.dir=3",
        ];

        await using var broker = await NodeProcess.StartAsync(tools, files, settings);
        await broker.LogsAsync("Loaded 20 logs");

        Assert.Equal(15, broker.Log.Where(line => line.StartsWith("log-recovery-", StringComparison.Ordinal)).Distinct().Count());
    }

    [NeedsKafka]
    public async Task A_new_group_collects_members_and_assigns_nothing_during_the_initial_delay()
    {
        const int Hour = 3_600_000;
        await _node.StartAsync($"group.initial.rebalance.delay.ms={Hour}");
        await Kafka.CoordinatorAsync("new");
        var describe = new DescribeGroupsRequest { Groups = ["new"] };
        var joins = new List<Task>();
        foreach (string member in new[] { "first", "second" })
        {
            await Kafka.QuietlyAsync(new MetadataRequest { Topics = [] }, over: member);

            // Version 3 joins with a single request.
            joins.Add(Kafka.QuietlyAsync(GroupSteps.JoinOf("new", "", session: Hour / 2, rebalance: Hour), version: 3, over: member));
            await Kafka.UntilAsync(describe, response => response.Groups[0].Members.Count == joins.Count);
        }

        Assert.Equal("PreparingRebalance", (await Kafka.QuietlyAsync(describe)).Groups[0].GroupState);
        Assert.DoesNotContain(joins, join => join.IsCompleted);
    }

    [NeedsKafka]
    public async Task Only_a_clean_shutdown_leaves_a_marker_and_without_it_the_ends_of_the_logs_are_checked()
    {
        await _node.StartAsync();
        var topic = await Kafka.TopicAsync("kept", [[1]]);
        await Kafka.AppendAsync(topic, Batch("whole"));
        await Kafka.AppendAsync(topic, Batch("damaged"));
        string marker = Path.Combine(_node.Files.Data, ToolSteps.CleanShutdownMarker);
        Assert.False(File.Exists(marker));
        await _node.StopAsync(1);
        Assert.True(File.Exists(marker));

        await _node.StartAsync();
        await Kafka.HoldsAsync(topic, "0:whole 1:damaged");
        await _node.StopAsync(1);

        // What a power cut leaves behind: no marker, and a last batch that did not reach the disk whole.
        File.Delete(marker);
        using (var log = File.OpenWrite(Path.Combine(_node.Files.Data, topic.Name + "-0", "00000000000000000000.log")))
        {
            log.Seek(-2, SeekOrigin.End);
            log.WriteByte(0);
        }

        await _node.StartAsync();
        await Kafka.HoldsAsync(topic, "0:whole");
    }

    [NeedsKafka]
    public async Task New_defaults_for_partitions_spare_old_topics_but_a_new_size_limit_reaches_them()
    {
        await _node.StartAsync();
        await Kafka.CreateAsync("old");

        await _node.StartAsync(
            "num.partitions = 3", "#num.partitions=4", "!num.partitions=5", "message.max.bytes=5000", @"broker.rack=C:\kafka");
        await Kafka.CreateAsync("new");
        await Kafka.CreateAsync("explicit", partitions: 2);

        foreach (var (topic, partitions) in new[] { ("old", 1), ("new", 3), ("explicit", 2) })
            Assert.Equal(partitions, (await Kafka.ReplicasAsync(topic)).Count);
        await tools.UntilAsync(_node.Tool("kafka-configs", "--describe", "--all", "--topic", "old"), " max.message.bytes=5000 ");
        await tools.UntilAsync(_node.Tool("kafka-configs", "--describe", "--all", "--broker", "1"), " broker.rack=C:kafka ");
    }

    [NeedsKafka]
    public async Task A_client_is_told_the_advertised_address_of_its_listener_and_fails_if_that_is_wrong()
    {
        var (inside, controller) = (_node.Files.Servers, _node.Files.Controller);
        var (outside, wrong) = (SingleNode.ReserveAddress(), SingleNode.ReserveAddress());
        await _node.StartAsync(
            $"listeners=INSIDE://{inside},OUTSIDE://{outside},CONTROLLER://{controller}",
            $"advertised.listeners=INSIDE://{inside},OUTSIDE://{wrong}",
            "listener.security.protocol.map=INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT", "inter.broker.listener.name=INSIDE");
        var topic = await Kafka.TopicAsync("reached", [[1]]);

        Assert.Equal(inside, await AdvertisedAtAsync(inside));
        Assert.Equal(wrong, await AdvertisedAtAsync(outside));

        // The test must not go on in the producer's callback thread: disposing the producer waits for that thread.
        var refused = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var producer = new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = outside })
            .SetLogHandler((_, _) => { })
            .SetErrorHandler((_, error) =>
            {
                if (error.Reason.Contains($"{wrong} failed", StringComparison.Ordinal))
                    refused.TrySetResult();
            })
            .Build();
        producer.Produce(topic.Name, new() { Value = "lost" });
        await refused.Task.WaitAsync(Patience.Limit, TestContext.Current.CancellationToken);
        await Kafka.HoldsAsync(topic, "");

        static async Task<string> AdvertisedAtAsync(string listener)
        {
            var cancel = TestContext.Current.CancellationToken;
            var address = IPEndPoint.Parse(listener);
            await using var connection = await KafkaConnection.OpenAsync(address, new() { Timeout = Patience.Limit }, cancel);
            var broker = Assert.Single((await connection.SendAsync(new MetadataRequest { Topics = [] }, null, cancel)).Brokers);
            return $"{broker.Host}:{broker.Port}";
        }
    }

    /// <summary>A folder fails when the broker cannot write to it, here at its next checkpoint: it is gone, or has no space left.</summary>
    [NeedsKafka]
    public async Task A_broker_survives_a_failed_folder_unless_it_is_the_first_which_holds_its_metadata_or_the_last()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux has /dev/full");
        CourseNotes.AssertSays("9.6", "ERROR Shutdown broker because all log dirs in /data/kafka have failed");
        CourseNotes.AssertSays("9.6", "By default that is the first folder in `log.dirs`");
        await _node.StartAsync();
        var brokers = SingleNode.Several(tools.Folder, 2);
        string[] common =
        [
            $"controller.quorum.bootstrap.servers={_node.Files.Controller}", "log.initial.task.delay.ms=0",
            "log.flush.offset.checkpoint.interval.ms=100",
        ];
        var (first, second, only) = (brokers[0].Data, brokers[0].Data + "-b", brokers[1].Data);
        await using var several = await NodeProcess.StartAsync(
            tools, brokers[0], ["node.id=2", $"log.dirs={first},{second},{first}-c", .. common]);
        await using var single = await NodeProcess.StartAsync(
            tools, brokers[1], ["node.id=3", $"metadata.log.dir={only}-metadata", .. common]);
        await several.LogsAsync("Kafka Server started");
        await single.LogsAsync("Kafka Server started");
        string[] create = ["--create", "--topic", "trips", "--replica-assignment", "2,2,2"];
        await tools.SucceedAsync(_node.Tool("kafka-topics", create));
        await tools.UntilAsync(_node.Tool("kafka-get-offsets", "--topic", "trips"), "trips:0:0\ntrips:1:0\ntrips:2:0");
        int lost = Enumerable.Range(0, 3).Single(partition => Directory.Exists(Path.Combine(second, $"trips-{partition}")));
        int kept = (lost + 1) % 3;

        Directory.Move(second, second + "-failed");
        await Kafka.DescribedAsync("trips", 1, partition => partition.LeaderId == (partition.PartitionIndex == lost ? -1 : 2));
        await tools.UntilAsync(_node.Tool("kafka-get-offsets", "--topic-partitions", $"trips:{kept}"), $"trips:{kept}:0");

        Directory.Move(first, first + "-failed");
        await several.LogsAsync($"Shutdown broker because the metadata log dir {first} has failed");
        await Patience.UntilAsync(() => TryFill(only), "the next checkpoint finds no space");
        await single.LogsAsync($"ERROR Shutdown broker because all log dirs in {only} have failed");
        await Patience.UntilAsync(() => several.HasEnded && single.HasEnded, "both brokers have stopped");
    }

    /// <summary>Sends the next checkpoint to the device that is always full. False while the broker is writing one.</summary>
    private static bool TryFill(string folder)
    {
        try
        {
            File.CreateSymbolicLink(Path.Combine(folder, "recovery-point-offset-checkpoint.tmp"), "/dev/full");
            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }
}
