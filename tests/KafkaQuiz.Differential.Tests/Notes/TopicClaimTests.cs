using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;
using KafkaQuiz.Replays.LocalKafka;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about topics, their files, retention and compaction, tried on one node.</summary>
[Collection(nameof(OwnNodes))]
public sealed class TopicClaimTests(SharedNode shared, KafkaTools tools) : IClassFixture<SharedNode>
{
    private const long Hour = 3_600_000;

    private static readonly (string, string) SmallestSegments = ("segment.bytes", "1048576");

    /// <summary>Two of these fit into the smallest segment.</summary>
    private static readonly byte[] Large = Batch(new string('x', 400_000));

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private OwnNode Node => shared.Node;

    private Conversation Kafka => Node.Conversation;

    [NeedsKafka]
    public async Task A_name_has_up_to_249_Latin_letters_digits_dots_underscores_and_hyphens_and_its_case_matters()
    {
        foreach (string name in new[] { new string('n', 249), "Seats.2_a-b", "seats.2_a-b" })
            Assert.Equal(ErrorCode.None, await Kafka.CreateAsync(name));
        foreach (string name in new[] { new string('n', 250), "two words", "좌석", "a/b" })
            Assert.Equal(ErrorCode.InvalidTopicException, await Kafka.CreateAsync(name));
    }

    [NeedsKafka]
    public async Task No_request_tool_option_or_setting_renames_a_topic()
    {
        CourseNotes.AssertSays("3.2", "Topics cannot be renamed");
        var topic = await Kafka.TopicAsync("named", [[1]]);

        string requests = await tools.SucceedAsync(Node.Tool("kafka-broker-api-versions"));
        var help = await tools.RunAsync(["kafka-topics", "--help"]);
        string settings = await tools.SucceedAsync(Node.Tool("kafka-configs", "--describe", "--all", "--topic", topic.Name));

        var aboutTopics = requests.Split('\n', StringSplitOptions.TrimEntries).Select(line => line.Split('(')[0])
            .Where(name => name.Contains("Topic", StringComparison.Ordinal));
        Assert.Equal(["CreateTopics", "DeleteTopics", "DescribeTopicPartitions"], aboutTopics);
        Assert.Contains("--alter", help.Output + help.Errors, StringComparison.Ordinal);
        Assert.DoesNotContain("rename", requests + help.Output + help.Errors, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotMatch(@"name\S*=", settings);
    }

    [NeedsKafka]
    public async Task A_broker_no_longer_offers_the_first_versions_of_the_fetch_request()
    {
        CourseNotes.AssertSays("2.2", "4.x brokers have dropped old versions of the protocol");

        Assert.Contains("Fetch(1): 4 to ", await tools.SucceedAsync(Node.Tool("kafka-broker-api-versions")), StringComparison.Ordinal);
    }

    [NeedsKafka]
    public async Task The_console_consumer_takes_the_deprecated_option_property_for_formatter_property()
    {
        CourseNotes.AssertSays("1.4", "(the option's deprecated name is `--property`)");
        var topic = await Kafka.TopicAsync("formatted", [[1]]);
        await Kafka.AppendAsync(topic, Batch("ORDERED"));
        string[] first = ["--topic", topic.Name, "--partition", "0", "--offset", "0", "--max-messages", "1"];

        var run = await tools.RunAsync(Node.Tool("kafka-console-consumer", [.. first, "--property", "print.offset=true"]));

        Assert.EndsWith("Offset:0\tORDERED\n", run.Output, StringComparison.Ordinal);
        Assert.Matches("--property is deprecated .* Use --formatter-property instead", run.Output + run.Errors);
    }

    [NeedsKafka]
    public async Task In_a_terminal_the_console_producer_prints_its_prompt_before_anything_is_typed()
    {
        Assert.SkipUnless(ExamplePrograms.HasPython, "Debian's python3-confluent-kafka is not installed");
        CourseNotes.AssertSays("6.3", "The `>` prompt means that it is waiting for input.");
        string[] command = Node.Tool(KafkaHome.Find(out _)!.Tool("kafka-console-producer")!, "--topic", "greetings");

        // The tool prompts only in a terminal, which .NET cannot open. Ctrl+D is typed once the prompt is there.
        string[] printed = await ExamplePrograms.RunAsync("python", $"""
            import os, pty, subprocess, sys
            screen, terminal = pty.openpty()
            producer = subprocess.Popen({JsonSerializer.Serialize(command)}, stdin=terminal, stdout=terminal)
            os.close(terminal)
            shown = b""
            while not shown.endswith(b">"):
                shown += os.read(screen, 4096)
            print(shown.decode())
            os.write(screen, bytes([4]))
            sys.exit(producer.wait())
            """, tools.Folder);

        Assert.Equal(">", printed[^1]);
    }

    [NeedsKafka]
    public async Task If_not_exists_avoids_the_error_for_a_name_that_is_taken()
    {
        string[] create = Node.Tool("kafka-topics", "--create", "--topic", "greetings");
        await tools.SucceedAsync(create);

        Assert.Equal(1, (await tools.RunAsync(create)).Code);
        await tools.SucceedAsync([.. create, "--if-not-exists"]);
    }

    [NeedsKafka]
    public async Task A_producer_or_a_consumer_creates_a_missing_topic_with_the_defaults_even_after_it_was_deleted()
    {
        await tools.SucceedAsync(Node.Tool("kafka-console-producer", ["--topic", "cofee", .. ToolSteps.PatientProducer]), "latte\n");
        var misspelt = await Kafka.FindAsync("cofee");
        Assert.Equal([[1]], await Kafka.ReplicasAsync("cofee"));
        await Kafka.HoldsAsync(misspelt, "0:latte");

        string[] consumer = Node.Tool(
            "kafka-console-consumer", "--topic", "cofee", "--from-beginning", "--command-property", "metadata.max.age.ms=100");
        await tools.StartAsync("reader", consumer, "latte");
        try
        {
            await tools.SucceedAsync(Node.Tool("kafka-topics", "--delete", "--topic", "cofee"));
            await Patience.UntilAsync(async () => (await Kafka.FindAsync("cofee")).Id != misspelt.Id, "the topic is created again");
            await tools.UntilAsync(Node.Tool("kafka-get-offsets", "--topic", "cofee"), "cofee:0:0");
        }
        finally
        {
            await tools.EndAsync("reader");
        }
    }

    [NeedsKafka]
    public async Task The_console_consumer_is_a_new_group_at_each_start_and_skips_old_records_unless_told_otherwise()
    {
        var topic = await Kafka.TopicAsync("console", [[1]]);
        await Kafka.AppendAsync(topic, Batch("old"));
        string[] consumer = Node.Tool("kafka-console-consumer", "--topic", topic.Name, "--max-messages", "1");

        string[] committing = [.. consumer, "--from-beginning", "--command-property", "enable.auto.commit=true"];
        Assert.Equal("old\n", await tools.SucceedAsync(committing));
        Assert.Equal("old\n", await tools.SucceedAsync(committing));
        Assert.Equal($"{topic.Name}:0:1\n", await tools.SucceedAsync(Node.Tool("kafka-get-offsets", "--topic", topic.Name)));

        // Nothing tells when it has found the end, so records keep coming until it has printed one.
        var reading = tools.SucceedAsync(consumer);
        await Patience.UntilAsync(
            async () =>
            {
                await Kafka.AppendAsync(topic, Batch("new"));
                return reading.IsCompleted;
            },
            "the consumer prints a record");
        Assert.Equal("new\n", await reading);
    }

    [NeedsKafka]
    public async Task A_dry_run_shows_the_new_offset_and_only_execute_commits_it()
    {
        var topic = await TestTopic.CreateAsync(Node.BootstrapServers, new List<int> { 1 });
        await topic.WriteAsync(0, ["a", "b", "c"]);
        await Kafka.CoordinatorAsync(topic.Name);
        string[] reset = Node.Tool("kafka-consumer-groups", "--group", topic.Name, "--topic", topic.Name, "--reset-offsets");
        await tools.SucceedAsync([.. reset, "--to-offset", "1", "--execute"]);

        Assert.Matches($@"{topic.Name} +0 +3\s", await tools.SucceedAsync([.. reset, "--to-latest", "--dry-run"]));
        Assert.Equal(1, topic.Committed());

        await tools.SucceedAsync([.. reset, "--to-latest", "--execute"]);
        Assert.Equal(3, topic.Committed());
    }

    [NeedsKafka]
    public async Task A_fetch_is_answered_when_enough_data_is_there_or_its_time_is_up()
    {
        var topic = await Kafka.TopicAsync("polled", [[1]]);
        int twoBatches = 2 * Batch("a").Length;
        await Kafka.QuietlyAsync(new MetadataRequest { Topics = [] }, over: "waiting");
        var waiting = Kafka.QuietlyAsync(FetchOf(topic, 0, wait: Patience.Milliseconds, minBytes: twoBatches), over: "waiting");

        Assert.Equal("", LogSteps.TextOf(await Kafka.QuietlyAsync(FetchOf(topic, 0, wait: 50))));
        await Kafka.AppendAsync(topic, Batch("a"));
        Assert.Equal("0:a", LogSteps.TextOf(await Kafka.QuietlyAsync(FetchOf(topic, 0, wait: 50, minBytes: twoBatches))));
        Assert.False(waiting.IsCompleted);

        await Kafka.AppendAsync(topic, Batch("b"));
        Assert.Equal("0:a 1:b", LogSteps.TextOf(await waiting));
    }

    [NeedsKafka]
    public async Task A_batch_that_is_sent_again_is_stored_twice_unless_it_is_numbered_and_numbers_keep_the_order()
    {
        var topic = await Kafka.TopicAsync("resent", [[1]]);
        var request = new InitProducerIdRequest { TransactionalId = null, TransactionTimeoutMs = 60_000 };
        long producer = (await Kafka.UntilAsync(request, response => response.ErrorCode == ErrorCode.None)).ProducerId;

        foreach (byte[] batch in new[] { Batch("plain"), Batch("plain"), Numbered(0), Numbered(0) })
            await Kafka.AppendAsync(topic, batch);
        Assert.Equal(ErrorCode.OutOfOrderSequenceNumber, await Kafka.WriteAsync(ProduceOf(topic, Numbered(2))));
        foreach (int sequence in new[] { 1, 2, 3, 4, 0 })
            await Kafka.AppendAsync(topic, Numbered(sequence));

        await Kafka.HoldsAsync(topic, "0:plain 1:plain 2:n0 3:n1 4:n2 5:n3 6:n4");

        byte[] Numbered(int sequence) =>
            new RecordBatchBuilder { ProducerId = producer, ProducerEpoch = 0, BaseSequence = sequence }
                .Build([Record(null, $"n{sequence}")]);
    }

    [NeedsKafka]
    public async Task Max_message_bytes_is_a_limit_of_each_topic()
    {
        var usual = await Kafka.TopicAsync("usual", [[1]]);
        var photos = await Kafka.TopicAsync("photos", [[1]], ("max.message.bytes", "3000000"));
        byte[] photo = Batch(new string('x', 2_000_000));

        Assert.Equal(ErrorCode.MessageTooLarge, await Kafka.WriteAsync(ProduceOf(usual, photo)));
        await Kafka.AppendAsync(photos, photo);
    }

    [NeedsKafka]
    public async Task Each_partition_has_a_folder_of_segments_that_are_named_after_their_first_offset_and_roll_by_size_or_age()
    {
        var topic = await Kafka.TopicAsync("rolled", [[1], [1]], SmallestSegments, ("segment.ms", "60000"));
        for (int batch = 0; batch < 5; batch++)
            await Kafka.AppendAsync(topic, Large);
        foreach (long after in new[] { 0, 1000, 2000, Hour })
            await Kafka.AppendAsync(topic, At(after), partition: 1);

        Assert.Equal(["00000000000000000000.log", "00000000000000000002.log", "00000000000000000004.log"], Files(topic.Name, "*.log"));
        Assert.Equal(["00000000000000000000.log", "00000000000000000003.log"], Files(topic.Name, "*.log", partition: 1));
    }

    [NeedsKafka]
    public async Task The_index_has_an_entry_for_about_every_4_KB_and_reserves_10_MB_while_its_segment_is_active()
    {
        var topic = await Kafka.TopicAsync("indexed", [[1]]);
        byte[] batch = Batch(new string('x', 500), new string('y', 500));
        for (int count = 0; count < 20; count++)
            await Kafka.AppendAsync(topic, batch);
        string segment = Path.Combine(Node.Files.Data, topic.Name + "-0", "00000000000000000000");

        Assert.Equal(10 << 20, new FileInfo(segment + ".index").Length);
        Assert.InRange(new FileInfo(segment + ".timeindex").Length, (10 << 20) - 12, 10 << 20);
        string log = await tools.SucceedAsync(["kafka-dump-log", "--files", segment + ".log"]);
        Assert.Contains("baseOffset: 2 lastOffset: 3 count: 2 ", log, StringComparison.Ordinal);

        // Four batches are just over 4 KB. An entry has the last offset of a batch, and the position at which the batch starts.
        string index = await tools.SucceedAsync(["kafka-dump-log", "--files", segment + ".index"]);
        Assert.Equal(
            [.. Enumerable.Range(1, 4).Select(entry => $"offset: {(8 * entry) + 1} position: {4 * entry * batch.Length}")],
            index.Split('\n').Where(line => line.StartsWith("offset:", StringComparison.Ordinal)));
    }

    [NeedsKafka]
    public async Task The_reserved_part_of_an_index_takes_no_space_on_the_disk()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "The note describes Linux");
        CourseNotes.AssertSays("5.3", "look like 10 MB each, but that is only reserved space. `du` shows what is actually used.");
        var topic = await Kafka.TopicAsync("sparse", [[1]]);
        await Kafka.AppendAsync(topic, Batch("small"));
        var folder = new DirectoryInfo(Path.Combine(Node.Files.Data, topic.Name + "-0"));

        using var du = Process.Start(new ProcessStartInfo("du", ["-sk", folder.FullName]) { RedirectStandardOutput = true })!;
        string printed = await du.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken);

        Assert.InRange(folder.GetFiles("*index").Sum(file => file.Length), 19 << 20, 20 << 20);
        Assert.InRange(int.Parse(printed.Split('\t')[0], CultureInfo.InvariantCulture), 0, 1024);
    }

    [NeedsKafka]
    public async Task A_broker_maps_the_two_indexes_of_each_segment_into_memory()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux lists the mappings in /proc");
        CourseNotes.AssertSays("5.8", "for each segment a broker maps 2 index files into memory");
        var topic = await Kafka.TopicAsync("mapped", [[1]], SmallestSegments);
        for (int count = 0; count < 5; count++)
            await Kafka.AppendAsync(topic, Large);

        var mapped = File.ReadLines($"/proc/{tools.ProcessId}/maps")
            .Where(line => line.Contains($"/{topic.Name}-0/", StringComparison.Ordinal))
            .Select(line => line[(line.LastIndexOf('/') + 1)..]).Distinct().Order(StringComparer.Ordinal).ToList();

        Assert.Equal(3, Files(topic.Name, "*.log").Count);
        Assert.Equal(6, mapped.Count);
        Assert.Equal(Files(topic.Name, "*index"), mapped);
    }

    /// <summary>A small program maps a broker's index, since a JVM that runs out of mappings may crash instead of reporting it.</summary>
    [NeedsKafka]
    public async Task A_process_can_map_an_index_only_until_it_has_max_map_count_mappings()
    {
        Assert.SkipUnless(ExamplePrograms.HasPython, "Debian's python3-confluent-kafka is not installed");
        CourseNotes.AssertSays("5.8", "Linux limits the number of such mappings by `vm.max_map_count`");
        long limit = long.Parse(File.ReadLines("/proc/sys/vm/max_map_count").First(), CultureInfo.InvariantCulture);
        Assert.SkipWhen(limit > 1 << 20, "This machine allows too many memory mappings to use them up");
        var topic = await Kafka.TopicAsync("exhausted", [[1]]);
        string index = Path.Combine(Node.Files.Data, topic.Name + "-0", "00000000000000000000.index");

        // Python's own mmap keeps a file descriptor for each mapping. Some are released at the end, so that Python can go on.
        string[] printed = await ExamplePrograms.RunAsync("python", $"""
            import collections, ctypes, errno, mmap, os
            libc = ctypes.CDLL(None, use_errno=True)
            libc.mmap.restype = ctypes.c_long
            index = os.open({JsonSerializer.Serialize(index)}, os.O_RDONLY)
            size, zero = ctypes.c_size_t(1), ctypes.c_long(0)
            count, last = len(open("/proc/self/maps").readlines()), collections.deque(maxlen=20)
            while count < 2 * {limit} and (address := libc.mmap(None, size, mmap.PROT_READ, mmap.MAP_SHARED, index, zero)) != -1:
                count += 1
                last.append(address)
            error = ctypes.get_errno()
            for address in last:
                libc.munmap(ctypes.c_long(address), size)
            print(errno.errorcode.get(error), count, sep="\n")
            """, tools.Folder);

        Assert.Equal("ENOMEM", printed[0]);
        Assert.InRange(long.Parse(printed[1], CultureInfo.InvariantCulture), limit - 20, limit + 20);
    }

    [NeedsKafka]
    public async Task A_broker_keeps_a_file_open_for_each_partition()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux lists the open files in /proc");
        CourseNotes.AssertSays("3.3", "brokers keep more files open");
        foreach (int partitions in new[] { 1, 10 })
        {
            var topic = await Kafka.TopicAsync($"open-{partitions}", [.. Enumerable.Repeat<int[]>([1], partitions)]);

            var open = new DirectoryInfo($"/proc/{tools.ProcessId}/fd").GetFileSystemInfos().Select(file => file.LinkTarget ?? "")
                .Where(file => file.Contains($"/{topic.Name}-", StringComparison.Ordinal) && Path.GetExtension(file) == ".log");

            Assert.Equal(partitions, open.Distinct().Count());
        }
    }

    /// <summary>
    /// Linux counts the bytes that a process had to get from a disk. Other threads of the JVM read too, and pages can leave or stay in
    /// the cache for reasons of their own, so each step is repeated until nothing has disturbed it.
    /// </summary>
    [NeedsKafka]
    public async Task New_records_are_served_without_a_disk_read_and_those_that_left_the_page_cache_come_from_the_disk_once()
    {
        CourseNotes.AssertSays("9.1", "Consumers that keep up are served from the cache.");
        CourseNotes.AssertSays("9.1", "have to come from the disk, and then need room in the same cache");
        CourseNotes.AssertSays("5.2", "consumers that keep up do not wait for a disk");
        const string Evict = """dd if=/dev/null of="$1" oflag=nocache conv=notrunc,fdatasync count=0 status=none""";
        const int Most = 300_000;
        string probe = Path.Combine(tools.Folder, "probe");
        await File.WriteAllBytesAsync(probe, RandomNumberGenerator.GetBytes(Large.Length), Cancel);
        var (code, counters) = await Shell.RunAsync(Evict + """ && cat "$1" >/dev/null && cat /proc/$$/io""", probe);
        Assert.SkipUnless(code == 0 && ReadBytes(counters) > Most, "Reads from the disk cannot be counted on this file system");
        var topic = await Kafka.TopicAsync("paged", [[1]]);
        string segment = Path.Combine(Node.Files.Data, topic.Name + "-0", "00000000000000000000.log");
        long offset = -1;

        await Patience.UntilAsync(async () => await WriteAndFetchAsync(isEvicted: false) == 0, "a new record needs no disk read");
        await Patience.UntilAsync(
            async () => await WriteAndFetchAsync(isEvicted: true) > Most && await FetchAsync() == 0, "an old one needs a single read");

        async Task<long> WriteAndFetchAsync(bool isEvicted)
        {
            // Random digits, so that a file system that compresses has as much to read.
            await Kafka.AppendAsync(topic, Batch(RandomNumberGenerator.GetHexString(2 * Large.Length)));
            offset++;
            if (isEvicted)
                await Shell.RunAsync(Evict, segment).SucceedAsync();
            return await FetchAsync();
        }

        async Task<long> FetchAsync()
        {
            string file = $"/proc/{tools.ProcessId}/io";
            long before = ReadBytes(await File.ReadAllTextAsync(file, Cancel));
            Assert.Single(LogSteps.BatchesOf(await Kafka.QuietlyAsync(FetchOf(topic, offset))));
            return ReadBytes(await File.ReadAllTextAsync(file, Cancel)) - before;
        }

        static long ReadBytes(string counters) =>
            long.Parse(counters.Split("read_bytes: ")[1].Split('\n')[0], CultureInfo.InvariantCulture);
    }

    /// <summary>The recovery point of a log is the offset up to which the broker has flushed it.</summary>
    [NeedsKafka]
    public async Task A_record_is_acknowledged_and_read_before_it_is_flushed_unless_the_topic_asks_for_a_flush()
    {
        CourseNotes.AssertSays("9.1", "The broker responds at that point; the operating system writes to the disk later.");
        var cached = await Kafka.TopicAsync("cached", [[1]]);
        await Kafka.AppendAsync(cached, Batch("trip"));
        await Kafka.HoldsAsync(cached, "0:trip");
        var flushed = await Kafka.TopicAsync("flushed", [[1]], ("flush.messages", "1"));
        await Kafka.AppendAsync(flushed, Batch("trip"));

        // A checkpoint that has the later write is also later than the first.
        string checkpoint = Path.Combine(Node.Files.Data, "recovery-point-offset-checkpoint");
        await Patience.UntilAsync(() => File.ReadLines(checkpoint).Contains($"{flushed.Name} 0 1"), "the flush is in the checkpoint");

        Assert.Contains($"{cached.Name} 0 0", File.ReadLines(checkpoint));
    }

    [NeedsKafka]
    public async Task Retention_deletes_whole_segments_read_or_not_once_their_newest_record_is_old_and_offsets_go_on()
    {
        var topic = await Kafka.TopicAsync(
            "expired", [[1]], ("retention.ms", "-1"), ("segment.ms", $"{200 * Hour}"), ("file.delete.delay.ms", $"{Hour}"));

        // The first segment is old, the second has an old and a recent record, and the third is active.
        foreach (long hours in new[] { -500, -499, -199, 0, 2 })
            await Kafka.AppendAsync(topic, At(hours * Hour));
        Assert.Equal(3, Files(topic.Name, "*.log").Count);
        await AlterAsync(topic.Name, $"retention.ms={72 * Hour}");

        Assert.Equal(2, await Kafka.MovedStartAsync(topic.Name));
        await Patience.UntilAsync(() => Files(topic.Name, "*.log.deleted").Count == 1, "the file waits for its deletion");
        Assert.Equal("2:v 3:v", LogSteps.TextOf(await Kafka.QuietlyAsync(FetchOf(topic, 2))));
        Assert.Equal($"{topic.Name}:0:5\n", await tools.SucceedAsync(Node.Tool("kafka-get-offsets", "--topic", topic.Name)));
    }

    [NeedsKafka]
    public async Task Retention_bytes_applies_to_each_partition_before_the_time_is_up_and_keeps_at_least_that_much()
    {
        var topic = await Kafka.TopicAsync("limited", [[1], [1]], SmallestSegments);
        foreach (int partition in new[] { 0, 0, 0, 0, 0, 0, 1, 1, 1 })
            await Kafka.AppendAsync(topic, Large, partition: partition);

        await AlterAsync(topic.Name, "retention.bytes=1000000");

        Assert.Equal(2, await Kafka.MovedStartAsync(topic.Name));
        await Patience.UntilAsync(() => Files(topic.Name, "*.log").Count == 2, "two segments with 1.6 MB are left");
        Assert.Equal(["00000000000000000000.log", "00000000000000000002.log"], Files(topic.Name, "*.log", partition: 1));
    }

    [NeedsKafka]
    public async Task Compaction_keeps_the_newest_value_of_each_key_at_its_offset_and_refuses_records_without_a_key()
    {
        var topic = await Kafka.TopicAsync("stock", [[1]], ("cleanup.policy", "compact"), ("segment.ms", "60000"));
        Assert.Equal(ErrorCode.InvalidRecord, await Kafka.WriteAsync(ProduceOf(topic, Batch("no key"))));
        (string Key, string? Value)[] changes =
            [("apples", "5"), ("pears", "1"), ("apples", "7"), ("pears", "2"), ("plums", "3"), ("plums", null)];
        foreach (var (key, value) in changes)
            await Kafka.AppendAsync(topic, new RecordBatchBuilder().Build([Record(key, value)]));

        // The active segment is never compacted.
        await Kafka.AppendAsync(topic, new RecordBatchBuilder().Build([Record("figs", "1", Hour)]));

        await Kafka.HoldsAsync(topic, "2:apples=7 3:pears=2 5:plums=null");
    }

    /// <summary>A batch of one record, so many milliseconds after yesterday.</summary>
    private static byte[] At(long after) => new RecordBatchBuilder().Build([Record(null, "v", after)]);

    private List<string> Files(string topic, string pattern, int partition = 0) =>
    [
        .. new DirectoryInfo(Path.Combine(Node.Files.Data, $"{topic}-{partition}")).GetFiles(pattern)
            .Select(file => file.Name).Order(StringComparer.Ordinal),
    ];

    private Task<string> AlterAsync(string topic, string setting) =>
        tools.SucceedAsync(Node.Tool("kafka-configs", "--alter", "--topic", topic, "--add-config", setting));
}
