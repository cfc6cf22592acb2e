using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

internal static class PartitionReplicasCheck
{
    public static CheckVerdict Evaluate(PartitionReplicas check, Scene scene)
    {
        Phrase property = check.IsOrdered ? new("복제본 순서", "replica order") : new("복제본 위치", "replica placement");
        var expected = PartitionWords.Expected(property, check.Topic, check.Partition, Words.WantedBrokers(AsCompared(check.Brokers)));
        if (!Scene.TryRead(scene.Now.Topics, check.Topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } topic) return CheckVerdict.NoTopic(check.Topic, expected, reading.Source);

        var partitions = topic.Partitions.Where(seen => check.Partition is null || seen.Partition == check.Partition).ToList();
        if (partitions.Count == 0)
            return CheckVerdict.NoPartition(check.Topic, check.Partition ?? 0, expected, reading.Source);

        var wrongFirst = partitions.OrderBy(Fits).Select(seen => (seen.Partition, Words.Brokers(AsCompared(seen.Replicas)))).ToList();
        var placement = PartitionWords.Observed(property, check.Topic, wrongFirst, isWholeTopic: check.Partition is null);
        var observed = Words.Withheld(check, placement, new(property.Ko, "the " + property.En));
        var measured = partitions.Select(seen =>
            Subject.OfTopic(check.Topic, seen.Partition).Ids(Quantities.Replicas, AsCompared(seen.Replicas), AsCompared(check.Brokers)));
        return CheckVerdict.OfShare(measured, expected, observed, reading.Source);

        IReadOnlyList<int> AsCompared(IReadOnlyList<int> brokers) => check.IsOrdered ? brokers : [.. brokers.Distinct().Order()];

        bool Fits(PartitionSeen seen) => AsCompared(seen.Replicas).SequenceEqual(AsCompared(check.Brokers));
    }
}
