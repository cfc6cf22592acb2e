using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// <c>group-read</c>, and <c>commit-by</c> with <c>from-start</c>, on a cluster without a journal: by the history in
/// <c>__consumer_offsets</c>.
/// </summary>
internal static class CommitHistoryCheck
{
    /// <returns>Null if the evidence has no history of these commits.</returns>
    public static CheckVerdict? Evaluate(CommitBy check, Scene scene)
    {
        if (scene.Now.Commits.GetValueOrDefault(check.Group) is not { Value: { } seen } reading) return null;
        var commits = CommitsOn(seen, check.Topic, check.Partition);
        if (commits.Count == 0 || commits.Exists(commit => commit.WasSetFromOutside is null)) return null;

        var moved = commits.FindAll(commit => commit.WasSetFromOutside == true);
        string names = Words.Few(moved.Select(commit => Words.Of(check.Topic, commit.Partition)));
        var observed = moved.Count == 0
            ? Words.Text("그룹 밖에서 오프셋을 옮긴 기록이 없습니다.", "No client outside the group has moved the offsets.")
            : Words.Text($"{names} 파티션의 오프셋을 그룹 밖의 클라이언트가 옮겼습니다.", $"A client outside the group has moved the offset of {names}.");
        var measured = commits.Select(commit => JournalChecks.MeasureCommitter(check, commit.Partition, commit.WasSetFromOutside != true));
        return CheckVerdict.OfShare(measured, JournalWords.Expected(check), observed, reading.Source);
    }

    /// <summary>
    /// The history gives only an upper bound, because a consumer that starts at the end commits the same offset as one that has read
    /// everything. It decides the check if every number up to that bound gives the same outcome.
    /// </summary>
    /// <returns>Null if the evidence has no history of the group's commits, or the history does not decide.</returns>
    public static CheckVerdict? Evaluate(GroupRead check, Scene scene)
    {
        if (check is not { Since: null, IsAssigned: false, FromOffset: null, User: null, ReadCommitted: null, Showing: null }) return null;
        if (scene.Now.Commits.GetValueOrDefault(check.Group) is not { Value: { } seen } reading) return null;
        var commits = CommitsOn(seen, check.Topic, check.Partition);
        if (commits.Count == 0 || commits.Exists(commit => commit.Consumed is null)) return null;
        if (CountConsumed(check, commits, scene) is not { } bound || Decide(check.Records, bound) is not { } holds) return null;

        if (holds && (check.FromStart || check.Consumers is not null)) return null;

        var observed = bound == 0
            ? JournalWords.Observed(check, 0)
            : Words.Text(
                $"{check.Group} 그룹이 읽은 레코드는 많아야 {Words.Number(bound)}개입니다.",
                $"Group {check.Group} has read at most {Words.Many(bound, "record")}.");
        var measured = Subject.OfGroup(check.Group, check.Topic, check.Partition)
            .Number(Quantities.RecordsReadAtMost, bound, check.Records);
        return CheckVerdict.Of(measured with { IsMet = holds }, JournalWords.Expected(check), observed, reading.Source);
    }

    /// <returns>Null if the check asks for certain records, and not all of their offsets are known.</returns>
    private static long? CountConsumed(GroupRead check, List<CommitSeen> commits, Scene scene)
    {
        if (JournalChecks.Places(check) is not { } question)
            return commits.SelectMany(commit => commit.Consumed!).Sum(range => range.Last - range.First + 1);

        if (!RecordDigests.TryRead(scene, question, JournalWords.Expected(check), out _, out var digest, out _)) return null;
        if (digest is not { Complete: true, Places: { } places } || places.Count < digest.Records) return null;
        return places.Count(place => commits.Where(commit => commit.Partition == place.Partition)
            .SelectMany(commit => commit.Consumed!)
            .Any(range => range.First <= place.Offset && place.Offset <= range.Last));
    }

    /// <returns>The outcome that all numbers from 0 to <paramref name="bound"/> share; null if they may differ.</returns>
    private static bool? Decide(NumberCondition condition, long bound)
    {
        if (bound == 0) return condition.Holds(0);
        if (bound < condition.AtLeast || bound < condition.EqualTo) return false;
        return condition is { EqualTo: null, AtLeast: null, Not: null } && bound <= condition.AtMost ? true : null;
    }

    private static List<CommitSeen> CommitsOn(CommitsSeen seen, string topic, int? partition) =>
        [.. seen.Offsets.Where(commit => commit.Topic == topic && (partition is null || commit.Partition == partition))];
}
