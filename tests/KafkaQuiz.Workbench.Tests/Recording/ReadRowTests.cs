using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Workbench.Tests.Recording;

/// <summary>Rows about how a topic was read, graded by the real grader.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class ReadRowTests
{
    private const string RoundRobin = " --producer-property partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner";
    private const string Send = "kafka-console-producer.sh --topic shop" + RoundRobin;
    private const string SendStep = """{ console: "seq 4 | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {topic}"""
        + RoundRobin + "\" }";

    [Fact]
    public async Task Reading_any_number_of_records_from_the_beginning_still_starts_at_the_first_of_each_partition()
    {
        await using var author = await PrepareAsync();
        await author.ConsumeAsync("--topic shop");
        await author.RunAsync(Send, "a", "b", "c", "d");
        await author.WaitForConsumersAsync();
        await author.StopConsumerAsync();
        await author.FinishAsync("Watch records arrive.");
        await author.ConsumeAsync("--topic shop --from-beginning");
        await author.StopConsumerAsync();
        Assert.EndsWith("from the beginning", await author.FinishAsync("Read them again.", "has read: any"), StringComparison.Ordinal);

        string first = $"{SendStep}, {Read("--from-beginning --max-messages 4")}";
        await author.AssertReplaysAsync($$"""
            right:
              - { name: by-property, does: [ {{first}}, {{Read("--consumer-property auto.offset.reset=earliest --max-messages 4")}} ] }
            wrong:
              - { name: only-earlier, fails: task-2, does: [ {{first}} ] }
              - { name: only-new-records, fails: task-2, does: [ {{first}}, {{Start("--topic {topic}")}}, {{SendStep}} ] }
              - { name: one-partition, fails: task-2, does: [ {{first}}, {{Read("--partition 0 --offset 0 --max-messages 1")}} ] }
            """);
    }

    [Fact]
    public async Task A_running_member_must_consume_the_same_topic_as_the_authors()
    {
        await using var author = await PrepareAsync();
        await author.ConsumeAsync("--topic shop --group till");
        Assert.Equal(
            "Group `till` has exactly 1 running consumer; Group `till` is consuming `shop`", await author.FinishAsync("Start `till`."));

        await author.AssertReplaysAsync($$"""
            right:
              - { name: by-pattern, does: [ {{Start("--include 'shop.*' --group {group}")}} ] }
            wrong:
              - name: other-topic
                fails: task-1
                does: [ { console: "kafka-topics.sh --create --topic other" }, {{Start("--topic other --group {group}")}} ]
            """);
    }

    [Fact]
    public async Task A_consumer_that_joins_after_the_records_were_read_has_not_shared_them()
    {
        await using var author = await PrepareAsync();
        await author.ConsumeAsync("--topic shop --group till &");
        await author.ConsumeAsync("--topic shop --group till");
        await author.RunAsync(Send, "a", "b", "c", "d");
        await author.WaitForConsumersAsync();
        Assert.Contains(
            "2 consumers of group `till` each received", await author.FinishAsync("Share records in `till`."), StringComparison.Ordinal);

        string member = Start("--topic {topic} --group {group}");
        await author.AssertReplaysAsync($$"""
            wrong:
              - { name: joins-late, fails: task-1, does: [ {{member}}, {{SendStep}}, {{member}} ] }
            """);
    }

    [Fact]
    public async Task The_author_is_told_of_a_display_option_that_no_row_requires()
    {
        await using var author = await PrepareAsync();
        await author.RunAsync(Send + " --property parse.key=true --property key.separator=:", "a:1");
        await author.RunAsync("kafka-console-consumer.sh --topic shop --from-beginning --max-messages 1");
        Assert.Equal(["partitioner.class"], UncoveredInput.List(await author.PreviewAsync("Send a record, and read it.")));

        await author.ConsumeAsync("--topic shop --from-beginning --property key.separator='|' --property print.key=true");
        await author.StopConsumerAsync();
        Assert.Contains("print.key", UncoveredInput.List(await author.PreviewAsync("Send a record with a key, and read it.")));
        Assert.DoesNotContain("print.key", UncoveredInput.List(await author.PreviewAsync("Send a record, and show its key.")));
    }

    [Fact]
    public async Task A_learner_may_send_the_records_of_every_task_and_read_them_all_at_the_end()
    {
        await using var author = await WatchAsync(5, "5 records: at-least 2");
        await SendAsync(author, 1);
        await author.FinishAsync("Send another, and watch it arrive.");
        await SendAsync(author, 10);
        Assert.Contains("has read at least 10 records", await author.FinishAsync("Send ten, and watch."), StringComparison.Ordinal);

        string watch = Start("--topic {topic} --from-beginning");
        await author.AssertReplaysAsync($$"""
            right:
              - { name: reads-last, does: [ {{Produce(3)}}, {{Produce(1)}}, {{Produce(10)}}, {{ReadAll(14)}} ] }
              - { name: catches-up, does: [ {{Produce(5)}}, {{Produce(1)}}, {{ReadAll(6)}}, {{Produce(10)}}, {{ReadAll(16)}} ] }
              - { name: fewest, does: [ {{watch}}, {{Produce(2)}}, {{Produce(1)}}, {{Produce(10)}} ] }
            wrong:
              - { name: first-task-only, fails: task-2, does: [ {{Produce(5)}}, {{ReadAll(5)}} ] }
              - { name: too-few, fails: task-3, does: [ {{Produce(2)}}, {{Produce(1)}}, {{Produce(9)}}, {{ReadAll(12)}} ] }
              - { name: last-unread, fails: task-3, does: [ {{Produce(5)}}, {{Produce(1)}}, {{ReadAll(6)}}, {{Produce(10)}} ] }
            """);
    }

    [Fact]
    public async Task Where_order_matters_neither_surplus_records_nor_rereading_pass_for_a_new_record()
    {
        await using var author = await WatchAsync(2, "2 records: any");
        await SendAsync(author, 1);
        await author.FinishAsync("Send another and see it arrive.", "came after: yes");

        string first = $"{Produce(3)}, {ReadAll(3)}";
        await author.AssertReplaysAsync($$"""
            right:
              - { name: restarts-consumer, does: [ {{first}}, {{Produce(1)}}, {{ReadAll(4)}} ] }
            wrong:
              - { name: surplus, fails: task-2, does: [ {{first}} ] }
              - { name: rereads-old-records, fails: task-2, does: [ {{first}}, {{ReadAll(3)}}, {{Produce(1)}} ] }
            """);
    }

    [Fact]
    public async Task Optional_records_lower_a_read_count_only_if_the_consumer_read_them()
    {
        await using var author = await WatchAsync(5, "5 records: any");
        await SendAsync(author, 4);
        async Task<long> CountAsync(string choices) =>
            (await author.PreviewAsync("Send 4 more, and watch.", choices)).Ticked.First(check => check.Check is GroupRead).Amount!.Min;

        Assert.Equal(4, await CountAsync(""));
        Assert.Equal(3, await CountAsync("4 new records: at-least 3"));

        await author.StopConsumerAsync();
        await author.ConsumeAsync("--topic shop --from-beginning");
        Assert.Equal(5, await CountAsync(""));
    }

    /// <summary>Records a first task that sends records to a consumer, and leaves it running.</summary>
    private static async Task<Author> WatchAsync(int records, string choices)
    {
        var author = await PrepareAsync();
        await author.ConsumeAsync("--topic shop");
        await SendAsync(author, records);
        await author.FinishAsync("Watch some records arrive.", choices);
        return author;
    }

    private static async Task SendAsync(Author author, int records)
    {
        await author.RunAsync("kafka-console-producer.sh --topic shop", [.. Enumerable.Repeat("tea", records)]);
        await author.WaitForConsumersAsync();
    }

    private static string Produce(int records) =>
        $$"""{ console: "seq {{records}} | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {topic}" }""";

    private static string ReadAll(int records) => Read($"--from-beginning --max-messages {records}");

    private static string Read(string options) => $$"""{ console: "kafka-console-consumer.sh --topic {topic} {{options}}" }""";

    private static string Start(string options) =>
        $$"""{ console: { run: "kafka-console-consumer.sh {{options}}", background: true, until: idle } }""";

    private static async Task<Author> PrepareAsync()
    {
        var author = await Author.StartAsync(1);
        await author.RunAsync("kafka-topics.sh --create --topic shop --partitions 2");
        await author.FinishAsync();
        return author;
    }
}
