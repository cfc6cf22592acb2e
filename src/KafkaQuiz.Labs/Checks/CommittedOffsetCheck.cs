using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class CommittedOffsetCheck
{
    public static CheckVerdict Evaluate(CommittedOffset check, Scene scene)
    {
        var expected = check.Offset is { AtLeast: 0, EqualTo: null, AtMost: null, Not: null }
            ? ExpectAnyCommit(check)
            : Expected(check.Group, check.Topic, check.Partition, Words.Condition(check.Offset));
        if (!Scene.TryRead(scene.Now.Commits, check.Group, expected, out var reading, out var unknown)) return unknown;
        if (!Scene.TryRead(scene.Now.Topics, check.Topic, expected, out var topic, out unknown)) return unknown;
        if (topic.Value is null) return CheckVerdict.NoTopic(check.Topic, expected, topic.Source);
        var partitions = topic.Value.Partitions.Select(seen => seen.Partition).Where(number => check.Partition is null || number == check.Partition).ToList();
        if (partitions.Count == 0) return CheckVerdict.NoPartition(check.Topic, check.Partition ?? 0, expected, topic.Source);
        if (reading.Value is null) return CheckVerdict.NoGroup(check.Group, expected, reading.Source);

        var commits = reading.Value.Offsets.Where(commit => commit.Topic == check.Topic).ToDictionary(commit => commit.Partition, commit => commit.Offset);
        var values = partitions.ConvertAll(number =>
            (Partition: number, Offset: commits.TryGetValue(number, out long at) ? at : (long?)null));
        var measured = values.Select(value =>
            Subject.OfGroup(check.Group, check.Topic, value.Partition).Number(Quantities.CommittedOffset, value.Offset, check.Offset));
        var observed = Observed(check.Group, check.Topic, check.Partition, values);
        return CheckVerdict.OfShare(measured, expected, observed, reading.Source);
    }

    /// <summary>The offsets that a group committed, by partition; null where it committed none.</summary>
    public static Phrase Observed(string group, string topic, int? partition, IReadOnlyList<(int Partition, long? Offset)> offsets)
    {
        var committed = offsets.Where(item => item.Offset is not null).Select(item => (item.Partition, item.Offset!.Value)).ToList();
        if (committed.Count == 0) return Words.NoCommit(group, Words.Target(topic, partition));
        var property = Words.Text("커밋 오프셋", "committed offset");
        return Words.Join(
            PartitionWords.ObservedNumbers(property, topic, committed, isWholeTopic: committed.Count == offsets.Count),
            PartitionWords.Missing(property, topic, offsets.Where(item => item.Offset is null).Select(item => item.Partition)));
    }

    /// <summary>Where a group's commit must be, on one partition or on all.</summary>
    public static Phrase Expected(string group, string topic, int? partition, Phrase wanted)
    {
        var target = Words.Target(topic, partition);
        return partition is null
            ? Words.Text(
                $"{group} 그룹의 커밋 오프셋이 {target.Ko}의 모든 파티션에서 {Words.MustBe(wanted.Ko)}",
                $"The committed offset of group {group} {Must} be {wanted.En} on all partitions of {target.En}.")
            : Words.Text(
                $"{group} 그룹이 {target.Ko}에 커밋한 오프셋이 {Words.MustBe(wanted.Ko)}",
                $"The committed offset of group {group} on {target.En} {Must} be {wanted.En}.");
    }

    /// <summary>Every offset is at least 0, so that condition asks only for a commit.</summary>
    private static Phrase ExpectAnyCommit(CommittedOffset check)
    {
        var target = Words.Target(check.Topic, check.Partition);
        var all = check.Partition is null ? new Phrase("의 모든 파티션", "all partitions of ") : Words.None;
        return Words.Text(
            $"{check.Group} 그룹이 {target.Ko}{all.Ko}에 오프셋을 커밋해{Must}",
            $"Group {check.Group} {Must} have committed an offset on {all.En}{target.En}.");
    }
}
