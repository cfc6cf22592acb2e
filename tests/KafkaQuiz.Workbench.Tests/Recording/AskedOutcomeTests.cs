using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Workbench.Tests.Recording;

/// <summary>Outcomes that an author can require, although the state at its end does not show them, or shows something else.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class AskedOutcomeTests
{
    private const string Create = "kafka-topics.sh --create --topic shop";
    private const string Send = "kafka-console-producer.sh --topic shop";
    private const string SendKeyed = Send + " --property parse.key=true --property key.separator=:";
    private const string Alter = "kafka-configs.sh --alter --topic shop ";

    [Theory]
    [InlineData(" --config retention.ms=7200000", "--add-config retention.ms=7200000", 7200000)]
    [InlineData("", "--delete-config retention.ms", 604800000)]
    public async Task A_purge_must_really_empty_the_topic_and_restore_the_retention(string config, string restore, long retention)
    {
        const string Ask = "Lower the retention, wait 10 seconds, and see that a consumer prints nothing. Put the retention back.";
        const string Purge = """{ console: "kafka-configs.sh --alter --topic {topic} --add-config retention.ms=500" }, { advance: 6m }""";
        await using var author = await PrepareAsync(1, Create + config);
        await author.RunAsync(Send, "tea", "rice");
        await author.FinishAsync("Send two messages.");
        await ReadAsync(author, "--from-beginning");
        await author.RunAsync(Alter + "--add-config retention.ms=200000");
        await author.RunAsync(Alter + restore);
        foreach (string ask in (string[])[Ask, "보존 기간을 줄이고 컨슈머로 메시지가 사라졌는지 확인하세요.", "Read until the records have expired."])
        {
            var task = await author.PreviewAsync(ask, "exactly 0 records: yes");
            Assert.Contains("No record was deleted", task.FindProblem()?.En, StringComparison.Ordinal);
            Assert.DoesNotContain(task.Ticked, check => check.Check is GroupRead);
        }

        var kept = await author.PreviewAsync("Change the retention and restore it. Read the records: they are not gone.", "has read: yes");
        Assert.Null(kept.FindProblem());
        await author.RunAsync(Alter + "--add-config retention.ms=1000");
        await author.Bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(10));
        await author.RunAsync(Alter + restore);
        Assert.Single(TextWarnings.For((await author.PreviewAsync(Ask)).Change, 1));
        Assert.Empty(TextWarnings.For((await author.PreviewAsync(Ask + " Use Fast-forward.")).Change, 1));
        await author.FinishAsync(Ask);

        await author.AssertReplaysAsync($$"""
            right:
              - name: sets-the-value
                does: [ { produce: { topic: "{topic}", records: 2 } }, {{Purge}},
                  { console: "kafka-configs.sh --alter --topic {topic} --add-config retention.ms={{retention}}" } ]
            wrong:
              - { name: leaves-it-short, fails: task-2, does: [ { produce: { topic: "{topic}", records: 2 } }, {{Purge}} ] }
            """);
    }

    [Theory]
    [InlineData(86400000, "Keep records for one day. After that they are gone.")]
    [InlineData(60000, "Set the retention to one minute, to empty the topic in the next task.")]
    public async Task Setting_a_retention_expects_no_deletion(long retention, string ask)
    {
        await using var author = await PrepareAsync(1, Create);
        await author.RunAsync(Send, "tea");
        await author.RunAsync(Alter + $"--add-config retention.ms={retention}");

        Assert.Null((await author.PreviewAsync(ask)).FindProblem());
    }

    [Fact]
    public async Task Reading_a_compacted_topic_passes_whether_or_not_the_cleaner_has_run()
    {
        await using var author = await PrepareAsync(1, Create + " --config cleanup.policy=compact --config segment.ms=5000");
        await author.RunAsync(SendKeyed, "tea:10", "tea:20");
        await author.Bench.Machine.AdvanceAsync(TimeSpan.FromSeconds(6));
        await author.RunAsync(SendKeyed, "tea:30");
        await author.FinishAsync("Send `tea:10`, `tea:20` and `tea:30`.");
        await author.AdvanceAsync(60);
        await ReadAsync(author, "--from-beginning");

        Assert.Equal(
            "`shop` still has the record `tea → 30`; A consumer has read at least 1 record from `shop`",
            await author.FinishAsync("Read it. In time, compaction leaves `tea:30`."));
        await author.AssertReplaysAsync();
    }

    [Fact]
    public async Task A_plan_that_the_text_names_is_required_for_each_of_its_partitions()
    {
        const string Plan = """
            {"version":1,"partitions":[{"topic":"shop","partition":0,"replicas":[2, 3]},{"replicas":[2],"topic":"shop","partition":1}]}
            """;
        const string Placed = "Partition 0 of `shop` is on brokers 2, 3; Partition 1 of `shop` is on broker 2;";
        await using var author = await PrepareAsync(3, Create + " --replica-assignment 1,2,3", $"echo '{Plan}' > plan.json");
        await author.RunAsync("kafka-reassign-partitions.sh --reassignment-json-file ./plan.json --execute");

        Assert.Contains(Placed, await TickedAsync(author, "plan.json 파일을 적용하세요."), StringComparison.Ordinal);
        string emptied = await TickedAsync(author, "Empty broker 1, for example with plan.json.", "Partition 0: no; Partition 1: no");
        Assert.Matches("^Broker 1 holds exactly 0(?!.*Partition)", emptied);
        Assert.Contains(Placed, await author.FinishAsync("Apply `plan.json`."), StringComparison.Ordinal);
        await author.AssertReplaysAsync();

        await author.RunAsync("kafka-server-stop.sh --node-id=3");
        await author.AdvanceAsync(10);
        Assert.EndsWith(
            "partition 2 of `shop` went down; A broker was shut down cleanly, not killed",
            await TickedAsync(author, "Stop the leader of partition 2 gracefully."),
            StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reset_is_checked_although_the_group_reads_on_and_a_wrong_one_can_be_corrected()
    {
        const string Begin = """
            { produce: { topic: "{topic}", records: 6 } }, { consume: { topic: "{topic}", group: "{group}", records: 3, commit: each } }
            """;
        static string Reset(string how) => $$"""
            { console: "kafka-consumer-groups.sh --group {group} --topic {topic} --reset-offsets {{how}} --execute" },
                  { consume: { topic: "{topic}", group: "{group}", records: 3, commit: each } }
            """;
        await using var author = await PrepareAsync(1, Create);
        await author.RunAsync(Send, "tea", "rice", "salt", "oil");
        await ReadAsync(author, "--group till --from-beginning");
        Assert.Contains("lag", await TickedAsync(author, "Send some messages. Let `till` read them."), StringComparison.Ordinal);
        Assert.DoesNotContain(
            "lag", await TickedAsync(author, "메시지를 보내고 `till` 그룹으로 몇 개만 읽으세요.", "has read: any"), StringComparison.Ordinal);
        await author.FinishAsync("Send messages. Let `till` read a few.", "4 records: any; has read: any");
        await author.RunAsync("kafka-consumer-groups.sh --group till --topic shop --reset-offsets --to-offset 2 --execute");
        await ReadAsync(author, "--group till");
        Assert.DoesNotContain(
            "reset", await TickedAsync(author, "Go back a little, and read again.", "was reset: no"), StringComparison.Ordinal);
        Assert.Contains("reset to offset 2", await TickedAsync(author, "오프셋을 2로 되돌리고 다시 읽으세요."), StringComparison.Ordinal);
        await author.FinishAsync("Go back to offset 2, and read again.");

        await author.AssertReplaysAsync($$"""
            right:
              - { name: shifts, does: [ {{Begin}}, {{Reset("--shift-by -1")}} ] }
              - { name: corrects, does: [ {{Begin}}, {{Reset("--to-earliest")}}, {{Reset("--to-offset 2")}} ] }
            wrong:
              - { name: too-far, fails: task-2, does: [ {{Begin}}, {{Reset("--to-earliest")}} ] }
            """);
    }

    [Fact]
    public async Task Keyless_records_and_the_named_partitions_are_required_unless_a_partition_is_empty()
    {
        static string Put(int partition, string key) =>
            $$"""{ produce: { topic: "{topic}", records: 2, partition: {{partition}}{{key}} } }""";
        const string Read = """
            { console: "kafka-console-consumer.sh --topic {topic} --partition 1 --from-beginning --max-messages 1" }
            """;
        await using var author = await PrepareAsync(1, Create + " --partitions 2");
        await author.RunAsync(SendKeyed, [.. Enumerable.Range(0, 8).Select(index => $"k{index}:tea")]);
        await author.RunAsync(Send, "rice");
        Assert.Equal(
            "`shop` has at least 1 record; `shop` has at least 1 record without a key",
            await TickedAsync(author, "키 없이 보내세요.", "9 records: any; with a key: no"));
        Assert.DoesNotContain(
            "key",
            await TickedAsync(author, "Send records with or without keys.", "with a key: no; without: no"), StringComparison.Ordinal);
        await author.FinishAsync("Send records with and without keys.", "9 records: any");
        await ReadAsync(author, "--partition 0 --from-beginning");
        await ReadAsync(author, "--partition 1 --from-beginning");
        await author.FinishAsync("Read partition 0, and then the other partition.");

        await author.AssertReplaysAsync($$"""
            right:
              - { name: one-is-empty, does: [ {{Put(1, ", key: a")}}, {{Put(1, "")}}, {{Read}} ] }
            wrong:
              - { name: all-keyed, fails: task-1, does: [ {{Put(1, ", key: a")}} ] }
              - { name: reads-one, fails: task-2, does: [ {{Put(1, ", key: a")}}, {{Put(0, "")}}, {{Read}} ] }
            """);
    }

    [Fact]
    public async Task A_record_size_allows_what_the_author_chooses()
    {
        await using var author = await PrepareAsync(1, Create);
        await author.RunAsync("kafka-producer-perf-test.sh --topic shop --num-records 3 --record-size 1024 --throughput -1");

        Assert.EndsWith("of exactly 1024 bytes", await TickedAsync(author, "Send 3 records of 1 KiB."), StringComparison.Ordinal);
        Assert.EndsWith(
            "of at least 500 bytes", await TickedAsync(author, "500바이트 이상인 레코드를 보내세요.", "bytes: at-least 500"), StringComparison.Ordinal);
        Assert.DoesNotContain("bytes", await TickedAsync(author, "Send 3 records of about 1 KB.", "bytes: no"), StringComparison.Ordinal);
        Assert.EndsWith(
            "between 1000 and 1024 bytes",
            await author.FinishAsync("Send 3 records of 1KB.", "bytes: between 1000 1024"), StringComparison.Ordinal);
        await author.AssertReplaysAsync();
    }

    [Fact]
    public async Task Questions_are_about_what_was_printed_and_those_that_can_be_guessed_come_last()
    {
        await using var author = await PrepareAsync(1, Create);
        await author.RunAsync("kafka-broker-api-versions.sh");
        await author.RunAsync("kafka-topics.sh --describe");

        var questions = (await author.PreviewAsync("Look around.")).Facts.Select(fact => fact.Ask.En);

        Assert.Equal(["How many brokers are running?", "What is the topic id of `shop`?"], questions.Take(2));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Older_records_must_be_read_again_unless_the_author_asks_for_fewer(bool isSendingATask)
    {
        await using var author = await PrepareAsync(1, Create);
        await author.RunAsync(Send, "tea", "rice", "salt");
        await ReadAsync(author, "--from-beginning");
        await author.FinishAsync("Send three messages, and read them.");
        await author.RunAsync(Send, "oil", "soy");
        const string More = "Send two more messages. ";
        if (isSendingATask) await author.FinishAsync(More);
        await ReadAsync(author, "--from-beginning");

        (string, int)[] cases =
        [
            ("Consume them.", 2), ("Read all the messages you just sent.", 2), ("컨슈머로 확인하세요.", 2), ("Read some data.", 1),
            ("Read from the beginning.", 5), ("Read all messages.", 5), ("Read the 5 records.", 5), ("처음부터 읽으세요.", 5),
        ];
        string start = isSendingATask ? "" : More;
        foreach (var (ask, count) in cases)
            Assert.Contains(
                $"read at least {count} ",
                await TickedAsync(author, start + ask, count < 5 ? $"has read: at-least {count}" : ""), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("--to-earliest", "Rewind it to the start.")]
    [InlineData("--to-offset 1", "오프셋을 1로 재설정하세요.")]
    public async Task One_reset_does_not_complete_two_tasks_but_a_shift_may_have_any_length(string target, string ask)
    {
        const string Reset = "kafka-consumer-groups.sh --reset-offsets --execute";
        static string Step(string how) => $$"""{ console: "{{Reset}} --group {group} --topic {topic} {{how}}" }""";
        await using var author = await Author.StartAsync(1);
        await author.RunAsync(Create);
        await author.RunAsync(Send, "tea", "rice", "salt", "oil");
        await author.RunAsync($"{Reset} --group till --topic shop --to-latest");
        await author.FinishAsync();
        await author.RunAsync($"{Reset} --group till --topic shop --shift-by -2");
        await author.FinishAsync("Shift the group back.", "The offset: no; lag: any");
        await author.RunAsync($"{Reset} --group till --topic shop {target}");
        await author.FinishAsync(ask);

        Assert.Contains("`{group}`", author.Yaml, StringComparison.Ordinal);
        await author.AssertReplaysAsync($$"""
            right:
              - { name: short, does: [ {{Step("--shift-by -1")}}, {{Step(target)}} ] }
              - { name: past-the-start, does: [ {{Step("--shift-by -50")}}, {{Step(target)}} ] }
            wrong:
              - { name: no-shift, fails: task-2, does: [ {{Step(target)}} ] }
            """);
    }

    [Fact]
    public async Task A_group_that_is_only_to_be_created_need_not_catch_up()
    {
        await using var author = await Author.StartAsync(1);
        await author.RunAsync(Create);
        await author.RunAsync(Send, "tea", "rice");
        await author.FinishAsync();
        await ReadAsync(author, "--group till --from-beginning");

        Assert.Equal("Group `till` exists", await TickedAsync(author, "`till` 컨슈머 그룹을 만드세요.", "has read: no; exists: yes"));
        Assert.Contains("lag", await TickedAsync(author, "`till` 그룹을 만들어 끝까지 읽으세요."), StringComparison.Ordinal);
        Assert.Contains("lag", await TickedAsync(author, "Create the group `till`, and consume the topic."), StringComparison.Ordinal);
        Assert.Equal(
            "Group `till` exists", await author.FinishAsync("Create a consumer group called `till`.", "has read: no; exists: yes"));
        await author.AssertReplaysAsync("""
            right:
              - { name: reads-one, does: [ { consume: { topic: "{topic}", group: "{group}", records: 1, commit: each } } ] }
            """);
    }

    [Fact]
    public async Task By_default_other_texts_groups_and_tools_pass_but_missing_work_does_not()
    {
        const string Write = """{ produce: { topic: "{topic}", records: 3 } }""";
        await using var author = await PrepareAsync(1, Create);
        await author.RunAsync(Send, "tea", "rice");
        await author.FinishAsync("메시지 두 개를 저장하세요.");
        await ReadAsync(author, "--group till --from-beginning");

        Assert.Equal("A consumer has read at least 2 records from `shop`", await author.FinishAsync("Look at them with a consumer group."));
        await author.AssertReplaysAsync($$"""
            right:
              - { name: own, does: [ {{Write}}, { consume: { topic: "{topic}", group: mine, records: 3, commit: each } } ] }
            wrong:
              - { name: unread, fails: task-2, does: [ {{Write}} ] }
            """);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_question_may_be_answered_last_even_if_the_next_task_counts_from_it(bool readsTwice)
    {
        const string ReadOne = "kafka-console-consumer.sh --topic shop --from-beginning --max-messages 1";
        await using var author = await PrepareAsync(1);
        await author.RunAsync(Create + " --partitions 3");
        await author.RunAsync(Send, "one");
        if (readsTwice) await author.RunAsync(ReadOne);
        await author.FinishAsync("Create `shop` and try it out.");
        await author.RunAsync("kafka-topics.sh --describe --topic shop");
        await author.AskAsync("How many partitions");
        await author.FinishAsync("Describe it.");
        await author.RunAsync(ReadOne);
        await author.FinishAsync("Read it.");

        var answer = new RecordedLab(author.Recording).ToTree()["answers"]![0]!;
        string read = $$"""{ console: "{{ReadOne.Replace("shop", "{topic}", StringComparison.Ordinal)}}" },""";
        string AnswerLast(string lastTask, int value) => $$"""
            [ { console: "kafka-topics.sh --create --topic {topic} --partitions 3" },
                  { produce: { topic: "{topic}", records: 1 } }, {{(readsTwice ? read : "")}} {{lastTask}}
                  { answer: { answer: {{answer["id"]}}, value: "{{value}}" } } ]
            """;

        Assert.DoesNotContain("Look it up", $"{answer["ask"]!["en"]}", StringComparison.Ordinal);
        await author.AssertReplaysAsync($$"""
            right:
              - { name: answers-last, does: {{AnswerLast(read, 3)}} }
            wrong:
              - { name: miscounts, fails: task-2, does: {{AnswerLast(read, 2)}} }
              - { name: skips-the-last-task, fails: task-3, does: {{AnswerLast("", 3)}} }
            """);
    }

    [Fact]
    public async Task A_question_names_the_task_that_changes_its_answer()
    {
        await using var author = await PrepareAsync(1, Create);
        await author.RunAsync("kafka-get-offsets.sh --topic shop");
        await author.AskAsync("What is the end offset");
        await author.FinishAsync("Find the end of `shop`.");
        await author.RunAsync("kafka-topics.sh --create --topic other");
        await author.FinishAsync("Create `other`.");
        await author.RunAsync(Send, "one");
        await author.FinishAsync("Send a message to `shop`.");

        string question = $"{new RecordedLab(author.Recording).ToTree()["answers"]![0]!["ask"]!["en"]}";

        Assert.EndsWith("? Look it up before you start task 3.", question, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("How many partitions", "", true)]
    [InlineData("How many partitions", "partitions: at-least 2", false)]
    [InlineData("What is the topic id", "", false)]
    public async Task A_question_outlasts_its_topic_and_says_when_to_look(string question, string choices, bool isCommon)
    {
        await using var author = await PrepareAsync(1);
        await author.RunAsync(Create + " --partitions 3");
        await author.FinishAsync("Create `shop` with 3 partitions.", choices);
        await author.RunAsync("kafka-topics.sh --describe --topic shop");
        await author.AskAsync(question);
        await author.FinishAsync("Describe it.");
        await author.RunAsync("kafka-topics.sh --delete --topic shop");
        await author.FinishAsync("Delete it.");

        var answer = new RecordedLab(author.Recording).ToTree()["answers"]![0]!;
        string AnswerLast(int value) => $$"""
            [ { console: "kafka-topics.sh --create --topic {topic} --partitions 3" },
                  { console: "kafka-topics.sh --delete --topic {topic}" }, { answer: { answer: {{answer["id"]}}, value: "{{value}}" } } ]
            """;
        string attempts = $$"""
            right:
              - { name: answers-last, does: {{AnswerLast(3)}} }
            wrong:
              - { name: miscounts, fails: task-2, does: {{AnswerLast(2)}} }
            """;

        Assert.Equal(!isCommon, $"{answer["ask"]!["en"]}".EndsWith("before you delete the topic.", StringComparison.Ordinal));
        await author.AssertReplaysAsync(question == "How many partitions" ? attempts : "");
    }

    [Theory]
    [InlineData("", "right:", "")]
    [InlineData("0 records: yes", "wrong:", "fails: task-1,")]
    public async Task A_recreated_topic_must_stay_empty_if_the_author_says_so(string choices, string kind, string outcome)
    {
        await using var author = await PrepareAsync(1, Create);
        await author.RunAsync("kafka-topics.sh --delete --topic shop");
        await author.RunAsync(Create + " --partitions 3");
        await author.FinishAsync("Recreate `shop`.", choices);

        await author.AssertReplaysAsync($$"""
            {{kind}}
              - { name: sends-a-record, {{outcome}} does: [ { console: "kafka-topics.sh --delete --topic {topic}" },
                  { console: "kafka-topics.sh --create --topic {topic} --partitions 3" }, { produce: { topic: "{topic}", records: 1 } } ] }
            """);
    }

    private static async Task<Author> PrepareAsync(int brokers, params string[] commands)
    {
        var author = await Author.StartAsync(brokers);
        foreach (string command in commands) await author.RunAsync(command);
        await author.FinishAsync();
        return author;
    }

    private static async Task ReadAsync(Author author, string options)
    {
        await author.ConsumeAsync("--topic shop " + options);
        await author.StopConsumerAsync();
    }

    private static async Task<string> TickedAsync(Author author, string ask, string choices = "") =>
        string.Join("; ", (await author.PreviewAsync(ask, choices)).Ticked.Select(check => check.Sentence.En));
}
