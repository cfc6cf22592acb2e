using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Probes;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>The attempts that need no author. The replays of all labs assert them too.</summary>
public sealed class ProbeTests
{
    public static TheoryData<string> LabsWithRealProgram => [.. Labs.Where(lab => lab.RunsWith is not null).Select(lab => lab.Id)];

    private static IEnumerable<LabDefinition> Labs => ShippedCourse.Loaded.Content!.Full.Labs;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public void ShippedLabs_lists_every_lab_of_the_course() =>
        Assert.Equal(Labs.Select(lab => lab.Id).Order(StringComparer.Ordinal), ShippedLabs.Ids.Order(StringComparer.Ordinal));

    [Theory]
    [MemberData(nameof(LabsWithRealProgram))]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public async Task A_lab_with_a_real_program_pays_nothing_without_work(string id)
    {
        var lab = Labs.Single(found => found.Id == id);

        DeservedScores.AssertProbesPass(lab, await new LabReplay(new PracticeReplayHost()).RunAsync(lab, 1, Cancel));
    }

    [Theory]
    [InlineData(14.9, 0)]
    [InlineData(15, 2)]
    public void A_score_without_work_is_a_miss_from_15_percent(double points, int misses)
    {
        var score = new AttemptScore(SignificantDigits.ToDecimal(points), 100, 0);
        var probes = new ProbeResults { Untouched = score, Trivial = new(new("1", "1"), score, "task"), PassesWithoutPage = true };

        Assert.Equal(misses, probes.ListMisses().Count());
    }

    [Fact]
    public void A_solution_that_needs_a_page_is_a_miss() =>
        Assert.Equal([ProbeResults.NeedsPage], new ProbeResults { PassesWithoutPage = false }.ListMisses());

    [Fact]
    public async Task Without_a_page_only_activity_a_tool_or_an_answer_causes_a_snapshot()
    {
        const string Yaml = """
            title: T
            section: '3.1'
            minutes: 5
            cluster: { brokers: 1 }
            page: P
            answers: [ { id: port, kind: number, ask: Which port? } ]
            tasks:
              - { id: port, points: 1, ask: Answer., check: { answer-number: { answer: port, equals: 9092 } } }
              - { id: create, points: 1, ask: Create orders., mode: edge, check: { topic-exists: { topic: orders } } }
            solution:
              - answer: { answer: port, value: "9092" }
              - console: >-
                  kafka-topics.sh --bootstrap-server localhost:9092 --create --topic orders
                  && kafka-topics.sh --bootstrap-server localhost:9092 --delete --topic orders
            """;
        var reading = OwnLab.Read(Yaml, "own-0123456789abcdef", ShippedCourse.Loaded.Content!);
        Assert.True(reading.Lab is not null, string.Join('\n', reading.Problems));
        var lab = reading.Lab.For(1);
        await using var cluster = await new PracticeReplayHost().OpenAsync(lab, Cancel);
        await using var look = new LabLook(lab, cluster);
        look.ClosePage();
        await using var runner = new StepRunner(cluster, look);

        await Patience.UntilAsync(
            async () => ReferenceEquals(await look.GradeAsync(Cancel), await look.GradeAsync(Cancel)), "an idle cluster is not graded");
        await runner.RunAsync(lab.Solution[0], Cancel);
        var answered = await look.GradeAsync(Cancel);
        await runner.RunAsync(lab.Solution[1], Cancel);
        var deleted = await look.GradeAsync(Cancel);

        Assert.Equal([TaskState.Done, TaskState.Open], answered.Tasks.Select(task => task.State));
        Assert.Equal((TaskState.Done, CheckOutcome.Fails), (deleted.Tasks[1].State, deleted.Tasks[1].Check.Outcome));
    }
}
