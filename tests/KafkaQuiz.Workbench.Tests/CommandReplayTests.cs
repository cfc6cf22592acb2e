using System.Collections.Concurrent;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>The commands that tasks name, run at their point of the lab.</summary>
[Trait("Category", "Slow")]
public sealed class CommandReplayTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Every_command_of_the_course_works_when_its_task_is_reached()
    {
        var labs = ShippedCourse.Loaded.Content!.Full.LabsOfKind(LabKind.Standard).Where(lab => lab.RunsWith is null);
        var options = new ParallelOptions { MaxDegreeOfParallelism = 4, CancellationToken = Cancel };

        await Parallel.ForEachAsync(labs, options, async (lab, cancel) => Assert.All(
            await CommandReplay.RunAsync(lab.For(1), cancel),
            result => Assert.True(result.Problem is null, $"{lab.Id}/{result.Task}: {result.Problem?.En}")));
    }

    public static TheoryData<string> LabsWhoseCommandsFinishTasks() =>
    [
        .. ShippedCourse.Loaded.Content!.Full.LabsOfKind(LabKind.Standard)
            .Where(lab => lab.RunsWith is null && lab.For(1).Tasks.SelectMany(task => task.Commands).Any(command => command.Completes))
            .Select(lab => lab.Id),
    ];

    [Theory]
    [MemberData(nameof(LabsWhoseCommandsFinishTasks))]
    [Trait("Category", "Long")]
    public async Task A_command_that_is_still_offered_after_a_wrong_attempt_finishes_its_task(string id)
    {
        var lab = ShippedCourse.Loaded.Content!.Full.Lab(id)!.For(1);
        var options = new ParallelOptions { MaxDegreeOfParallelism = 4, CancellationToken = Cancel };
        var problems = new ConcurrentBag<string>();

        await Parallel.ForEachAsync(lab.Wrong, options, async (attempt, cancel) =>
        {
            try
            {
                if (await CommandReplay.RunAfterAsync(lab, attempt, cancel) is { Problem: { } problem } result)
                    problems.Add($"{result.Task}: {problem.En}");
            }
            catch (Exception error) when (!cancel.IsCancellationRequested)
            {
                problems.Add($"{attempt.Name}: {error.Message}");
            }
        });

        Assert.True(problems.IsEmpty, string.Join('\n', problems));
    }

    [Theory]
    [InlineData("two-readers", 0, 1, "does not complete")]
    [InlineData("six-partitions", 1, 0, "does not exist")]
    public async Task The_command_of_another_task_is_reported(string id, int from, int to, string problem)
    {
        var lab = ShippedCourse.Loaded.Content!.Lab(id)!.For(1);
        var tasks = lab.Tasks.Select((task, index) => task with { Commands = index == to ? lab.Tasks[from].Commands : [] });

        var result = Assert.Single(await CommandReplay.RunAsync(lab with { Tasks = [.. tasks] }, Cancel));

        Assert.Contains(problem, result.Problem?.En, StringComparison.Ordinal);
    }
}
