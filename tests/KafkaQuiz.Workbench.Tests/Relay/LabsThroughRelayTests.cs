using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.LocalKafka;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests.Relay;

/// <summary>
/// Labs graded through the relay over a slow network. The clusters are practice clusters without their journal; with
/// <c>KAFKAQUIZ_TEST_RELAY=kafka</c> they are real ones from <c>KAFKA_HOME</c>. All labs take a quarter of an hour on the former and hours
/// on the latter, so a few are replayed unless <c>KAFKAQUIZ_TEST_RELAY_LABS</c> names others, or is <c>all</c>.
/// </summary>
/// <remarks>
/// xunit runs the tests of one class one after another. The labs are dealt out to two classes, so that their waiting overlaps.
/// </remarks>
public static class LabsThroughRelayTests
{
    /// <summary>In each direction.</summary>
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(150);

    private static IEnumerable<LabDefinition> Labs => ShippedCourse.Loaded.Content!.LabsOfKind(LabKind.Standard)
        .Where(lab => lab is { IsPracticeOnly: false, Cluster.Brokers: > 0 });

    private static IEnumerable<string> Chosen => Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_RELAY_LABS") switch
    {
        null or "" => ["six-partitions", "cli-roundtrip", "controller-failover", "manual-commit", "lose-a-leader", "two-listeners"],
        "all" => Labs.Select(lab => lab.Id),
        var ids => ids.Split(','),
    };

    /// <summary>xunit fails a theory without data, so an empty half has one empty id.</summary>
    public static TheoryData<string> Half(int index) => [.. Chosen.Where((_, position) => position % 2 == index).DefaultIfEmpty("")];

    private static async Task ReplayAsync(string id)
    {
        Assert.SkipWhen(id.Length == 0, "KAFKAQUIZ_TEST_RELAY_LABS names a single lab, which the other half replays");
        var lab = Labs.Single(candidate => candidate.Id == id);
        bool isReal = Environment.GetEnvironmentVariable("KAFKAQUIZ_TEST_RELAY") == "kafka";
        var sample = lab.For(0);
        var wrongNames = sample.Wrong.Where(attempt => isReal || !NeedsCommitHistory(sample, attempt))
            .Select(attempt => attempt.Name)
            .ToHashSet();
        await using var kafka = isReal ? new KafkaReplayHost(KafkaHome.Find(out string? missing) ?? throw new IOException(missing)) : null;
        var host = new RelayedReplayHost((IReplayHost?)kafka ?? new PracticeReplayHost(), Delay);
        var replay = new LabReplay(host) { MaxParallelAttempts = isReal ? 1 : 12 };

        var result = await replay.RunAsync(
            lab, 20261229, name => name == LabReplay.Solution || wrongNames.Contains(name), TestContext.Current.CancellationToken);

        Assert.Null(result.NotRun);
        Assert.True(result.SolutionAccepted, $"{id}: {Describe(result.Solution!)}");
        var replayed = result.Wrong.Where(wrong => wrong.NotRun is null).ToList();
        Assert.NotEmpty(replayed);
        Assert.All(replayed, wrong => Assert.True(wrong.Rejected, $"{id}/{wrong.Name}: {wrong.Broken}{Describe(wrong.Verdict)}"));
    }

    /// <summary>
    /// Without a journal, only the records of <c>__consumer_offsets</c> tell a reset from reading, and a practice cluster writes none.
    /// </summary>
    private static bool NeedsCommitHistory(Lab lab, WrongAttempt attempt) =>
        lab.Tasks.SelectMany(task => task.Check.Everything()).Any(check => check is GroupRead or CommitBy)
        && (attempt.Name is "begun-at-the-end-and-the-partition-guessed"
            || (lab.Definition.Id, attempt.Name) is ("clean-up", "begun-at-the-end")
            || attempt.Does.OfType<ConsoleStep>().Any(step => step.Run.Contains("--reset-offsets", StringComparison.Ordinal)));

    private static string Describe(LabVerdict verdict) =>
        verdict.Fault?.Message.En ?? string.Join("; ", verdict.Tasks.Select(task => $"{task.Id} {task.State} {task.Check.Observed.En}"));

    [Trait("Category", "External")]
    public sealed class FirstHalf
    {
        [Theory]
        [MemberData(nameof(Half), 0, MemberType = typeof(LabsThroughRelayTests))]
        public Task The_solution_passes_and_wrong_attempts_fail(string id) => ReplayAsync(id);
    }

    [Trait("Category", "External")]
    public sealed class SecondHalf
    {
        [Theory]
        [MemberData(nameof(Half), 1, MemberType = typeof(LabsThroughRelayTests))]
        public Task The_solution_passes_and_wrong_attempts_fail(string id) => ReplayAsync(id);
    }
}
