using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>
/// Every standard lab, replayed on practice clusters: its solution and other correct attempts are accepted, each wrong attempt is
/// rejected for the stated tasks, and each is told something. Doing nothing
/// earns nothing.
/// </summary>
/// <remarks>xunit runs the tests of one class one after another. The labs are dealt out to three classes, so that their waiting overlaps.</remarks>
public static class LabsOnPracticeClustersTests
{
    private static readonly Lazy<IReadOnlyList<LabDefinition>> labs =
        new(() => [.. ShippedCourse.Loaded.Content!.Full.LabsOfKind(LabKind.Standard).Where(lab => lab.RunsWith is null)]);

    /// <summary>Wrong attempts that satisfy a task's preconditions, break its rule, or reach its result by a shortcut.</summary>
    private static readonly (string Lab, string Attempt, string Task)[] attemptsThatAchieveNothing =
    [
        ("cli-roundtrip", "moved-to-the-end-and-the-partition-looked-up", "consume"),
        ("cli-roundtrip", "begun-at-the-end-and-the-partition-guessed", "consume"),
        ("idle-consumer", "the-standby-is-stopped", "takes-over"),
        ("lose-a-leader", "nothing-answered", "new-leader"),
        ("lose-a-leader", "old-leader-answered", "new-leader"),
    ];

    /// <summary>A few missing values cost at least half of the task.</summary>
    private static readonly (string Lab, string Attempt, string Task, decimal Points)[] attemptsWithMissingValues =
    [
        ("idempotent-producer", "one-missing", "transfers", 1m),
        ("clear-the-lag", "orders-missing", "every-order", 1.5m),
    ];

    public static TheoryData<string> Third(int index) => [.. labs.Value.Where((_, position) => position % 3 == index).Select(lab => lab.Id)];

    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public sealed class FirstThird
    {
        [Theory]
        [MemberData(nameof(Third), 0, MemberType = typeof(LabsOnPracticeClustersTests))]
        public Task Correct_attempts_pass_and_wrong_ones_fail(string id) => ReplayAsync(id);
    }

    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public sealed class SecondThird
    {
        [Theory]
        [MemberData(nameof(Third), 1, MemberType = typeof(LabsOnPracticeClustersTests))]
        public Task Correct_attempts_pass_and_wrong_ones_fail(string id) => ReplayAsync(id);
    }

    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public sealed class LastThird
    {
        [Theory]
        [MemberData(nameof(Third), 2, MemberType = typeof(LabsOnPracticeClustersTests))]
        public Task Correct_attempts_pass_and_wrong_ones_fail(string id) => ReplayAsync(id);
    }

    private static async Task ReplayAsync(string id)
    {
        var lab = labs.Value.Single(lab => lab.Id == id);
        var result = await PracticeReplayHost.CreateParallelReplay().RunAsync(lab, 20261126, TestContext.Current.CancellationToken);
        Assert.Null(result.NotRun);
        Assert.True(result.SolutionAccepted, $"{id}: {Seen(result.Solution!)}");
        Assert.All(result.Right, right => Assert.True(right.Accepted, $"{id}/{right.Name}: {right.Broken}{(right.Verdict is null ? "" : Seen(right.Verdict))}"));
        Assert.All(result.Wrong, wrong => Assert.True(wrong.Rejected, $"{id}/{wrong.Name}: {Seen(wrong.Verdict)}"));
        // Nothing is given for what was so from the start.
        Assert.True(result.Untouched!.Points == 0, $"{id}, untouched: {result.Untouched.Points} points; {string.Join("; ", result.Untouched.Tasks.Where(task => task.Points > 0).Select(task => $"{task.Id} {task.State} {task.Points}"))}");
        DeservedScores.AssertProbesPass(lab, result);
        Assert.Empty(result.LeftOut);
        Assert.All(DeservedScores.FindErrors(result), Assert.Fail);
        foreach (var (_, attempt, task) in attemptsThatAchieveNothing.Where(row => row.Lab == id))
            Assert.Equal(0, GetPoints(result, attempt, task));
        foreach (var (_, attempt, task, points) in attemptsWithMissingValues.Where(row => row.Lab == id))
            Assert.Equal(points, GetPoints(result, attempt, task));
        // Judged by more than the way that its author had in mind.
        Assert.InRange(result.Right.Count, 5, int.MaxValue);
        Assert.InRange(result.Wrong.Count, 8, int.MaxValue);
        // Whoever goes wrong in a way that the author foresaw is told something.
        Assert.All(result.Wrong, wrong => Assert.All(wrong.Verdict.Tasks.Where(task => task.State == TaskState.Open), task => Assert.True(task.Hint is not null, $"{id}/{wrong.Name}: no hint for {task.Id}")));
    }

    private static decimal GetPoints(ReplayResult result, string attempt, string task) =>
        result.Wrong.Single(wrong => wrong.Name == attempt).Verdict.Tasks.Single(graded => graded.Id == task).Points;

    private static string Seen(LabVerdict verdict) =>
        verdict.Fault is { } fault ? fault.Message.En : string.Join("; ", verdict.Tasks.Select(task => $"{task.Id} {task.State} {task.Check.Observed.En}"));
}
