using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Workbench.Tests.Recording;

/// <summary>With every row left as it was proposed, the real grader accepts other right ways, and refuses the usual wrong ones.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class FairRowTests
{
    private const string Create = "kafka-topics.sh --create --topic shop";
    private const string Send = "kafka-console-producer.sh --topic shop";
    private const string SendKeyed = Send + " --property parse.key=true --property key.separator=:";

    [Fact]
    public async Task A_few_of_each_kind_may_be_fewer_than_the_author_sent()
    {
        await using var author = await PrepareAsync(1, Create);
        await author.FinishAsync();
        await author.RunAsync(SendKeyed, "kim:tea", "lee:rice", "cho:oil");
        await author.RunAsync(Send, "salt", "soy", "jam");
        await author.FinishAsync("Send a few records with a key, and a few without.");

        await author.AssertReplaysAsync($$"""
            right:
              - { name: two-of-each, does: [ {{Produce(2, "a")}}, {{Produce(2)}} ] }
            wrong:
              - { name: only-keyed, fails: task-1, does: [ {{Produce(6, "a")}} ] }
              - { name: only-keyless, fails: task-1, does: [ {{Produce(6)}} ] }
            """);
    }

    [Theory]
    [InlineData("", "Send several versions of a key.")]
    [InlineData("", "Send orders with the name as the key, and then a new order for one of those names.")]
    [InlineData(" --config cleanup.policy=compact", "같은 키로 값을 여러 번 보내세요.")]
    public async Task Several_versions_need_a_repeated_key(string config, string ask)
    {
        await using var author = await PrepareAsync(1, Create + config);
        await author.FinishAsync();
        await author.RunAsync(SendKeyed, "kim:tea", "lee:rice", "kim:oil");
        await author.FinishAsync(ask);

        await author.AssertReplaysAsync($$"""
            right:
              - { name: one-key, does: [ {{Produce(2, "a")}} ] }
            wrong:
              - { name: all-different, fails: task-1, does: [ {{Produce(4, "k{i}")}} ] }
            """);
    }

    [Theory]
    [InlineData("Send records with several keys.")]
    [InlineData("Send salaries for a few employees, with the name as the key.")]
    public async Task Several_keys_are_more_than_one(string ask)
    {
        await using var author = await PrepareAsync(1, Create + " --partitions 3");
        await author.FinishAsync();
        await author.RunAsync(SendKeyed, "kim:tea", "lee:rice", "cho:oil");
        await author.FinishAsync(ask);

        await author.AssertReplaysAsync($$"""
            right:
              - { name: two-keys, does: [ {{Produce(2, "k{i}")}} ] }
            wrong:
              - { name: one-key, fails: task-1, does: [ {{Produce(4, "a")}} ] }
            """);
    }

    [Fact]
    public async Task Reading_everything_is_not_reading_one_partition_or_from_an_offset()
    {
        await using var author = await PrepareAsync(1, Create + " --partitions 2");
        await author.RunAsync(SendKeyed, [.. Enumerable.Range(0, 12).Select(index => $"k{index}:tea")]);
        await author.FinishAsync();
        await ReadAsync(author, "--partition 1 --from-beginning");
        await author.FinishAsync("Read only partition 1.");
        await ReadAsync(author, "--partition 0 --offset 2");
        await author.FinishAsync("Read partition 0 from offset 2 on.");

        var (all, one) = (Read("--from-beginning"), Read("--partition 1 --offset earliest"));
        await author.AssertReplaysAsync($$"""
            right:
              - { name: looks-first, does: [ {{all}}, {{one}}, {{Read("--partition 0 --offset 2")}} ] }
              - { name: corrects, does: [ {{one}}, {{Read("--partition 0 --offset 0")}}, {{Read("--partition 0 --offset 2")}} ] }
            wrong:
              - { name: everything, fails: task-1, does: [ {{all}} ] }
              - { name: from-the-start, fails: task-2, does: [ {{one}}, {{Read("--partition 0 --from-beginning")}} ] }
            """);
    }

    [Fact]
    public async Task Stopping_the_idle_consumer_is_not_stopping_one_that_has_a_partition()
    {
        static string Start(string client) => $$"""
            { console: { background: true, until: idle,
                  run: "kafka-console-consumer.sh --topic {topic} --group {group} --consumer-property client.id={{client}}" } }
            """;
        await using var author = await PrepareAsync(1, Create);
        await author.FinishAsync();
        await author.ConsumeAsync("--topic shop --group till --consumer-property client.id=idle &");
        await author.ConsumeAsync("--topic shop --group till");
        await Patience.UntilAsync(async () => await ReadGroupAsync(author) is { Members: 2, IdleMemberIds.Count: 1 }, "two members");
        await author.FinishAsync("Start two consumers in the group `till`.");
        await author.StopConsumerAsync();
        await Patience.UntilAsync(async () => await ReadGroupAsync(author) is { Members: 1, IdleMemberIds.Count: 0 }, "the takeover");
        await author.FinishAsync("Stop the one that has the partition.");

        const string Settle = """{ wait: { for: { group-members: { group: "{group}", equals: 1 } } } }""";
        await author.AssertReplaysAsync($$"""
            right:
              - { name: the-active-one, does: [ {{Start("b")}}, {{Start("a")}}, { interrupt: 2 }, {{Settle}} ] }
            wrong:
              - { name: the-idle-one, fails: task-2, does: [ {{Start("a")}}, {{Start("b")}}, { interrupt: 2 }, {{Settle}} ] }
            """);
    }

    [Fact]
    public async Task A_failure_may_be_simulated_by_killing_the_leader_of_any_partition()
    {
        await using var author = await PrepareAsync(3, Create + " --replica-assignment 1:3,2:3");
        await author.FinishAsync();
        await author.RunAsync("kafka-server-stop.sh --node-id=1");
        await author.AdvanceAsync(10);
        await author.FinishAsync("Simulate the failure of a leader.");

        await author.AssertReplaysAsync("""
            right:
              - { name: kills-another, does: [ { kill-broker: 2 }, { advance: 30s } ] }
            wrong:
              - { name: no-leader, fails: task-1, does: [ { stop-broker: 3 }, { advance: 30s } ] }
            """);
    }

    [Fact]
    public async Task Stopping_the_leader_is_not_stopping_a_follower()
    {
        await using var author = await PrepareAsync(3, Create + " --replica-assignment 1:2:3");
        await author.FinishAsync();
        await author.RunAsync("kafka-server-stop.sh --node-id=3");
        await author.AdvanceAsync(10);
        await author.FinishAsync("Stop a follower, not the leader.");

        await author.AssertReplaysAsync("""
            right:
              - { name: the-other-one, does: [ { stop-broker: 2 }, { advance: 30s } ] }
            wrong:
              - { name: the-leader, fails: task-1, does: [ { stop-broker: 1 }, { advance: 30s } ] }
            """);
    }

    [Fact]
    public async Task What_the_author_added_to_the_text_is_free_but_the_topic_must_be_created()
    {
        await using var author = await Author.StartAsync(3);
        await author.FinishAsync();
        await author.RunAsync(Create + " --partitions 3 --replication-factor 3");
        await author.FinishAsync("Create the topic `shop`.");
        await author.RunAsync(Send, "tea", "rice", "salt");
        await ReadAsync(author, "--from-beginning");
        await author.FinishAsync("Send some messages to it.");

        await author.AssertReplaysAsync($$"""
            right:
              - { name: defaults-and-keys, does: [ { console: "kafka-topics.sh --create --topic {topic}" }, {{Produce(2, "a")}} ] }
            wrong:
              - { name: auto-creates, fails: task-1, does: [ { console: { run: "kafka-console-producer.sh --topic {topic}", input: tea } } ] }
            """);
    }

    [Fact]
    public async Task A_topic_that_is_to_be_auto_created_must_not_be_created_first()
    {
        await using var author = await Author.StartAsync(1);
        await author.FinishAsync();
        await author.RunAsync(Send, "tea");
        await author.FinishAsync("Send a message to `shop`, which does not exist yet.");

        await author.AssertReplaysAsync($$"""
            wrong:
              - { name: creates-it, fails: task-1, does: [ { create-topic: { topic: "{topic}", partitions: 1 } }, {{Produce(1)}} ] }
            """);
    }

    [Fact]
    public async Task An_even_spread_over_named_brokers_allows_any_plan()
    {
        await using var author = await PrepareAsync(3, Create + " --replica-assignment 1:2,2:1,1:2");
        await author.FinishAsync();
        await author.RunAsync("""
            echo '{"version":1,"partitions":[{"topic":"shop","partition":1,"replicas":[2,3]},{"topic":"shop","partition":2,"replicas":[3,1]}]}' > plan.json
            """);
        await author.RunAsync("kafka-reassign-partitions.sh --execute --reassignment-json-file plan.json");
        await author.AdvanceAsync(10);

        string listed = await author.FinishAsync(
            "Put partition 1 on brokers 2 and 3, and spread the replicas evenly over brokers 1, 2 and 3.");
        var open = author.Recording.WithPart(
            1, author.Recording.Parts[1] with { Ask = "Spread the replicas evenly over brokers 1, 2 and 3." });

        Assert.Contains("Partition 1 of `shop` is on brokers 2, 3", listed, StringComparison.Ordinal);
        Assert.DoesNotContain("Partition 2", listed, StringComparison.Ordinal);
        var task = new RecordedLab(open).Tasks[0];
        Assert.DoesNotContain(task.Ticked, row => row.Check is PartitionReplicas);
        Assert.DoesNotContain(task.Checks, row => !row.Proposed.IsRule && OtherWays.IsOpen(row, task));
    }

    [Fact]
    public async Task A_task_that_only_looks_something_up_asks_about_what_its_text_names()
    {
        await using var author = await PrepareAsync(3, Create + " --replica-assignment 2:3");
        await author.FinishAsync();
        await author.RunAsync("kafka-topics.sh --describe --topic shop");

        Assert.Null((await author.PreviewAsync("Give it more partitions.")).DefaultQuestion);
        await author.FinishAsync("Find out which broker leads it.");

        Assert.Equal(
            "Which broker leads partition 0 of `shop`?", Assert.Single(new RecordedLab(author.Recording).Tasks[0].AskedFacts).Ask.En);
        await author.AssertReplaysAsync();
    }

    [Fact]
    public async Task No_question_is_proposed_about_a_value_that_has_changed_since_it_was_printed()
    {
        static async Task<bool> AsksForLeaderAsync(Author of) =>
            (await of.PreviewAsync("Stop the leader.")).Facts
                .Exists(fact => fact.Ask.En.StartsWith("Which broker leads", StringComparison.Ordinal));
        await using var author = await PrepareAsync(3, Create + " --replica-assignment 2:3");
        await author.FinishAsync();
        await author.RunAsync("kafka-topics.sh --describe --topic shop");
        await author.RunAsync("kafka-server-stop.sh --node-id=2");
        await author.AdvanceAsync(10);

        Assert.False(await AsksForLeaderAsync(author));
        await author.RunAsync("kafka-topics.sh --describe --topic shop");
        Assert.True(await AsksForLeaderAsync(author));
    }

    private static string Produce(int records, string? key = null) =>
        $$"""{ produce: { topic: "{topic}", records: {{records}}{{(key is null ? "" : $", key: '{key}'")}} } }""";

    private static string Read(string options) =>
        $$"""{ console: { run: "kafka-console-consumer.sh --topic {topic} {{options}}", until: idle } }""";

    private static async Task<GroupView?> ReadGroupAsync(Author author) =>
        (await EvidenceCapture.RunAsync(author.Bench)).Group("till") is { AssignedTopics.Count: > 0 } group ? group : null;

    private static async Task ReadAsync(Author author, string options)
    {
        await author.ConsumeAsync("--topic shop " + options);
        await author.StopConsumerAsync();
    }

    /// <summary>An author whose preparation is still open.</summary>
    private static async Task<Author> PrepareAsync(int brokers, string command)
    {
        var author = await Author.StartAsync(brokers);
        await author.RunAsync(command);
        return author;
    }
}
