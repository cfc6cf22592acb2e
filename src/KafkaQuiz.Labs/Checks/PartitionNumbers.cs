using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

/// <summary>A number of one partition, or of every partition of a topic: replication factor, size of the ISR.</summary>
internal static class PartitionNumbers
{
    /// <summary>What is expected is said by the name of the number.</summary>
    public static CheckVerdict Evaluate(
        Scene scene, string topic, int? partition, NumberCondition condition, string quantity, Phrase name, Func<PartitionSeen, int> number)
    {
        var expected = PartitionWords.Expected(name, topic, partition, Words.Condition(condition));
        return Evaluate(scene, topic, partition, condition, expected, quantity, name, number);
    }

    public static CheckVerdict Evaluate(
        Scene scene, string topic, int? partition, NumberCondition condition, Phrase expected, string quantity, Phrase name,
        Func<PartitionSeen, int> number)
    {
        if (!Scene.TryRead(scene.Now.Topics, topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } seen) return CheckVerdict.NoTopic(topic, expected, reading.Source);
        var partitions = seen.Partitions.Where(p => partition is null || p.Partition == partition).ToList();
        if (partitions.Count == 0) return CheckVerdict.NoPartition(topic, partition ?? 0, expected, reading.Source);
        var off = partitions.Where(p => !condition.Holds(number(p))).ToList();
        var listed = off.Count > 0 ? off : partitions;
        var values = listed.Select(p => (p.Partition, (long)number(p)));
        var observed = PartitionWords.ObservedNumbers(name, topic, values, isWholeTopic: listed.Count == partitions.Count);
        var measured = partitions.Select(p => Subject.OfTopic(topic, p.Partition).Number(quantity, number(p), condition));
        return CheckVerdict.OfShare(measured, expected, observed, reading.Source);
    }
}
