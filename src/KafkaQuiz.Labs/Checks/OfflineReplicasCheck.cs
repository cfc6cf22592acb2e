using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

internal static class OfflineReplicasCheck
{
    public static CheckVerdict Evaluate(OfflineReplicas check, Scene scene) =>
        PartitionNumbers.Evaluate(
            scene,
            check.Topic,
            check.Partition,
            check.Count,
            Quantities.OfflineReplicas,
            Words.Text("오프라인 복제본 수", "number of offline replicas"),
            seen => seen.Offline?.Count ?? 0);
}
