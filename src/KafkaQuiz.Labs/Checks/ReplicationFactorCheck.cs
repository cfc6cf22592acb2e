using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

internal static class ReplicationFactorCheck
{
    public static CheckVerdict Evaluate(ReplicationFactor check, Scene scene) =>
        PartitionNumbers.Evaluate(
            scene, check.Topic, check.Partition, check.Count, Quantities.ReplicationFactor, Words.Text("복제 계수", "replication factor"),
            seen => seen.Replicas.Count);
}
