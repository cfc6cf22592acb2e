using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Practice;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Labs.Tests.Setup;

/// <summary>Exercises that need a prepared group, placed replicas, a data file or compaction, from their YAML to the verdict.</summary>
public sealed class PreparedLabTests(RealKafka kafka)
{
    private const string Orders = """
        - create-topic: { topic: "{t}", replicas: [ [2, 1], [3, 2] ] }
        - produce:
            topic: "{t}"
            partition: 0
            headers: { source: web, trace: "t-{i}" }
            records: [ '{{"note":"LONG","id":1}', { value: "", headers: { source: app } }, { key: k, tombstone: true, partition: 1 } ]
        - commit: { group: "{g}", topic: "{t}", offsets: [ 2, 0 ] }
        - commit: { group: "{g}", topic: "{t}", offset: 1 }
        """;

    private const string OrdersChecks = """
        - partition-replicas: { topic: "{t}", partition: 1, brokers: [ 3, 2 ], ordered: true }
        - record-count: { topic: "{t}", json: { id: 1 }, headers: { source: web, trace: t-0 }, equals: 1 }
        - record-count: { topic: "{t}", tombstone: false, value-bytes: 0, headers: { source: app, trace: t-1 }, equals: 1 }
        - record-count: { topic: "{t}", partition: 1, tombstone: true, only: true, equals: 1 }
        - committed-offset: { group: "{g}", topic: "{t}", partition: 0, equals: 1 }
        - group-lag: { group: "{g}", topic: "{t}", equals: 2 }
        """;

    private const string Nothing = "- file: { path: unused, text: a }";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(Orders, Nothing)]
    [InlineData(Nothing, Orders)]
    public Task Replicas_listed_records_and_offsets_come_out_alike_in_a_setup_and_a_solution(string setup, string solution) =>
        AssertSolvedAsync(Read(setup, OrdersChecks, solution));

    [Fact]
    [Trait("Category", "External")]
    public async Task A_real_Kafka_gets_the_same_records_and_offsets()
    {
        // The shared cluster keeps the names of earlier runs, and the ids of its brokers are not known.
        string setup = Orders.Replace("replicas: [ [2, 1], [3, 2] ]", "partitions: 2", StringComparison.Ordinal);
        string checks = string.Join('\n', OrdersChecks.Split('\n').Skip(1));
        var lab = Read(setup, checks, Nothing).For(BitConverter.ToUInt64(Guid.NewGuid().ToByteArray()));

        await AssertPreparedTwiceAsync(lab, await kafka.OneBrokerAsync());
    }

    [Fact]
    public async Task Preparing_a_cluster_again_leaves_the_offsets_that_the_group_has()
    {
        await using var cluster = await PracticeCluster.StartAsync(new PracticeClusterOptions { Brokers = 3 }, Cancel);

        await AssertPreparedTwiceAsync(Read(Orders, OrdersChecks, Nothing).For(1), cluster.BootstrapServers);
    }

    [Fact]
    public Task A_setup_runs_commands_and_loses_a_broker_and_its_file_is_in_the_terminal() => AssertSolvedAsync(Read(
        """
        - console: kafka-topics.sh --create --topic {t} --replica-assignment 1:2
        - console: seq 2 | kafka-console-producer.sh --topic {t}
        - kill-broker: 1
        - produce: { topic: "{t}", records: 3 }
        - file: { path: data/orders.txt, text: "a\nb\n" }
        """,
        """
        - live-brokers: { exactly: [ 2, 3 ] }
        - record-count: { topic: "{t}", equals: 7 }
        - group-read: { topic: "{t}", equals: 7 }
        """,
        """
        - console: kafka-console-producer.sh --bootstrap-server localhost:9094 --topic {t} < data/orders.txt
        - console: kafka-console-consumer.sh --topic {t} --partition 0 --offset earliest --max-messages 7
        """));

    [Theory]
    [InlineData(2)]
    [InlineData(30_000)]
    public Task Compaction_is_seen_without_waiting(int records) => AssertSolvedAsync(Read(
        $$"""
        - create-topic: { topic: "{t}", config: { segment.ms: 5000, min.cleanable.dirty.ratio: 0.001 } }
        - produce: { topic: "{t}", records: {{records}}, key: tea }
        """,
        """
        - record-count: { topic: "{t}", key: tea, equals: 1 }
        """,
        """
        - console: kafka-configs.sh --topic {t} --alter --add-config cleanup.policy=compact
        - advance: 1m
        - console: { run: "kafka-console-producer.sh --topic {t} --property parse.key=true", input: "rice\t1" }
        - advance: 1m
        """));

    [Fact]
    public Task Records_that_a_setup_writes_after_advancing_the_clock_are_new() => AssertSolvedAsync(Read(
        """
        - create-topic: { topic: "{t}", config: { retention.ms: 3600000 } }
        - produce: { topic: "{t}", records: 5 }
        - advance: 2h
        - produce: { topic: "{t}", records: 3 }
        """,
        """
        - record-count: { topic: "{t}", equals: 3 }
        """,
        "- advance: 10m"));

    [Fact]
    public void The_commands_of_a_setup_keep_the_authors_text_as_text()
    {
        LabStep[] setup =
        [
            new Produce("a", 2, null, null, """{"id":"{i}x"}""", null),
            new CommitOffset("my group", "a", 0, 1),
            new Produce("b", 2, null, null, "$(date)", null),
            new WriteFile("data/a.txt", "it's $HOME"),
        ];

        var commands = SetupCommands.Of(setup, "localhost:9092");

        Assert.Contains("""echo "{\"id\":\"${i}x\"}";""", commands[0], StringComparison.Ordinal);
        Assert.EndsWith("--group 'my group' --topic a:0 --reset-offsets --to-offset 1 --execute", commands[1], StringComparison.Ordinal);
        Assert.StartsWith("# b:", commands[2], StringComparison.Ordinal);
        Assert.Equal(@"mkdir -p data && printf %s 'it'\''s $HOME' > data/a.txt", commands[3]);
        Assert.Equal(@"printf %s 'a'$'\x09''b' > a.tsv", LabSetup.FileCommand(new WriteFile("a.tsv", "a\tb")));
    }

    [Fact]
    public void The_setup_of_an_instructors_lab_with_questions_is_not_shown()
    {
        var lab = Read(
            "- create-topic: { topic: '{t}', config: { retention.ms: 86000 } }\nanswers: [ { id: kept, kind: number, ask: Retention } ]",
            "- answer-number: { answer: kept, equals: 86000 }",
            "- answer: { answer: kept, value: 86000 }");

        Assert.Equal(SetupCommands.UseButtonForAll, Assert.Single(LabSetup.Commands(lab.For(1), "localhost:9092")));
    }

    /// <summary>The second time without the last commit, so that overwriting the group's offsets would show.</summary>
    private static async Task AssertPreparedTwiceAsync(Lab lab, string servers)
    {
        var target = ClusterTarget.Of(servers);
        Assert.True((await LabSetup.RunAsync(lab, target, new EgressPolicy(), Cancel)).Done);
        Assert.True((await LabSetup.RunAsync(lab with { Setup = [.. lab.Setup.SkipLast(1)] }, target, new EgressPolicy(), Cancel)).Done);

        await using var grader = await ClusterConnection.OpenAsync(target, new EgressPolicy(), TimeProvider.System, Cancel);
        var evidence = await grader.CollectAsync(EvidenceNeeds.Of(lab), null, null, Cancel);
        Assert.Equal(CheckOutcome.Holds, CheckGrading.Evaluate(lab.Tasks[0].Check, new Scene(evidence, null)).Outcome);
    }

    private static async Task AssertSolvedAsync(LabDefinition lab)
    {
        var result = await new LabReplay(new PracticeReplayHost()).RunAsync(lab, 1, name => name == LabReplay.Solution, Cancel);
        Assert.True(result.SolutionAccepted, result.NotRun ?? result.Solution!.Tasks[0].Check.Observed.En);
    }

    private static LabDefinition Read(string setup, string checks, string solution)
    {
        string yaml = $$"""
            title: Orders
            section: "3.1"
            minutes: 5
            cluster: { brokers: 3 }
            page: Orders
            vars: { t: { name: orders }, g: { name: billing } }
            setup:
            {{setup}}
            tasks:
              - id: task
                points: 1
                ask: Do it.
                check:
                  all:
                    {{checks.ReplaceLineEndings("\n        ")}}
            solution:
            {{solution}}
            """.Replace("LONG", new string('x', EvidenceLimits.TextBytes), StringComparison.Ordinal);
        var reading = OwnLab.Read(yaml, "own-0123456789abcdef", ShippedCourse.Loaded.Content!);
        Assert.Empty(reading.Problems);
        return reading.Lab!;
    }
}
