using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

internal static class InSyncReplicasCheck
{
    public static CheckVerdict Evaluate(InSyncReplicas check, Scene scene) =>
        PartitionNumbers.Evaluate(
            scene, check.Topic, check.Partition, check.Count, Quantities.InSyncReplicas, Words.Text("ISR 크기", "ISR size"),
            seen => seen.InSync.Count);
}
