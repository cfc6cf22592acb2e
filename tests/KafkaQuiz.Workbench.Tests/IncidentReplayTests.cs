using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.TestKit;
using KafkaQuiz.Workbench.Incidents;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>
/// Every incident, replayed for each of its causes: correct attempts pass, flawed ones fail, and doing nothing earns nothing.
/// </summary>
[Trait("Category", "Slow")]
[Trait("Category", "Long")]
public sealed class IncidentReplayTests
{
    internal static IReadOnlyList<LabDefinition> Incidents { get; } =
        [.. ShippedCourse.Loaded.Content!.Full.LabsOfKind(LabKind.Incident)];

    public static TheoryData<string> Ids => [.. Incidents.Select(incident => incident.Id)];

    [Theory]
    [MemberData(nameof(Ids))]
    public async Task Correct_attempts_pass_and_flawed_ones_fail_for_every_cause(string id)
    {
        var incident = Incidents.Single(lab => lab.Id == id);

        var result = await PracticeReplayHost.CreateParallelReplay().RunAsync(incident, 20261226, TestContext.Current.CancellationToken);

        Assert.All(result.Right, right => Assert.True(right.Accepted, $"{right.Name}: {right.Broken} {Describe(right.Verdict!)}"));
        Assert.All(result.Wrong, wrong => Assert.True(wrong.Rejected, $"{wrong.Name}: {wrong.Broken} {Describe(wrong.Verdict)}"));
        Assert.All(DeservedScores.FindErrors(result), Assert.Fail);
        DeservedScores.AssertProbesPass(incident, result);
        Assert.All(incident.Causes, cause =>
        {
            Assert.InRange(result.Right.Count(right => right.Name.StartsWith(cause + "/", StringComparison.Ordinal)), 4, int.MaxValue);
            var flawed = result.Wrong.Where(wrong => wrong.Name.StartsWith(cause + "/", StringComparison.Ordinal)).ToList();
            Assert.Equal(0, flawed.Single(wrong => wrong.Name == cause + "/untouched").Verdict.Points);
            Assert.InRange(flawed.Count - 1, 6, int.MaxValue);
        });
    }

    /// <summary>Partitions 0, 3 and 6 can go to one consumer, which then happens to read a customer's scattered events in order.</summary>
    [Fact]
    public async Task Doing_nothing_fails_also_where_three_partitions_became_nine()
    {
        var incident = Incidents.Single(lab => lab.Id == "statuses-out-of-order");
        var labs = Enumerable.Range(0, 2000).Select(seed => incident.For((ulong)seed))
            .Where(lab => lab.Incident!.Cause.Evidence.Values is ["3", "9"])
            .Take(12)
            .ToList();

        Assert.NotEmpty(labs);
        foreach (var lab in labs)
        {
            await using var bench = await LabEnvironment.StartAsync(LabEnvironmentOptions.For(lab), TestContext.Current.CancellationToken);
            await IncidentSetup.RunAsync(bench, lab, TestContext.Current.CancellationToken);
            await bench.Machine.AdvanceAsync(TimeSpan.FromMinutes(10));

            var status = await bench.Incident!.Simulation.GetStatusAsync();
            Assert.True(status.HealthyFor == TimeSpan.Zero, $"Seed {lab.Seed} has been healthy for {status.HealthyFor}.");
        }
    }

    private static string Describe(LabVerdict verdict) =>
        string.Join("; ", verdict.Tasks.Select(task => $"{task.Id} {task.State} {task.Check.Observed.En}"));
}
