using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>
/// A task that asks a group to have read and committed once is also done if no snapshot saw the commits before they were deleted, as when
/// the relay was off.
/// </summary>
internal static class PastCommits
{
    public static bool CanDecide(LabTask task) => task.Mode == TaskMode.Edge && task.Hold == TimeSpan.Zero
        && task.Check.Everything().All(check => check is AllOf or AnyOf or CommittedOffset or GroupRead { Since: null });

    /// <returns>The verdict on the state before the deletion, if the task held then; otherwise null.</returns>
    public static CheckVerdict? FindPass(LabTask task, Scene scene)
    {
        if (scene is not { Now.DeletedCommits: { } deleted, Baseline: { } baseline } || !CanDecide(task)) return null;

        var commits = scene.Now.Commits.ToDictionary(
            group => group.Key,
            group => deleted.TryGetValue(group.Key, out var past) ? new Reading<CommitsSeen>(group.Value.Source, past) : group.Value);
        var before = scene.Now with { Commits = commits, Topics = baseline.Topics };
        var verdict = CheckGrading.Evaluate(task.Check, scene with { Now = before });
        return verdict.Outcome == CheckOutcome.Holds ? verdict : null;
    }
}
