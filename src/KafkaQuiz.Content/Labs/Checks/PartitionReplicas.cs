namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>partition-replicas: { topic, partition, brokers, ordered }</c>: the replicas are on exactly these brokers.</summary>
/// <param name="Partition">The partition, or null for each.</param>
/// <param name="Brokers">Their ids.</param>
/// <param name="IsOrdered">Whether the order counts, and hence the preferred leader.</param>
public sealed record PartitionReplicas(string Topic, int? Partition, IReadOnlyList<int> Brokers, bool IsOrdered) : Check
{
    internal static CheckForm Form { get; } = new(
        "partition-replicas",
        new MapShape(
            LabShapes.Topic,
            LabShapes.OptionalPartition,
            Key.Required("brokers", new OneOrManyShape(LabShapes.Node, 9)),
            Key.Optional("ordered", TruthShape.Any)),
        node => new PartitionReplicas(
            node["topic"]!.Text, LabShapes.Int(node["partition"]), LabShapes.Ints(node["brokers"]), LabShapes.Truth(node["ordered"])));
}
