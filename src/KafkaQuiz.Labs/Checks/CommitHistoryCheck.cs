using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Labs.Checks;

/// <summary><c>commit-by</c> with <c>from-start</c> on a cluster without a journal, by the history in <c>__consumer_offsets</c>.</summary>
internal static class CommitHistoryCheck
{
    /// <returns>Null if the evidence has no history of these commits.</returns>
    public static CheckVerdict? Evaluate(CommitBy check, Scene scene)
    {
        if (scene.Now.Commits.GetValueOrDefault(check.Group) is not { Value: { } seen } reading) return null;
        var commits = seen.Offsets.Where(commit => IsChecked(check, commit)).ToList();
        if (commits.Count == 0 || commits.Exists(commit => commit.WasSetFromOutside is null)) return null;

        var moved = commits.FindAll(commit => commit.WasSetFromOutside == true);
        string names = Words.Few(moved.Select(commit => Words.Of(check.Topic, commit.Partition)));
        var observed = moved.Count == 0
            ? Words.Text("그룹 밖에서 오프셋을 옮긴 기록이 없습니다.", "No client outside the group has moved the offsets.")
            : Words.Text($"{names} 파티션의 오프셋을 그룹 밖의 클라이언트가 옮겼습니다.", $"A client outside the group has moved the offset of {names}.");
        int fitting = check.By == Committer.Reader ? commits.Count - moved.Count : moved.Count;
        return CheckVerdict.OfShare(fitting, commits.Count, JournalWords.Expected(check), observed, reading.Source);
    }

    private static bool IsChecked(CommitBy check, CommitSeen commit) =>
        commit.Topic == check.Topic && (check.Partition is null || commit.Partition == check.Partition);
}
