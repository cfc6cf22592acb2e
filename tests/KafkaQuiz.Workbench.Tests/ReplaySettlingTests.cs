using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>A replay's last grading must not outrun the clients, which do not follow a practice cluster's virtual time.</summary>
public sealed class ReplaySettlingTests
{
    [Theory]
    [InlineData("classic")]
    [InlineData("consumer")]
    [Trait("Category", "Slow")]
    [Trait("Category", "Long")]
    public async Task A_wrong_attempt_that_ends_during_a_rebalance_is_judged_after_it(string protocol)
    {
        var cancel = TestContext.Current.CancellationToken;
        var lab = ShippedCourse.Loaded.Content!.LabsOfKind(LabKind.Standard).Single(found => found.Id == "idle-consumer").For(1);
        var plain = (ConsoleStep)lab.Wrong.Single(attempt => attempt.Name == "three-members").Does[0];
        var consumer = plain with { Run = $"{plain.Run} --command-property group.protocol={protocol}" };
        await using var cluster = await new PracticeReplayHost().OpenAsync(lab, cancel);
        await LabReplay.PrepareAsync(lab, cluster, cancel);
        await using var look = new LabLook(lab, cluster);

        await JoinAsync(seen => seen.State == TaskState.Open);
        await JoinAsync(_ => true);
        var verdict = await look.SettleAsync(patient: false, cancel);

        Assert.Equal(TaskState.Open, verdict.Tasks[0].State);

        async Task JoinAsync(Func<TaskVerdict, bool> isReady)
        {
            var before = (await look.GradeAsync(cancel)).Tasks[0].Check.Observed;
            await cluster.RunAsync(consumer, cancel);
            await Patience.UntilAsync(
                async () => (await look.GradeAsync(cancel)).Tasks[0] is var seen && seen.Check.Observed != before && isReady(seen),
                "the grader sees the consumer");
        }
    }
}
