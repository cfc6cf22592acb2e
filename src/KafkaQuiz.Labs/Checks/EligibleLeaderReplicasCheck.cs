using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

internal static class EligibleLeaderReplicasCheck
{
    public static CheckVerdict Evaluate(EligibleLeaderReplicas check, Scene scene)
    {
        var name = Words.Text("ELR 크기", "ELR size");
        var expected = PartitionWords.Expected(name, check.Topic, check.Partition, Words.Condition(check.Count));
        if (scene.Now.Topics.GetValueOrDefault(check.Topic) is { Value: { } topic } reading && topic.Partitions.Any(p => p.Eligible is null))
            return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotTold, $"{check.Topic}: ELR"), expected, reading.Source);
        return PartitionNumbers.Evaluate(
            scene, check.Topic, check.Partition, check.Count, expected, Quantities.EligibleLeaderReplicas, name,
            seen => seen.Eligible?.Count ?? 0);
    }
}
