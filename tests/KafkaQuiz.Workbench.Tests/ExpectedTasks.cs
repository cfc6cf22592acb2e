using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Replay;

namespace KafkaQuiz.Workbench.Tests;

/// <summary>What certain wrong attempts of the shipped labs must earn and be told, beyond what their files state.</summary>
internal static class ExpectedTasks
{
    private static readonly (string Lab, string Attempt, string Task, decimal Points)[] Points =
    [
        // These satisfy a task's preconditions, break its rule, or reach its result by a shortcut.
        ("cli-roundtrip", "moved-to-the-end-and-the-partition-looked-up", "consume", 0),
        ("cli-roundtrip", "begun-at-the-end-and-the-partition-guessed", "consume", 0),
        ("idle-consumer", "the-standby-is-stopped", "takes-over", 0),
        ("lose-a-leader", "nothing-answered", "new-leader", 0),
        ("lose-a-leader", "old-leader-answered", "new-leader", 0),

        // A few missing values cost at least half of the task.
        ("idempotent-producer", "one-missing", "transfers", 1m),
        ("clear-the-lag", "orders-missing", "every-order", 1.5m),
    ];

    /// <summary>A hint states only what the evidence shows.</summary>
    private static readonly (string Lab, string Attempt, string Task, string Hint)[] Hints =
    [
        ("rolling-restart", "last-numbers-never-sent", "no-gap", "Some numbers are still missing."),
        ("rolling-restart", "numbers-missing-with-acks-zero", "no-gap", "records were sent with `acks=0`"),
        ("same-key-same-partition", "too-few-with-the-customer-in-key-and-value", "orders", "Some keys lack records."),
        ("same-key-same-partition", "only-the-last-customer", "orders", "Some keys lack records."),
        ("same-key-same-partition", "customer-in-the-value", "orders", "The customer is in the **value**"),
        ("write-during-outage", "minimum-above-the-replication-factor", "durable-topic", "The topic exists"),
        ("reachable-broker", "a-second-broker", "reachable", "More than one broker is running."),
        ("reset-to-timestamp", "never-at-the-end", "read-all", "it was not seen at the end"),
    ];

    /// <summary>A node that failed and returned between two snapshots has failed all the same.</summary>
    private static readonly (string Lab, string Attempt, string Task)[] Done =
    [
        ("lose-a-leader", "restarted-between-two-snapshots-and-nothing-answered", "lost"),
        ("controller-failover", "restarted-between-two-snapshots-and-nothing-else", "failover"),
    ];

    public static IEnumerable<string> Labs =>
        [.. Points.Select(row => row.Lab), .. Hints.Select(row => row.Lab), .. Done.Select(row => row.Lab)];

    public static void AssertMet(ReplayResult result)
    {
        foreach (var (_, attempt, task, points) in Points.Where(row => row.Lab == result.Lab))
            Assert.Equal((attempt, points), (attempt, Find(attempt, task).Points));
        foreach (var (_, attempt, task, hint) in Hints.Where(row => row.Lab == result.Lab))
            Assert.Contains(hint, Find(attempt, task).Hint?.En, StringComparison.Ordinal);
        foreach (var (_, attempt, task) in Done.Where(row => row.Lab == result.Lab))
            Assert.Equal((attempt, TaskState.Done), (attempt, Find(attempt, task).State));

        TaskVerdict Find(string attempt, string task) =>
            result.Wrong.Single(wrong => wrong.Name == attempt).Verdict.Tasks.Single(graded => graded.Id == task);
    }
}
