using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

internal static class ReplicaRacksCheck
{
    /// <summary>A replica is in no rack if its broker has none, or is down: Metadata lists only live brokers.</summary>
    public static CheckVerdict Evaluate(ReplicaRacks check, Scene scene)
    {
        var brokers = scene.Now.Cluster.Value?.Brokers ?? [];
        return PartitionNumbers.Evaluate(
            scene, check.Topic, check.Partition, check.Count, Quantities.Racks, Words.Text("서버 랙 수", "rack count"),
            partition => brokers
                .Where(broker => broker.Rack is not null && partition.Replicas.Contains(broker.Id))
                .DistinctBy(broker => broker.Rack)
                .Count());
    }
}
