using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class GroupLagCheck
{
    public static CheckVerdict Evaluate(GroupLag check, Scene scene)
    {
        var wanted = Words.Condition(check.Lag);
        var subject = Words.Text($"{check.Topic} 토픽에 대한 {check.Group} 그룹의 랙", $"the lag of group {check.Group} on topic {check.Topic}");
        var expected = Words.Sentence($"{subject.Ko}이 {Words.MustBe(wanted.Ko)}", $"{subject.En} {Must} be {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Offsets, check.Topic, expected, out var offsets, out var unknown)) return unknown;
        if (!Scene.TryRead(scene.Now.Commits, check.Group, expected, out var commits, out unknown)) return unknown;
        if (offsets.Value is null) return CheckVerdict.NoTopic(check.Topic, expected, offsets.Source);
        if (commits.Value is null) return CheckVerdict.NoGroup(check.Group, expected, commits.Source);
        if (offsets.Value.IsPartlyRead == true) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.StillReading, check.Topic), expected, offsets.Source);
        var lag = Unread(offsets.Value, commits.Value, check.Topic);
        var observed = Words.Sentence($"{subject.Ko}은 {Words.Number(lag)}입니다.", $"{subject.En} is {Words.Number(lag)}.");
        var measured = Subject.OfGroup(check.Group, check.Topic).Number(Quantities.Lag, lag, check.Lag);
        return CheckVerdict.Of(measured, expected, Words.Withheld(check, observed, subject), commits.Source);
    }

    /// <summary>Records that the group has not read. Markers of transactions and aborted records, which tools count as well, are nothing to read.</summary>
    private static long Unread(OffsetsSeen offsets, CommitsSeen commits, string topic)
    {
        var committed = Committed(commits, topic);
        return offsets.Partitions.Sum(p => Math.Max(0, committed.TryGetValue(p.Partition, out var commit) ? p.End - commit.Offset - (commit.Hidden ?? 0) : p.Records - p.Earliest));
    }

    /// <summary>The lag as tools show it, in offsets.</summary>
    public static long Lag(OffsetsSeen offsets, CommitsSeen commits, string topic)
    {
        var committed = Committed(commits, topic);
        return offsets.Partitions.Sum(p => Math.Max(0, p.End - (committed.GetValueOrDefault(p.Partition)?.Offset ?? p.Earliest)));
    }

    private static Dictionary<int, CommitSeen> Committed(CommitsSeen commits, string topic) =>
        commits.Offsets.Where(commit => commit.Topic == topic).DistinctBy(commit => commit.Partition).ToDictionary(commit => commit.Partition);
}
