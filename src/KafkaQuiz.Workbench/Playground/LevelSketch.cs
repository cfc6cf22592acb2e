using System.Text;
using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Practice;
using KafkaQuiz.Practice.Nodes;

namespace KafkaQuiz.Workbench.Playground;

/// <summary>Draws the topic of a level as it is now, with no more detail than the level has explained.</summary>
public static class LevelSketch
{
    private const int MaxRows = 6, MaxConsumers = 4, MaxTextBytes = 40;

    /// <summary>The console consumer makes up a group of this name if it is given none.</summary>
    private const string MadeUpGroup = "console-consumer-";

    /// <summary>Without rows if the learner has deleted the topic.</summary>
    public static async Task<Sketch> DrawAsync(LabEnvironment bench, SketchDetail detail)
    {
        if (await bench.ClusterAsync() is not { } cluster) return new([], []);
        var snapshot = await cluster.LookAsync();
        var partitions = PlaygroundDriver.ListPartitions(snapshot).Take(MaxRows).ToList();

        List<SketchRow> rows = [];
        foreach (var partition in partitions)
            rows.Add(new(partition.Index, SketchRole.None, await ReadAsync(cluster, partition, partition.EndOffset, detail)));

        List<SketchConsumer> consumers = [];
        foreach (var consumer in ListConsumers(snapshot).Take(MaxConsumers))
        {
            consumers.Add(partitions is [var only]
                ? consumer with { Received = await ReadAsync(cluster, only, consumer.Positions.GetValueOrDefault(0), detail) }
                : consumer);
        }

        bool showsReplicas = detail == SketchDetail.Brokers && partitions.Count == 1;
        return new(showsReplicas ? ListReplicas(snapshot, partitions[0], rows[0].Records) : rows, consumers);
    }

    private static List<SketchRow> ListReplicas(
        ClusterSnapshot cluster, ClusterSnapshot.Partition partition, IReadOnlyList<SketchRecord> records)
    {
        return
        [
            .. partition.Replicas.Zip(partition.ReplicaEnds, (broker, end) =>
                new SketchRow(broker, GetRole(broker), [.. records.Where(record => record.Offset < end)])),
        ];

        SketchRole GetRole(int broker)
        {
            if (!cluster.Nodes.Any(node => node.Id == broker && node.Process == NodeProcess.Running)) return SketchRole.Stopped;
            return broker == partition.Leader ? SketchRole.Leader : SketchRole.Copy;
        }
    }

    private static IEnumerable<SketchConsumer> ListConsumers(ClusterSnapshot cluster)
    {
        foreach (var group in cluster.Groups.Where(group => IsNamed(group.Id)))
        {
            var commits = group.Offsets.Where(commit => commit.Topic == PlaygroundCommands.Topic)
                .ToDictionary(commit => commit.Partition, commit => commit.Offset);
            if (group.Members.Count == 0 && commits.Count > 0) yield return new(group.Id, commits, []);
            foreach (var member in group.Members)
            {
                var positions = member.Assigned.Where(owned => owned.Topic == PlaygroundCommands.Topic).ToDictionary(
                    owned => owned.Partition,
                    owned => cluster.FindRead(group.Id, owned.Topic, owned.Partition) ?? commits.GetValueOrDefault(owned.Partition));
                yield return new(group.Id, positions, []) { Member = member.Id };
            }
        }

        var ungrouped = cluster.Reads.Where(read => read.Topic == PlaygroundCommands.Topic && !IsNamed(read.Group))
            .GroupBy(read => read.Partition)
            .ToDictionary(partition => partition.Key, partition => partition.Last().NextOffset);
        if (ungrouped.Count > 0) yield return new(null, ungrouped, []);
    }

    private static bool IsNamed(string group) => group.Length > 0 && !group.StartsWith(MadeUpGroup, StringComparison.Ordinal);

    private static async Task<List<SketchRecord>> ReadAsync(
        PracticeCluster cluster, ClusterSnapshot.Partition partition, long end, SketchDetail detail)
    {
        List<SketchRecord> records = [];
        for (long offset = Math.Max(0, end - Sketch.MaxRecords); offset < end; offset++)
        {
            if (await cluster.ReadRecordAsync(PlaygroundCommands.Topic, partition.Index, offset) is not { Record: var record }) continue;
            bool showsKey = detail is SketchDetail.Keys or SketchDetail.Partitions;
            records.Add(new(offset, showsKey ? Decode(record.Key) : null, Decode(record.Value) ?? ""));
        }

        return records;
    }

    private static string? Decode(ReadOnlyMemory<byte>? bytes) =>
        bytes is { } text ? Encoding.UTF8.GetString(text.Span[..Math.Min(text.Length, MaxTextBytes)]) : null;
}
