using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Steps;

/// <summary><c>create-topic: { topic, partitions, replication-factor, replicas, config }</c>.</summary>
/// <param name="Topic">Its name.</param>
/// <param name="Partitions">Default 1.</param>
/// <param name="ReplicationFactor">Default 1.</param>
/// <param name="Config">Configs set on the topic.</param>
public sealed record CreateTopic(string Topic, int Partitions, int ReplicationFactor, IReadOnlyDictionary<string, string> Config) : LabStep
{
    /// <summary>The brokers of each partition, its preferred leader first; empty if the cluster places the replicas.</summary>
    public IReadOnlyList<IReadOnlyList<int>> Replicas { get; init; } = [];

    internal static StepForm Form { get; } = new(
        "create-topic",
        new MapShape(
            LabShapes.Topic,
            Key.Optional("partitions", NumberShape.Template(1, 100)),
            Key.Optional("replication-factor", NumberShape.Template(1, 9)),
            Key.Optional("replicas", new ListShape(new ListShape(LabShapes.Node, 1, 9), 1, 100)),
            Key.Optional("config", new DictionaryShape(@"^[a-z0-9.]+$", new("설정 이름", "a config name"), TextShape.Any, 1, 16))),
        Read);

    private static CreateTopic Read(YamlNode node)
    {
        IReadOnlyList<int>[] replicas = [.. (node["replicas"]?.Items ?? []).Select(LabShapes.Ints)];
        int partitions = LabShapes.Int(node["partitions"]) ?? Math.Max(1, replicas.Length);
        int replicationFactor = LabShapes.Int(node["replication-factor"]) ?? replicas.FirstOrDefault()?.Count ?? 1;
        return new CreateTopic(node["topic"]!.Text, partitions, replicationFactor, LabShapes.Texts(node["config"])) { Replicas = replicas };
    }
}
