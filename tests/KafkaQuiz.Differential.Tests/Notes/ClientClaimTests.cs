using System.Globalization;
using Confluent.Kafka;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about producers and consumers, held against what the Java client did in <see cref="ClientRun"/>.</summary>
[Collection(nameof(OwnNodes))]
public sealed class ClientClaimTests(ClientRun seen, KafkaTools tools) : IClassFixture<ClientRun>
{
    [NeedsKafka]
    public void Records_of_two_producers_are_appended_unchanged_and_numbered_from_0_whatever_their_timestamps()
    {
        Assert.Equal("[0 A-12 booked, 1 null earlier, 2 null null]", seen["records"]);
        Assert.Equal("7", seen["header"]);
        Assert.Equal("true", seen["timestamp is the time of sending"]);
        Assert.Equal("-60000", seen["own timestamp"]);
        Assert.Contains("Topic cannot be null", seen["no topic"], StringComparison.Ordinal);
    }

    [NeedsKafka]
    public void The_hash_of_the_serialized_key_decides_the_partition_and_an_empty_string_is_a_key()
    {
        CourseNotes.AssertSays("3.4", $"The hash of `truck-7` is {seen["hash of truck-7"]};");
        string[] keys = ["truck-7", "truck-12", "truck-8", "truck-3"];
        Assert.Equal(["[0]", "[1]", "[2]", "[2]"], keys.Select(key => seen[$"partitions of {key}"]));
        Assert.Equal("1", seen["partitions that the empty key uses"]);
        Assert.Equal("false", seen["7 goes where \"7\" goes"]);
    }

    [NeedsKafka]
    public void Stored_records_stay_where_they_are_when_a_topic_grows()
    {
        Assert.Equal("100", seen["truck-12 in partition 1"]);
        Assert.Equal("1", seen["truck-12 in partition 2"]);
    }

    /// <summary>With their headers, 16 records of 1,000 bytes can fill 16 KB.</summary>
    [NeedsKafka]
    public void Without_a_key_the_producer_stays_for_a_batch_size_and_reaches_every_partition() =>
        Assert.InRange(Number("fewest kilobytes before a switch"), 16, int.MaxValue - 1);

    [NeedsKafka]
    public void A_partition_number_overrides_the_partitioner_which_overrides_the_key()
    {
        Assert.Equal("[2, 2, 2]", seen["round robin with a partition"]);
        Assert.Matches(@"^\[(\d), (?!\1)(\d), (?!\1|\2)(\d), \1, \2, \3\]$", seen["round robin with a key"]);
        Assert.Equal("truck-7", seen["ignored key in partition 1"]);
    }

    [NeedsKafka]
    public void Send_returns_before_the_record_is_stored_and_flush_and_close_wait_for_it()
    {
        Assert.Equal("false 0", seen["after send"]);
        Assert.Equal("true 1", seen["after flush"]);
        Assert.Equal("true 2", seen["after close"]);
        Assert.Contains("after producer has been closed", seen["send after close"], StringComparison.Ordinal);
        Assert.Equal("6", seen["after four threads"]);
    }

    [NeedsKafka]
    public void The_caller_serializes_and_a_callback_that_waits_stops_the_sender_thread_until_the_buffer_is_full()
    {
        Assert.Equal("main", seen["thread of the serializer"]);
        Assert.Equal("kafka-producer-network-thread | p", seen["thread of the callback"]);
        Assert.Equal("1", seen["stored while a callback waits"]);
        Assert.Matches("Failed to allocate .* within the configured max blocking time 200 ms", seen["full buffer"]);
        Assert.StartsWith("[1, 2, 3", seen["offsets in the order of the callbacks"], StringComparison.Ordinal);
    }

    [NeedsKafka]
    public void A_full_batch_leaves_before_linger_ms_and_batches_for_one_leader_share_a_request()
    {
        Assert.Equal("16", seen["kilobytes that left a lingering producer"]);
        Assert.Equal("3.0", seen["records per request"]);
    }

    [NeedsKafka]
    public async Task Batches_stay_compressed_and_waiting_for_each_record_makes_batches_of_one_that_gain_nothing()
    {
        var together = Assert.Single(await BatchesAsync("together"));
        var single = await BatchesAsync("single");

        Assert.Equal((10, Protocol.CompressionType.Gzip), (together.Count, together.Compression));
        Assert.Equal(Enumerable.Repeat(1, 10), single.Select(batch => batch.Count));
        int values = together.ReadRecords().Sum(record => record.Value!.Value.Length);
        Assert.InRange(together.Size, 0, values);
        Assert.InRange(single.Sum(batch => batch.Size - Protocol.RecordBatch.HeaderSize), values, int.MaxValue);
    }

    [NeedsKafka]
    public async Task A_batch_of_100_GPS_readings_has_the_sizes_of_the_figure()
    {
        var sizes = new Dictionary<string, int>();
        foreach (string codec in new[] { "none", "lz4", "gzip", "zstd" })
        {
            var batch = Assert.Single(await BatchesAsync("positions-" + codec));
            Assert.Equal(100, batch.Count);
            sizes[codec] = batch.Size;
        }

        // Kafka brings its own lz4 and zstd. Its gzip is the system's zlib, whose implementations differ a little.
        const int Gzip = 2199;
        string bars = $"lz4: {sizes["lz4"]}, gzip: {Gzip}, zstd: {sizes["zstd"]} }}";
        CourseNotes.AssertSays("3.5", $"none: {sizes["none"]}, {bars}");
        Assert.Contains($": {sizes["none"]}, {bars}", CourseNotes.TextOf("3.5", Content.Language.Ko), StringComparison.Ordinal);
        Assert.InRange(sizes["gzip"], Gzip * 9 / 10, Gzip * 11 / 10);
    }

    [NeedsKafka]
    public async Task Records_that_make_one_batch_for_one_partition_make_ten_smaller_ones_for_ten()
    {
        CourseNotes.AssertSays("3.3", "producers, which batch per partition, send smaller batches");
        Assert.Equal(100, Assert.Single(await BatchesAsync("spread-1")).Count);

        int records = 0;
        for (int partition = 0; partition < 10; partition++)
            records += Assert.Single(await BatchesAsync("spread-10", partition)).Count;
        Assert.Equal(100, records);
    }

    /// <summary>A session ends 7 to 9 seconds after a crash, by the two defaults. The controller notices that at its next check.</summary>
    [NeedsKafka]
    public void The_controller_checks_sessions_about_once_a_second()
    {
        CourseNotes.AssertSays("5.7", "that time is up 7 to 9 seconds later");
        CourseNotes.AssertSays("5.7", "The controller checks about once a second");
        Assert.Equal(1125, Number("milliseconds between checks of 9-second sessions"));
    }

    [NeedsKafka]
    public void Errors_of_the_producer_say_where_it_stopped_and_a_failed_record_has_offset_minus_1()
    {
        Assert.Contains("Can't convert value", seen["wrong serializer"], StringComparison.Ordinal);
        Assert.Contains("not present in metadata", seen["missing topic"], StringComparison.Ordinal);
        Assert.Contains("not present in metadata", seen["missing partition"], StringComparison.Ordinal);
        Assert.StartsWith("-1 org.apache.kafka.common.errors.RecordTooLarge", seen["callback after a failure"], StringComparison.Ordinal);
    }

    [NeedsKafka]
    public void One_bootstrap_address_that_answers_is_enough() => Assert.Equal("0", seen["offset with one of two addresses down"]);

    [NeedsKafka]
    public async Task By_default_the_CSharp_producer_hashes_differently_from_Java_and_is_not_idempotent()
    {
        var topic = await TestTopic.CreateAsync(seen.Node.BootstrapServers, [1], [1], [1]);
        using var producer = topic.Producer(new());
        var partitions = new List<int>();
        foreach (string key in new[] { "truck-7", "truck-12", "truck-8", "truck-3" })
        {
            var message = new Message<string, string> { Key = key, Value = "" };
            partitions.Add((await producer.ProduceAsync(topic.Name, message, TestContext.Current.CancellationToken)).Partition);
        }

        Assert.NotEqual([0, 1, 2, 2], partitions);
        Assert.Equal(-1, (await BatchesAsync(topic.Name, partitions[0]))[0].ProducerId);
        Assert.NotEqual(-1, (await BatchesAsync("single"))[0].ProducerId);
    }

    [NeedsKafka]
    public async Task The_CSharp_producer_loses_what_it_has_not_sent_unless_it_is_flushed()
    {
        var topic = await TestTopic.CreateAsync(seen.Node.BootstrapServers, new List<int> { 1 });
        foreach (string value in new[] { "lost", "flushed" })
        {
            using var producer = topic.Producer(new() { LingerMs = 900_000, MessageTimeoutMs = 1_000_000 });
            producer.Produce(topic.Name, new() { Value = value });
            if (value == "flushed")
                Assert.Equal(0, producer.Flush(Patience.Limit));
        }

        Assert.Equal(["flushed"], topic.Read(0, 1));
    }

    [NeedsKafka]
    public async Task The_Python_producer_loses_what_it_has_not_sent_unless_it_is_flushed_and_is_not_idempotent_by_default()
    {
        Assert.SkipUnless(ExamplePrograms.HasPython, "Debian's python3-confluent-kafka is not installed");
        var topic = await TestTopic.CreateAsync(seen.Node.BootstrapServers, new List<int> { 1 });
        string program = $$"""
            from confluent_kafka import Producer
            server = {"bootstrap.servers": "{{seen.Node.BootstrapServers}}"}
            lingering = Producer({**server, "linger.ms": 900000, "message.timeout.ms": 1000000})
            lingering.produce("{{topic.Name}}", "lost")
            producer = Producer(server)
            producer.produce("{{topic.Name}}", "flushed")
            producer.flush()
            """;

        await ExamplePrograms.RunAsync("python", program, tools.Folder);

        Assert.Equal(["flushed"], topic.Read(0, 1));
        var batch = Assert.Single(await BatchesAsync(topic.Name));
        Assert.Equal((-1L, 1), (batch.ProducerId, batch.Count));
    }

    [NeedsKafka]
    public async Task Acks_1_turns_idempotence_off_with_a_line_in_the_log()
    {
        Assert.StartsWith("INFO Idempotence will be disabled because acks is set to 1", seen["log with acks=1"], StringComparison.Ordinal);
        Assert.Equal(-1, Assert.Single(await BatchesAsync("leader-only")).ProducerId);
    }

    [NeedsKafka]
    public void One_consumer_reads_each_partition_in_order_but_not_the_topic() =>
        Assert.Matches("^(0213|1302)$", seen["order of records that alternate between two partitions"]);

    [NeedsKafka]
    public void CommitSync_retries_after_a_transient_error_and_commitAsync_does_not()
    {
        Assert.Equal("RetriableCommitFailedException", seen["commitAsync after a transient error"]);
        Assert.Equal("{late-0=7}", seen["commits once the error has passed"]);
    }

    /// <summary>A client cannot see the lookup, so this asks the broker's own class.</summary>
    [NeedsKafka]
    public void A_lookup_starts_at_the_largest_index_entry_that_is_not_above_the_offset()
    {
        CourseNotes.AssertSays("5.3", "which is 1055, and scans the file from byte 16,205 on");
        Assert.Equal("[16205, 16205, 32410]", seen["positions for 1060, 1070 and 1071"]);
    }

    [NeedsKafka]
    public void A_consumer_reads_on_without_a_commit_restarts_at_the_commit_and_leaves_the_records_to_other_groups()
    {
        Assert.Equal("[0, 1, 2, 3, 4]", seen["first five"]);
        Assert.Equal("[5, 6]", seen["without a further commit"]);
        Assert.Equal("[5, 6, 7]", seen["after a restart"]);
        Assert.Equal("[0, 1, 2, 3, 4, 5, 6, 7]", seen["another group"]);
    }

    [NeedsKafka]
    public async Task A_group_without_members_is_listed_with_its_commit_its_lag_and_no_owner()
    {
        await tools.UntilAsync(seen.Node.Tool("kafka-consumer-groups", "--list"), "tally");
        string described = await tools.SucceedAsync(seen.Node.Tool("kafka-consumer-groups", "--describe", "--group", "tally"));

        Assert.Matches(@"CURRENT-OFFSET +LOG-END-OFFSET +LAG +CONSUMER-ID .*\ntally +votes +0 +5 +8 +3 +- ", described);
    }

    [NeedsKafka]
    public async Task Commits_are_kept_in_the_offsets_topic_until_the_empty_group_is_deleted()
    {
        var offsets = await seen.Node.Conversation.FindAsync("__consumer_offsets");
        string records = LogSteps.TextOf(await seen.Node.Conversation.QuietlyAsync(FetchOf(offsets, 0)));

        Assert.Matches("tally..votes", records);
        Assert.Equal(("Empty", "8"), (seen["state without members"], seen["commit of the empty group"]));
        Assert.Equal("-1", seen["commit of the deleted group"]);
    }

    [NeedsKafka]
    public void Auto_offset_reset_applies_without_a_commit_and_when_the_committed_record_is_gone()
    {
        Assert.Equal(("0", "8"), (seen["start with earliest"], seen["start with latest"]));
        Assert.Equal("4", seen["start after the committed record was deleted"]);
    }

    [NeedsKafka]
    public void Poll_joins_the_group_and_other_threads_may_only_call_wakeup()
    {
        Assert.StartsWith("GroupIdNotFoundException", seen["group before the first poll"], StringComparison.Ordinal);
        Assert.StartsWith("ConcurrentModificationException", seen["call from another thread"], StringComparison.Ordinal);
        Assert.StartsWith("WakeupException", seen["poll after wakeup"], StringComparison.Ordinal);
    }

    [NeedsKafka]
    public void Max_poll_records_divides_what_one_fetch_brought() =>
        Assert.Equal(("3", "8.0"), (seen["most records of a poll"], seen["records per fetch"]));

    [NeedsKafka]
    public void CommitSync_waits_for_the_response_and_commitAsync_does_not() =>
        Assert.Equal(("8", "false"), (seen["committed when commitSync returns"], seen["answered when commitAsync returns"]));

    [NeedsKafka]
    public void Auto_commit_happens_in_a_later_poll_for_all_that_earlier_polls_returned() =>
        Assert.Equal(("0", "2"), (seen["committed before the next poll"], seen["committed by later polls"]));

    [NeedsKafka]
    public void Each_partition_has_one_owner_in_every_group_and_an_idle_member_takes_over()
    {
        Assert.Equal("[[loans-0], [loans-1], [loans-2], []]", seen["four members"]);
        Assert.Equal("[[loans-0, loans-1, loans-2]]", seen["the other group"]);
        Assert.Equal("[[loans-0], [loans-1], [loans-2]]", seen["after one left"]);
    }

    [NeedsKafka]
    public void Range_and_RoundRobin_assign_as_in_the_table()
    {
        CourseNotes.AssertSays("4.4", "| `cars` 0+1, `trips` 0+1 | `cars` 2, `trips` 2 |");
        CourseNotes.AssertSays("4.4", "| `cars` 0+2, `trips` 1 | `cars` 1, `trips` 0+2 |");
        Assert.Equal("[[cars-0, cars-1, trips-0, trips-1], [cars-2, trips-2]]", seen["RangeAssignor"]);
        Assert.Equal("[[cars-0, cars-2, trips-1], [cars-1, trips-0, trips-2]]", seen["RoundRobinAssignor"]);
    }

    [NeedsKafka]
    public void Eager_rebalances_revoke_all_partitions_and_the_others_only_those_that_move()
    {
        string[] kinds = ["RangeAssignor", "RoundRobinAssignor", "StickyAssignor", "CooperativeStickyAssignor", "the new protocol"];
        Assert.Equal([4, 4, 4, 2, 2], kinds.Select(kind => Number($"given up with {kind}")));
    }

    [NeedsKafka]
    public void A_static_member_restarts_without_a_rebalance() => Assert.Equal("0", seen["rebalances for a restart with a fixed name"]);

    [NeedsKafka]
    public void Two_members_of_a_share_group_read_one_partition() =>
        Assert.Equal("2", seen["members of a share group that read one partition"]);

    /// <summary>The class that the container image runs is part of the distribution.</summary>
    [NeedsKafka]
    public void The_image_turns_variables_into_settings_except_the_heap_and_the_cluster_id() =>
        Assert.Equal("[message.max.bytes=1, num.partitions=2]", seen["settings from variables"]);

    private int Number(string name) => int.Parse(seen[name], CultureInfo.InvariantCulture);

    private async Task<List<Protocol.RecordBatch>> BatchesAsync(string topic, int partition = 0)
    {
        var conversation = seen.Node.Conversation;
        return LogSteps.BatchesOf(await conversation.QuietlyAsync(FetchOf(await conversation.FindAsync(topic), 0, partition)));
    }
}
