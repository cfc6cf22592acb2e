using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;
using KafkaQuiz.Workbench.Tests.WorkLogs;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>
/// Every standard lab, replayed on practice clusters: its solution and other correct attempts are accepted, each wrong attempt is
/// rejected for the stated tasks, and each is told something. Doing nothing earns nothing. The same replay shows that no step of the
/// solution is marked as harmful, and that every loss of data is.
/// </summary>
/// <remarks>xunit runs the tests of one class one after another. The labs are dealt out to three classes, so that their waiting overlaps.</remarks>
public static class LabsOnPracticeClustersTests
{
    private static readonly Lazy<IReadOnlyList<LabDefinition>> labs =
        new(() => [.. ShippedCourse.Loaded.Content!.Full.LabsOfKind(LabKind.Standard).Where(lab => lab.RunsWith is null)]);

    public static TheoryData<string> Third(int index) => [.. labs.Value.Where((_, position) => position % 3 == index).Select(lab => lab.Id)];

    [Trait("Category", "Slow")]
    public sealed class FirstThird
    {
        [Fact]
        public void Every_expected_task_belongs_to_a_lab_that_is_replayed() =>
            Assert.Empty(ExpectedTasks.Labs.Except(labs.Value.Select(lab => lab.Id)));

        [Theory]
        [MemberData(nameof(Third), 0, MemberType = typeof(LabsOnPracticeClustersTests))]
        public Task Correct_attempts_pass_and_wrong_ones_fail(string id) => ReplayAsync(id);
    }

    [Trait("Category", "Slow")]
    public sealed class SecondThird
    {
        [Theory]
        [MemberData(nameof(Third), 1, MemberType = typeof(LabsOnPracticeClustersTests))]
        public Task Correct_attempts_pass_and_wrong_ones_fail(string id) => ReplayAsync(id);
    }

    [Trait("Category", "Slow")]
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
        ExpectedTasks.AssertMet(result);
        await AssertMarksAsync(lab.For(result.Seed), result);
        // Judged by more than the way that its author had in mind.
        Assert.InRange(result.Right.Count, 5, int.MaxValue);
        Assert.InRange(result.Wrong.Count, 8, int.MaxValue);
        // Whoever goes wrong in a way that the author foresaw is told something.
        Assert.All(result.Wrong, wrong => Assert.All(wrong.Verdict.Tasks.Where(task => task.State == TaskState.Open), task => Assert.True(task.Hint is not null, $"{id}/{wrong.Name}: no hint for {task.Id}")));
    }

    private static async Task AssertMarksAsync(Lab lab, ReplayResult result)
    {
        var losses = result.Wrong.Where(wrong => wrong.Verdict.LossCap is not null).ToList();
        Assert.Empty(await MemoryLog.FindHarmAsync(lab, [.. result.SolutionSteps, result.Solution!]));
        Assert.True(losses.Count > 0 || result.Lab != "clean-up");
        foreach (var wrong in losses) Assert.NotEmpty(await MemoryLog.FindHarmAsync(lab, [wrong.Verdict]));
    }

    private static string Seen(LabVerdict verdict) =>
        verdict.Fault is { } fault ? fault.Message.En : string.Join("; ", verdict.Tasks.Select(task => $"{task.Id} {task.State} {task.Check.Observed.En}"));
}
