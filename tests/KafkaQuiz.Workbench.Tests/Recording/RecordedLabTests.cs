using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Workbench.Tests.Recording;

/// <summary>Exercises as courses have them, recorded and then graded by the real grader.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class RecordedLabTests
{
    private const string Producer = "kafka-console-producer.sh --topic ";
    private const string Keyed = " --property parse.key=true --property key.separator=:";

    [Fact]
    public async Task Typos_are_left_out_and_other_keyed_records_pass_but_unkeyed_ones_do_not()
    {
        await using var author = await Author.StartAsync(1);
        await author.FinishAsync();
        await author.RunAsync("kafka-topics.sh --create --topic first_top");
        await author.RunAsync("kafka-topics.sh --delete --topic first_top");
        await author.RunAsync("kafka-topic.sh --create --topic first_topic");
        await author.RunAsync("kafka-topics.sh --create --topic first_topic --partitons 3");
        await author.RunAsync("kafka-topics.sh --create --topic first_topic --partitions 3");
        Assert.Equal(
            "`first_topic` exists; `first_topic` has exactly 3 partitions",
            await author.FinishAsync("Create first_topic with three partitions."));
        await author.RunAsync(Producer + "frist_topic", "astray");
        await author.RunAsync(Producer + "first_topic" + Keyed, "kim:tea", "lee:rice", "no separator");
        Assert.Equal(
            "`first_topic` has at least 2 records; `first_topic` has at least 2 records with a key; "
            + "Each key of `first_topic` is on one partition",
            await author.FinishAsync("Send two records with keys."));

        Assert.Single(new RecordedLab(author.Recording).Tasks[0].Steps);
        await author.AssertReplaysAsync("""
            right:
              - name: a-program
                does:
                  - create-topic: { topic: "{topic}", partitions: 3 }
                  - produce: { topic: "{topic}", records: 1 }
                  - produce: { topic: "{topic}", records: 5, key: "k{i}" }
            wrong:
              - name: no-keys
                fails: task-2
                does:
                  - create-topic: { topic: "{topic}", partitions: 3 }
                  - produce: { topic: "{topic}", records: 2 }
            """);
    }

    [Fact]
    public async Task A_prepared_group_is_looked_up_reset_read_again_and_deleted()
    {
        await using var author = await Author.StartAsync(3);
        await author.RunAsync("T=orders");
        await author.RunAsync("kafka-topics.sh --create --topic $T --partitions 2");
        await author.RunAsync(Producer + "$T", "orders", "007", """{"id": 1}""", "true");
        await author.ConsumeAsync("--topic orders --group billing --from-beginning");
        await author.StopConsumerAsync();
        await author.FinishAsync();
        await author.RunAsync("kafka-consumer-groups.sh --group billing --topic $T --reset-offsets --shift-by -1 --execute");
        await author.RunAsync("kafka-consumer-groups.sh --group billing --describe");
        await author.AskAsync("What is the total lag");
        await author.FinishAsync("Go back by one.");
        await author.RunAsync("kafka-consumer-groups.sh --group billing --topic $T --reset-offsets --to-earliest --execute");
        Assert.Equal("Group `billing` is at the start of `orders`", await author.FinishAsync("Rewind."));
        await author.ConsumeAsync("--topic orders --group billing");
        await author.StopConsumerAsync();
        Assert.Equal(
            "Group `billing` has read at least 4 records from `orders`; The lag of group `billing` on `orders` is exactly 0",
            await author.FinishAsync("Catch up."));
        await author.RunAsync("kafka-consumer-groups.sh --group billing --delete");
        await author.FinishAsync("Delete the group.");
        await author.RunAsync("kafka-topics.sh --topic orders --delete");
        await author.FinishAsync("Delete the topic.");

        await author.AssertReplaysAsync();
    }

    [Fact]
    public async Task Consumers_run_on_through_later_tasks_and_again_after_a_rebuild()
    {
        await using var author = await Author.StartAsync(1);
        await author.FinishAsync();
        await author.RunAsync("kafka-topics.sh --create --topic chat --partitions 2");
        await author.ConsumeAsync("--topic chat --group app &");
        await author.ConsumeAsync("--topic chat --group app");
        Assert.EndsWith(
            "exactly 2 running consumers; Group `app` is consuming `chat`",
            await author.FinishAsync("Start two consumers in a group."),
            StringComparison.Ordinal);
        await author.RunAsync(Producer + "chat --property parse.headers=true --compression-codec gzip", "via:web\t{\"say\": \"hi\"}");
        await author.FinishAsync("""Send {"say":"hi"} with the header via:web, and watch a consumer print it.""");
        await author.StopConsumerAsync();
        Assert.Equal("Group `app` has exactly 1 running consumer", await author.FinishAsync("Stop one."));

        await using var again = await Author.StartAsync(1);
        await Task.WhenAll(
            author.AssertReplaysAsync(),
            new Recorder(again.Bench).RepeatTasksAsync(author.Recording, TestContext.Current.CancellationToken));
        var rebuilt = await EvidenceCapture.RunAsync(again.Bench);
        Assert.Equal((1, 1), (rebuilt.Group("app")!.Members, (int)rebuilt.Topic("chat")!.Count));
    }

    [Fact]
    public async Task The_leader_is_stopped_whichever_broker_that_is()
    {
        await using var author = await Author.StartAsync(3);
        await author.FinishAsync();
        await author.RunAsync("kafka-topics.sh --create --topic safe --replication-factor 3 --config min.insync.replicas=3");
        await author.RunAsync("kafka-topics.sh --describe --topic safe");
        await author.AskAsync("Which broker leads");
        await author.FinishAsync("Create safe with 3 replicas and min.insync.replicas=3.");
        int leader = author.Recording.Parts[^1].Before.Topic("safe")!.Partitions[0].Leader;
        await author.RunAsync($"kafka-server-stop.sh --node-id={leader}");
        await author.AdvanceAsync(10);
        Assert.EndsWith(
            "another took over; A broker was shut down cleanly, not killed",
            await author.FinishAsync("Stop the leader gracefully."),
            StringComparison.Ordinal);
        await author.RunAsync(Producer + "safe", "lost");
        Assert.Equal(
            "`safe` refused a write with `NotEnoughReplicas`; The cluster has exactly 2 running brokers",
            await author.FinishAsync("Try to write."));
        await author.Bench.ActAsync(BrokerAction.Start, leader);
        await author.AdvanceAsync(10);
        await author.RunAsync("kafka-leader-election.sh --election-type preferred --all-topic-partitions");
        await author.FinishAsync("Start it again, and give it back its partition.");

        Assert.Matches(@"stop-broker:\s+partition-leader", author.Yaml);
        await author.AssertReplaysAsync();
    }

    [Fact]
    public async Task Reassignment_files_get_the_learners_names_and_settings_are_added_and_removed()
    {
        const string Brokers = "kafka-configs.sh --alter --entity-type brokers ";
        await using var author = await Author.StartAsync(3);
        await author.RunAsync("kafka-topics.sh --create --topic logs --replica-assignment 1,2 --config retention.ms=9000000");
        await author.RunAsync(Brokers + "--entity-name 2 --add-config log.cleaner.threads=2");
        await author.FinishAsync();
        await author.RunAsync(
            "cat > /tmp/move.json <<EOF", """{"version":1,"partitions":[{"topic":"logs","partition":0,"replicas":[3]}]}""", "EOF");
        await author.RunAsync("kafka-reassign-partitions.sh --reassignment-json-file /tmp/move.json --execute");
        Assert.Equal(
            "Broker 1 holds exactly 0 replicas of `logs`; Each partition of `logs` has exactly 1 replica; `logs` was not deleted and created again",
            await author.FinishAsync("Empty broker 1."));
        await author.RunAsync("kafka-configs.sh --alter --topic logs --delete-config retention.ms --add-config segment.ms=600000");
        await author.RunAsync(Brokers + "--entity-name 2 --delete-config log.cleaner.threads");
        await author.RunAsync(Brokers + "--entity-default --add-config message.max.bytes=2000000");
        string ticked =
            await author.FinishAsync("Remove the overrides. Roll segments every 10 minutes, and set message.max.bytes to 2000000.");
        Assert.Equal(5, ticked.Split(';').Length);

        await author.AssertReplaysAsync();
    }

    [Fact]
    public async Task A_segment_that_slow_typing_closed_is_closed_in_the_replay_too()
    {
        await using var author = await Author.StartAsync(1);
        await author.RunAsync("kafka-topics.sh --create --topic stock --config cleanup.policy=compact --config segment.ms=100"
            + " --config delete.retention.ms=100 --config min.cleanable.dirty.ratio=0.01");
        await author.FinishAsync();
        await author.RunAsync(Producer + "stock" + Keyed, "tea:1", "rice:2", "tea:3");
        await author.FinishAsync("Count tea and rice.");
        author.Bench.Terminal.Enter(Producer + "stock --bootstrap-server localhost:9092 --property null.marker=NONE" + Keyed);
        author.Bench.Terminal.Enter("rice:NONE");
        await Patience.UntilAsync(async () => (await EvidenceCapture.RunAsync(author.Bench)).Topic("stock")!.End == 4, "the tombstone");
        await author.Bench.Machine.AdvanceAsync(TimeSpan.FromSeconds(1));
        author.Bench.Terminal.Enter("salt:4");
        author.Bench.Terminal.EndInput();
        await author.Bench.Terminal.WhenIdle;
        await author.AdvanceAsync(60);

        string ticked = await author.FinishAsync("Drop rice, add salt, and leave one count of tea.", "one record each: yes");
        Assert.Contains("one record each for `tea`, `rice`", ticked, StringComparison.Ordinal);
        await author.AssertReplaysAsync();
    }

    [Theory]
    [InlineData("Send 2 orders each for kim and lee.", true)]
    [InlineData("Send some orders for kim and lee.", false)]
    public async Task The_records_of_each_key_are_counted_if_the_task_gives_their_number(string ask, bool isCounted)
    {
        await using var author = await Author.StartAsync(1);
        await author.RunAsync("kafka-topics.sh --create --topic shop");
        await author.FinishAsync();
        await author.RunAsync(Producer + "shop" + Keyed, "kim:tea", "lee:rice", "kim:salt", "lee:oil");

        Assert.Equal(
            isCounted, (await author.FinishAsync(ask)).Contains("at least 2 records with the key `lee`", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_few_records_and_a_short_retention_may_differ_from_the_authors()
    {
        await using var author = await Author.StartAsync(1);
        await author.RunAsync("kafka-topics.sh --create --topic news");
        await author.FinishAsync();
        await author.RunAsync(Producer + "news", "1", "2", "3", "4", "5");
        await author.FinishAsync("Send a few messages.", "5 records: at-least 2");
        await author.ConsumeAsync("--topic news -group testgroup --from-beginning");
        await author.StopConsumerAsync();
        await author.FinishAsync("Let testgroup read them.");
        await author.RunAsync("kafka-configs.sh --alter --topic news --add-config retention.ms=0");
        await author.FinishAsync("Make retention very short.", "retention: at-most 600000");

        Assert.Contains("Let {group} read them.", author.Yaml, StringComparison.Ordinal);
        await author.AssertReplaysAsync("""
            right:
              - name: three
                does:
                  - produce: { topic: "{topic}", records: 3 }
                  - consume: { topic: "{topic}", group: "{group}", records: 3, commit: each }
                  - console: kafka-configs.sh --alter --topic {topic} --add-config retention.ms=1000
            wrong:
              - name: forever
                fails: task-3
                does:
                  - produce: { topic: "{topic}", records: 3 }
                  - consume: { topic: "{topic}", group: "{group}", records: 3, commit: each }
                  - console: kafka-configs.sh --alter --topic {topic} --add-config retention.ms=-1
            """);
    }

    [Fact]
    public async Task Recreating_a_topic_or_working_out_of_order_fails_until_the_learner_corrects_it()
    {
        const string Create = """{ create-topic: { topic: "{topic}", partitions: 2 } }""";
        const string Delete = """{ delete-topic: { topic: "{topic}" } }""";
        const string Recreate = Delete + """, { create-topic: { topic: "{topic}", partitions: 4 } }""";
        const string Alter = """{ console: "kafka-topics.sh --alter --topic {topic} --partitions 4" }""";
        const string Send = """{ produce: { topic: "{topic}", records: 2 } }""";
        await using var author = await Author.StartAsync(1);
        await author.FinishAsync();
        await author.RunAsync("kafka-topics.sh --create --topic news --partitions 2");
        await author.FinishAsync("Create `news` with 2 partitions.");
        await author.RunAsync("kafka-topics.sh --alter --topic news --partitions 4");
        await author.FinishAsync("Increase it to 4 partitions.");
        await author.RunAsync(Producer + "news", "x", "y");
        await author.FinishAsync("After adding the partitions, send two messages.");

        await author.AssertReplaysAsync($$"""
            right:
              - { name: starts-over, does: [ {{Create}}, {{Recreate}}, {{Delete}}, {{Create}}, {{Alter}}, {{Send}} ] }
              - { name: sends-again, does: [ {{Create}}, {{Send}}, {{Alter}}, {{Send}} ] }
            wrong:
              - { name: recreates, fails: task-2, does: [ {{Create}}, {{Recreate}}, {{Send}} ] }
              - { name: sends-first, fails: task-3, does: [ {{Create}}, {{Send}}, {{Alter}} ] }
            """);
    }

    [Fact]
    public async Task Replicas_are_added_by_a_reassignment_and_records_are_sent_during_the_outage()
    {
        const string Plan = """{"version":1,"partitions":[{"topic":"logs","partition":0,"replicas":[1,2,3]}]}""";
        const string Move = "kafka-reassign-partitions.sh --reassignment-json-file move.json --execute";
        const string Create = """{ console: "kafka-topics.sh --create --topic {topic} --replication-factor 1" }""";
        const string Recreate = """
            { delete-topic: { topic: "{topic}" } }, { console: "kafka-topics.sh --create --topic {topic} --replication-factor 3" }
            """;
        await using var author = await Author.StartAsync(3);
        await author.RunAsync("cat > move.json", Plan);
        await author.FinishAsync();
        await author.RunAsync("kafka-topics.sh --create --topic logs --replication-factor 1");
        await author.FinishAsync("Create `logs` with 1 replica.");
        await author.RunAsync(Move);
        await author.FinishAsync("Raise its replication factor to 3.");
        await author.RunAsync("kafka-server-stop.sh --node-id=3");
        await author.AdvanceAsync(10);
        await author.FinishAsync("Stop broker 3.");
        await author.RunAsync(Producer + "logs", "x");
        await author.FinishAsync("Send a message while it is down.");

        await author.AssertReplaysAsync($$"""
            wrong:
              - { name: recreates, fails: task-2, does: [ {{Create}}, {{Recreate}} ] }
              - name: sends-first
                fails: task-4
                does: [ {{Create}}, { console: {{Move}} }, { produce: { topic: "{topic}", records: 1 } }, { stop-broker: 3 } ]
            """);
    }

    [Fact]
    public async Task A_key_that_was_sent_only_once_is_not_compacted()
    {
        await using var author = await Author.StartAsync(1);
        await author.RunAsync("kafka-topics.sh --create --topic price --config cleanup.policy=compact --config segment.ms=5000");
        await author.FinishAsync();
        await author.RunAsync(Producer + "price" + Keyed, "tea:100", "tea:200");
        await author.AdvanceAsync(60);
        await author.RunAsync(Producer + "price" + Keyed, "rice:1");
        await author.AdvanceAsync(60);
        await author.FinishAsync("Update a key, and wait until it is compacted.");

        await author.AssertReplaysAsync("""
            right:
              - name: other-keys
                does:
                  - produce: { topic: "{topic}", records: 4, key: salt }
                  - advance: 1m
                  - produce: { topic: "{topic}", records: 1, key: salt }
                  - advance: 1m
                  - wait: { for: { compacted-records: { topic: "{topic}", at-least: 1 } } }
            wrong:
              - name: once-each
                fails: task-1
                does:
                  - produce: { topic: "{topic}", records: [ { key: tea, value: 200 }, { key: oil, value: 1 } ] }
                  - advance: 1m
                  - produce: { topic: "{topic}", records: 1, key: rice }
                  - advance: 1m
            """);
    }

    [Theory]
    [InlineData("--partitions 8", null)]
    [InlineData("--partitons 8", "failed")]
    public async Task An_earlier_tasks_command_is_edited_and_the_later_tasks_are_repeated(string option, string? problem)
    {
        await using var author = await Author.StartAsync(1);
        await author.FinishAsync();
        await author.RunAsync("kafka-topics.sh --create --topic chat --partitions 6");
        await author.ConsumeAsync("--topic chat --group app");
        await author.FinishAsync("Create chat with 6 partitions, and keep a consumer of the group app running.");
        await author.RunAsync(Producer + "chat", "hi", "bye");
        await author.WaitForConsumersAsync();
        await author.StopConsumerAsync();
        await author.FinishAsync("Send two messages, then stop the consumer.");

        var edit = await author.EditAsync(
            1,
            "Create chat with 8 partitions, and keep a consumer of the group app running.",
            command => command with { Run = command.Run.Replace("--partitions 6", option, StringComparison.Ordinal) });
        await using var edited = edit.Author;

        Assert.Matches(problem ?? "^$", edit.Problem ?? "");
        Assert.Equal(problem is null ? (3, 0) : (1, 2), (edited.Recording.Open, edited.Recording.Later.Count));
        if (problem is not null) return;
        Assert.Contains("equals: 8", edited.Yaml, StringComparison.Ordinal);
        await edited.AssertReplaysAsync();
    }

    [Fact]
    public async Task A_throttle_must_be_set_and_then_removed()
    {
        const string Move = "kafka-reassign-partitions.sh --reassignment-json-file move.json";
        await using var author = await Author.StartAsync(3);
        await author.RunAsync("kafka-topics.sh --create --topic logs --replica-assignment 1");
        await author.RunAsync("cat > move.json", """{"version":1,"partitions":[{"topic":"logs","partition":0,"replicas":[3]}]}""");
        await author.FinishAsync();
        await author.RunAsync(Move + " --execute --throttle 500000");
        Assert.EndsWith(
            "The replication of `logs` is throttled; The replication throttle is 500000 bytes per second",
            await author.FinishAsync("Empty broker 1 with a throttle of 500000."),
            StringComparison.Ordinal);
        await author.RunAsync(Move + " --verify");
        Assert.Equal(
            "The replication of `logs` is no longer throttled; No broker has a replication throttle", await author.FinishAsync("Verify."));

        await author.AssertReplaysAsync($$"""
            wrong:
              - { name: unthrottled, fails: [ task-1, task-2 ], does: [ { console: {{Move}} --execute } ] }
              - { name: unverified, fails: task-2, does: [ { console: {{Move}} --execute --throttle 500000 } ] }
            """);
    }

    [Theory]
    [InlineData(
        "kafka-configs.sh --alter --entity-type clients --entity-name app --add-config request_percentage=9",
        "Of the quotas, only `producer_byte_rate` and `consumer_byte_rate` can be checked")]
    [InlineData("echo acks=1 > app.properties", "Files cannot be checked")]
    public async Task Work_that_cannot_be_checked_is_named(string command, string reason)
    {
        await using var author = await Author.StartAsync(1);
        await author.FinishAsync();
        await author.RunAsync(command);
        var recording = author.Recording.WithPart(1, author.Recording.Parts[1] with { Ask = "Set it up." });

        var (_, problem) = await new Recorder(author.Bench).FinishAsync(recording, TestContext.Current.CancellationToken);

        Assert.StartsWith(reason, problem?.En, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_large_preparation_stays_commands_and_reading_compaction_and_retention_are_checked()
    {
        await using var author = await Author.StartAsync(1);
        await author.RunAsync("seq 900 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic numbers");
        await author.FinishAsync();
        await author.ConsumeAsync("--topic numbers --partition 0 --offset 890");
        await author.StopConsumerAsync();
        Assert.Equal(
            "A consumer has read at least 10 records from partition 0 of `numbers`", await author.FinishAsync("Show the last ten."));
        await author.RunAsync("kafka-topics.sh --create --topic price --config cleanup.policy=compact --config segment.ms=5000");
        await author.RunAsync(Producer + "price" + Keyed, "tea:100", "tea:200");
        await author.AdvanceAsync(60);
        await author.RunAsync(Producer + "price" + Keyed, "rice:1");
        await author.AdvanceAsync(60);
        Assert.EndsWith(
            "one record each for `tea`",
            await author.FinishAsync("Leave one price for tea.", "one record each: yes"), StringComparison.Ordinal);
        await author.RunAsync("kafka-configs.sh --alter --topic numbers --add-config retention.ms=1000");
        await author.AdvanceAsync(600);
        Assert.EndsWith("`numbers` has exactly 0 records", await author.FinishAsync("Purge it."), StringComparison.Ordinal);

        await author.AssertReplaysAsync();
    }
}
