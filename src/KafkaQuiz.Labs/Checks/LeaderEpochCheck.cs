using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class LeaderEpochCheck
{
    public static CheckVerdict Evaluate(LeaderEpoch check, Scene scene)
    {
        var wanted = Words.Condition(check.Epoch);
        var since = Words.From(check.Since);
        var property = check.Since is null ? Words.Text("리더 에포크", "leader epoch") : Words.Text("리더 에포크 증가량", "leader epoch increase");
        var expected = check is { Any: true, Partition: null }
            ? Words.Text(
                $"{since.Ko}{check.Topic} 토픽에 {property.Ko}이 {wanted.Ko}인 파티션이 있어{Must}",
                $"Topic {check.Topic} {Must} have a partition whose {property.En} is {wanted.En}{since.En}.")
            : PartitionWords.Expected(property, check.Topic, check.Partition, wanted, since);
        if (!Scene.TryRead(scene.Now.Topics, check.Topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } topic) return CheckVerdict.NoTopic(check.Topic, expected, reading.Source);
        IReadOnlyList<PartitionSeen> then = [];
        if (check.Since is not null)
        {
            if (!scene.TryFrom(check.Since, check.Topic, expected, reading.Source, out var from, out unknown)) return unknown;
            then = scene.SameTopicThen(from, check.Topic)?.Partitions ?? [];
        }
        var partitions = topic.Partitions.Where(p => check.Partition is null || p.Partition == check.Partition).ToList();
        if (partitions.Count == 0) return CheckVerdict.NoPartition(check.Topic, check.Partition ?? 0, expected, reading.Source);
        if (partitions.Any(p => p.LeaderEpoch is null)) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotTold, $"{check.Topic}: leader epoch"), expected, reading.Source);
        var values = partitions.Select(p => (p.Partition, Value: (long)p.LeaderEpoch! - (then.FirstOrDefault(before => before.Partition == p.Partition)?.LeaderEpoch ?? 0))).ToList();
        var measured = values.ConvertAll(value =>
            Subject.OfTopic(check.Topic, value.Partition).Number(Quantities.Epoch, value.Value, check.Epoch));
        var observed = PartitionWords.ObservedNumbers(property, check.Topic, values, isWholeTopic: true, since);
        if (check.Since is null) observed = Words.Withheld(check, observed, Words.Text("리더 에포크", "the leader epoch"));
        else if (values.TrueForAll(value => value.Value == 0))
        {
            var target = Words.Target(check.Topic, check.Partition);
            observed = Words.Text($"{since.Ko}{target.Ko}의 리더 에포크는 그대로입니다.", $"The leader epoch of {target.En} has not changed{since.En}.");
        }
        else if (values.Count == 1 || check.Any)
        {
            var (partition, rise) = values.MaxBy(value => value.Value);
            var target = Words.Target(check.Topic, partition);
            observed = Words.Text(
                $"{since.Ko}{target.Ko}의 리더 에포크가 {rise}만큼 올랐습니다.", $"The leader epoch of {target.En} has risen by {rise}{since.En}.");
        }
        // One partition that fits decides such a check, whatever the others have.
        return check.Any
            ? CheckVerdict.Of(measured.Find(epoch => epoch.IsMet) is { } fitting ? [fitting] : measured, expected, observed, reading.Source)
            : CheckVerdict.OfShare(measured, expected, observed, reading.Source);
    }
}
