using KafkaQuiz.Content;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;
using KafkaQuiz.Replays.Replay;
using KafkaQuiz.TestKit;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>What a learner is told after a wrong attempt. The replay of all labs only checks that there is a hint.</summary>
public sealed class LabHintTests
{
    private static readonly Lazy<CourseContent> content = new(() => ShippedCourse.Loaded.Content!);

    [Theory]
    [InlineData("rolling-restart", "last-numbers-never-sent", "no-gap", "Some numbers are still missing.")]
    [InlineData("rolling-restart", "numbers-missing-with-acks-zero", "no-gap", "records were sent with `acks=0`")]
    [InlineData("same-key-same-partition", "too-few-with-the-customer-in-key-and-value", "orders", "Some keys lack records.")]
    [InlineData("same-key-same-partition", "only-the-last-customer", "orders", "Some keys lack records.")]
    [InlineData("same-key-same-partition", "customer-in-the-value", "orders", "The customer is in the **value**")]
    [InlineData("write-during-outage", "minimum-above-the-replication-factor", "durable-topic", "The topic exists")]
    [InlineData("reachable-broker", "a-second-broker", "reachable", "More than one broker is running.")]
    [InlineData("reset-to-timestamp", "never-at-the-end", "read-all", "it was not seen at the end")]
    public async Task A_hint_states_only_what_the_evidence_shows(string lab, string attempt, string task, string hint) =>
        Assert.Contains(hint, (await ReplayAsync(lab, attempt, task)).Hint?.En, StringComparison.Ordinal);

    [Fact]
    public async Task A_leader_that_failed_and_returned_between_two_snapshots_counts_as_lost()
    {
        var task = await ReplayAsync("lose-a-leader", "restarted-between-two-snapshots-and-nothing-answered", "lost");

        Assert.Equal(TaskState.Done, task.State);
    }

    [Fact]
    public async Task A_controller_that_was_restarted_between_two_snapshots_counts_as_a_failover()
    {
        var task = await ReplayAsync("controller-failover", "restarted-between-two-snapshots-and-nothing-else", "failover");

        Assert.Equal(TaskState.Done, task.State);
    }

    private static async Task<TaskVerdict> ReplayAsync(string lab, string attempt, string task)
    {
        var replay = new LabReplay(new PracticeReplayHost());
        var result = await replay.RunAsync(content.Value.Lab(lab)!, 1, name => name == attempt, TestContext.Current.CancellationToken);
        var wrong = Assert.Single(result.Wrong);
        Assert.Null(wrong.Broken);
        return wrong.Verdict.Tasks.Single(verdict => verdict.Id == task);
    }
}
