using KafkaQuiz.Authoring.Mistakes;
using KafkaQuiz.Authoring.Recording;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Verdicts.Rendering;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests.Recording;

/// <summary>Rows that depend on an earlier task, as the grader and the test before publishing treat them.</summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class RecordedRowTests
{
    private const string Create = "kafka-topics.sh --create --topic shop";
    private const string Send = "kafka-console-producer.sh --topic shop";
    private const string Spread = Send + " --producer-property partitioner.class=org.apache.kafka.clients.producer.RoundRobinPartitioner";

    [Fact]
    public async Task Keyless_records_are_required_and_keyed_ones_before_them_do_no_harm()
    {
        const string Keyed = """{ produce: { topic: "{topic}", records: 2, key: k } }""";
        const string Keyless = """{ produce: { topic: "{topic}", records: 2 } }""";
        await using var author = await PrepareAsync(Create);
        await author.RunAsync(Send + " --property parse.key=true --property key.separator=:", "x:tea", "y:rice");
        await author.FinishAsync("키를 붙여 두 건 보내세요.");
        await author.RunAsync(Send, "salt", "oil");
        await author.FinishAsync("값만 보내세요.");

        await author.AssertReplaysAsync($$"""
            right:
              - { name: sends-again, does: [ {{Keyed}}, {{Keyed}}, {{Keyless}} ] }
            wrong:
              - { name: keyed, fails: task-2, does: [ {{Keyed}}, {{Keyed}} ] }
            """);
    }

    [Theory]
    [InlineData("all", "1")]
    [InlineData("1", "all")]
    public async Task One_record_with_the_required_acks_does_not_stand_for_all(string required, string other)
    {
        static string SendStep(int count, string acks) =>
            $$"""{ console: "seq {{count}} | kafka-console-producer.sh --bootstrap-server localhost:9092 --topic {topic} """
            + $$"""--request-required-acks {{acks}}" }""";
        await using var author = await PrepareAsync(Create);
        await author.RunAsync($"{Send} --request-required-acks {required}", "tea", "rice", "salt");
        await author.FinishAsync($"Send three messages with acks={required}.");

        await author.AssertReplaysAsync($$"""
            right:
              - { name: in-two-parts, does: [ {{SendStep(1, required)}}, {{SendStep(2, required)}} ] }
              - { name: sends-again, does: [ {{SendStep(3, other)}}, {{SendStep(3, required)}} ] }
            wrong:
              - { name: only-one, fails: task-1, does: [ {{SendStep(3, other)}}, {{SendStep(1, required)}} ] }
            """);
    }

    [Fact]
    public async Task Fewer_records_are_no_mistake_where_any_number_was_chosen()
    {
        await using var author = await PrepareAsync(Create);
        await author.RunAsync(Send, "tea", "rice", "salt");
        await author.FinishAsync("Send messages.", "3 records: any");
        await author.RunAsync(Send + " --producer-property acks=all", "oil", "egg", "jam");
        await author.FinishAsync("Send more with acks=all.", "3 new records: any");

        var mistakes = await TryMistakesAsync(author);

        Assert.NotEmpty(mistakes);
        Assert.DoesNotContain(mistakes, mistake => mistake.Description.En.StartsWith("2 records instead of 3", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_spread_says_how_many_records_it_takes_and_is_not_offered_once_it_is_met()
    {
        static bool IsSpread(DecidedCheck row) => row.Proposed.Sentence.En.StartsWith("Every partition", StringComparison.Ordinal);
        static string? Warn(RecordedTask task) => RowWarnings.Find(task.Checks.Single(IsSpread), task)?.En;
        await using var author = await PrepareAsync(Create + " --partitions 3");
        await author.RunAsync(Spread, "tea", "rice", "salt");
        Assert.Null(Warn(await author.PreviewAsync("Spread three.")));
        Assert.StartsWith(
            "This takes at least 3 records", Warn(await author.PreviewAsync("Spread some.", "3 records: any")), StringComparison.Ordinal);
        await author.FinishAsync("Spread some.");

        await author.RunAsync(Spread, "oil");

        Assert.DoesNotContain((await author.PreviewAsync("Send one more.")).Checks, IsSpread);
    }

    [Fact]
    public async Task Each_run_of_a_repeated_command_has_its_near_misses_under_its_own_task()
    {
        await using var author = await PrepareAsync(Create + " --partitions 3");
        await author.RunAsync(Spread, "tea", "rice", "salt");
        await author.FinishAsync("Spread three messages.");
        await author.RunAsync(Spread, "tea", "rice", "salt");
        await author.FinishAsync("Spread three more.");

        var mistakes = await TryMistakesAsync(author);

        var unspread = mistakes.Where(mistake => mistake.Id.StartsWith("without-partitioner", StringComparison.Ordinal)).ToList();
        Assert.Equal(["task-1", "task-2"], unspread.Select(mistake => mistake.Task));
        Assert.Equal("Without `partitioner.class` (run 2 of this command)", unspread[1].Description.En);
        Assert.All(unspread, mistake => Assert.StartsWith(
            "Every partition", Assert.Single(mistake.Widenings!).Sentence.En, StringComparison.Ordinal));
        Assert.Distinct(mistakes.Select(mistake => (mistake.Task, mistake.Step, mistake.Description.En)));
    }

    [Fact]
    public async Task Deleting_more_settings_or_topics_than_the_author_did_fails()
    {
        const string Settings = " --config segment.ms=900000 --config max.message.bytes=2000";
        await using var author = await PrepareAsync(Create + Settings);
        await author.RunAsync("kafka-configs.sh --alter --topic shop --delete-config segment.ms");
        await author.FinishAsync("Remove its segment time.");
        await author.AssertReplaysAsync("""
            wrong:
              - name: both
                fails: task-1
                does: [ { console: "kafka-configs.sh --alter --topic {topic} --delete-config segment.ms,max.message.bytes" } ]
            """);

        await author.RunAsync("kafka-topics.sh --create --topic stock");
        await author.FinishAsync("Create another topic.");
        await author.RunAsync("kafka-topics.sh --delete --topic shop");

        Assert.Equal("`shop` is deleted; `stock` exists", await author.FinishAsync("Delete the first one."));
    }

    [Fact]
    public async Task A_clean_stop_is_required_and_a_killed_broker_can_be_started_and_stopped_again()
    {
        await using var author = await Author.StartAsync(3);
        await author.Bench.ActAsync(BrokerAction.Stop, 3);
        await author.FinishAsync();
        await author.Bench.ActAsync(BrokerAction.Start, 3);
        await author.AdvanceAsync(10);
        await author.FinishAsync("Start the broker.");
        await author.RunAsync("kafka-server-stop.sh --node-id=3");
        await author.AdvanceAsync(10);
        Assert.Empty((await author.PreviewAsync("Stop one gracefully.", "running brokers: no")).Ticked);
        await author.FinishAsync("Stop one gracefully.");

        const string Start = "{ start-broker: 3 }, { advance: 15s }";
        const string Kill = "{ kill-broker: 3 }, { advance: 15s }";
        await author.AssertReplaysAsync($$"""
            right:
              - { name: another, does: [ {{Start}}, { stop-broker: 2 }, { advance: 15s } ] }
              - { name: repairs, does: [ {{Start}}, {{Kill}}, {{Start}}, { stop-broker: 3 }, { advance: 15s } ] }
            wrong:
              - { name: kills, fails: task-2, does: [ {{Start}}, {{Kill}} ] }
            """);
    }

    [Theory]
    [InlineData("kill", true)]
    [InlineData("kill -INT", true)]
    [InlineData("kill -9", false)]
    public async Task The_signal_decides_whether_a_stop_is_clean(string kill, bool isClean)
    {
        await using var author = await Author.StartAsync(3);
        await author.FinishAsync();
        await author.RunAsync($"{kill} {author.Bench.Machine.Servers.First(server => server.NodeId == 3).ProcessId}");
        await author.AdvanceAsync(15);

        Assert.Equal(isClean, (await author.FinishAsync("Stop one gracefully.")).Contains("cleanly", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(1, false)]
    [InlineData(3, true)]
    [InlineData(3, false)]
    public async Task Stopping_all_brokers_is_refused_unless_the_preparation_starts_them_again(int brokers, bool isPreparation)
    {
        await using var author = await Author.StartAsync(brokers);
        if (!isPreparation) await author.FinishAsync();
        await author.RunAsync("kafka-server-stop.sh");

        var (_, problem) = await new Recorder(author.Bench).FinishAsync(author.Recording, TestContext.Current.CancellationToken);

        Assert.StartsWith("All brokers were stopped", problem?.En, StringComparison.Ordinal);
        for (int broker = 1; broker <= brokers; broker++) await author.Bench.ActAsync(BrokerAction.Start, broker);
        await author.AdvanceAsync(15);
        var (_, afterRestart) = await new Recorder(author.Bench).FinishAsync(author.Recording, TestContext.Current.CancellationToken);
        Assert.Equal(isPreparation ? null : problem, afterRestart);
    }

    [Fact]
    public async Task Replication_has_a_row_although_the_lab_starts_with_one_running_broker()
    {
        await using var author = await Author.StartAsync(3);
        for (int broker = 2; broker <= 3; broker++) await author.Bench.ActAsync(BrokerAction.Stop, broker);
        await author.FinishAsync();
        for (int broker = 2; broker <= 3; broker++) await author.Bench.ActAsync(BrokerAction.Start, broker);
        await author.AdvanceAsync(15);
        await author.RunAsync(Create + " --replication-factor 3");

        Assert.Contains(
            "exactly 3 replicas", await author.FinishAsync("Start the others, and replicate `shop` to all."), StringComparison.Ordinal);
        await author.AssertReplaysAsync();
    }

    [Theory]
    [InlineData("")]
    [InlineData(" --partitions 1 --replication-factor 1")]
    public async Task Publishing_offers_a_check_against_an_auto_created_topic(string options)
    {
        await using var author = await PrepareAsync("true");
        await author.RunAsync(Create + options);
        await author.FinishAsync("Create `shop`.", "explicitly: no");
        await author.RunAsync(Send, "tea");
        await author.FinishAsync("Send a message.");

        var skipped = (await TryMistakesAsync(author)).First(mistake => mistake.Id.StartsWith("skip-", StringComparison.Ordinal));

        Assert.Equal(("task-1", MistakeOutcome.Passes), (skipped.Task, skipped.Outcome));
        Assert.NotNull(skipped.Suggestion?.Check.ToNode()["created-explicitly"]);
    }

    [Fact]
    public async Task An_auto_created_topic_fails_where_the_author_rules_it_out_until_it_is_created_again()
    {
        const string Auto = """{ console: { run: "kafka-console-producer.sh --topic {topic}", input: tea } }""";
        const string Delete = """{ delete-topic: { topic: "{topic}" } }""";
        await using var author = await PrepareAsync("true");
        await author.RunAsync(Create);
        await author.FinishAsync("Create `shop`.", "explicitly: yes");
        await author.RunAsync(Send, "tea");
        await author.FinishAsync("Send a message.");

        await author.AssertReplaysAsync($$"""
            right:
              - { name: repairs, does: [ {{Auto}}, {{Delete}}, { create-topic: { topic: "{topic}", partitions: 1 } }, {{Auto}} ] }
            wrong:
              - { name: only-sends, fails: task-1, does: [ {{Auto}} ] }
            """);
    }

    [Fact]
    public async Task Required_values_are_listed_as_they_were_typed()
    {
        await using var author = await PrepareAsync(Create + " --partitions 3");
        await author.RunAsync(Spread, "tea", "rice", "salt", "oil", "ice");
        await author.FinishAsync("Send `tea`, `rice`, `salt`, `oil` and `ice`.");
        var lab = OwnLab.Read(author.Yaml, "own-0123456789abcdef", ShippedCourse.Loaded.Content!).Lab!.For(1);

        var listed = TaskRequirements.List(lab, lab.Tasks[0], null).Select(sentence => sentence.En);

        Assert.Matches("tea.*rice.*salt.*oil.*ice", string.Join(' ', listed));
    }

    private static async Task<Author> PrepareAsync(string command)
    {
        var author = await Author.StartAsync(1);
        await author.RunAsync(command);
        await author.FinishAsync();
        return author;
    }

    private static async Task<IReadOnlyList<Mistake>> TryMistakesAsync(Author author)
    {
        var options = new MistakeTestOptions
        {
            SolutionTimeout = Patience.Limit,
            MistakesTimeout = Patience.Limit,
            StepGrace = Patience.Limit,
            Grading = new(Patience.Limit, Patience.Limit),
        };
        var lab = OwnLab.Read(author.Yaml, "own-0123456789abcdef", ShippedCourse.Loaded.Content!).Lab!;
        var report = await MistakeTest.RunAsync(lab, options, TestContext.Current.CancellationToken);
        Assert.Empty(report.Failures);
        return report.Mistakes;
    }
}
