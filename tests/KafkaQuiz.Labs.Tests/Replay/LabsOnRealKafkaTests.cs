using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.LocalKafka;
using KafkaQuiz.Labs.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Labs.Tests.Replay;

/// <summary>
/// A few labs on a real Kafka that runs already, so that every run of the tests replays some there. All labs are replayed on practice clusters by KafkaQuiz.Workbench.Tests; to replay all
/// on a real Kafka takes long, and is done by hand with <c>./kafkaquiz lab test --cluster kafka</c>.
/// </summary>
[Trait("Category", "External")]
public sealed class LabsOnRealKafkaTests(RealKafka kafka)
{
    public static TheoryData<string> Few() => ["six-partitions", "manual-commit", "cli-roundtrip"];

    [Theory]
    [MemberData(nameof(Few))]
    public async Task On_three_brokers_correct_attempts_pass_and_wrong_ones_fail(string id)
    {
        var result = await Replay(await kafka.ThreeBrokersAsync()).RunAsync(Lab(id), Seed(), TestContext.Current.CancellationToken);
        Assert.SkipWhen(result.NotRun is not null, result.NotRun ?? "");
        Assert.True(result.SolutionAccepted, $"{id}: " + string.Join("; ", result.Solution!.Tasks.Select(task => $"{task.Id} {task.State} {task.Check.Observed.En}")));
        // What needs a broker to be stopped cannot be done on a cluster that others share.
        Assert.All(result.Right.Where(right => right.NotRun is null), right => Assert.True(right.Accepted, $"{id}/{right.Name}: {right.Broken}" + string.Join("; ", (right.Verdict?.Tasks ?? []).Select(task => $"{task.Id} {task.State} {task.Check.Observed.En}"))));
        Assert.All(result.Wrong.Where(wrong => wrong.NotRun is null && wrong.Broken is null), wrong => Assert.True(wrong.Rejected, $"{id}/{wrong.Name}: " + string.Join("; ", wrong.Verdict.Tasks.Select(task => $"{task.Id} {task.State} {task.Check.Observed.En}"))));
    }

    [Fact]
    public async Task A_lab_of_three_brokers_is_named_as_not_run_on_one()
    {
        var result = await Replay(await kafka.OneBrokerAsync()).RunAsync(Lab("six-partitions"), Seed(), TestContext.Current.CancellationToken);
        Assert.NotNull(result.NotRun);
        Assert.False(result.IsGood);
    }

    private static LabReplay Replay(string servers) => new(new GivenReplayHost(servers, KafkaHome.Find(out _)));

    private static LabDefinition Lab(string id)
    {
        var loaded = ShippedCourse.Loaded;
        Assert.Empty(loaded.Faults.Where(fault => fault.Place.File.StartsWith("labs", StringComparison.Ordinal)).Select(fault => fault.In(Language.En)));
        return loaded.Content!.Labs.Single(lab => lab.Id == id);
    }

    /// <summary>A shared cluster keeps the topics of earlier runs: a seed of its own for every run.</summary>
    private static ulong Seed() => BitConverter.ToUInt64(Guid.NewGuid().ToByteArray());
}
