using System.Globalization;
using KafkaQuiz.Practice.Applications;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Servers;

/// <summary>
/// Shows each replica as the directory <c>TOPIC-PARTITION</c> of its log directory, with a file for each segment. Paths are absolute.
/// Only on the loop.
/// </summary>
internal sealed class ReplicaDirectories(Machine machine, Disk disk)
{
    private const string SegmentText = "세그먼트 파일의 내용은 시뮬레이션하지 않습니다. / The contents of segment files are not simulated.\n";

    /// <summary>Like <see cref="Disk.List"/>, with the replicas.</summary>
    public IReadOnlyDictionary<string, string?>? List(string path)
    {
        if (disk.List(path) is not { } entries)
        {
            var directory = FindAll().FirstOrDefault(found => found.Path == path);
            return directory?.Segments.ToDictionary(segment => segment.Name, string? (_) => SegmentText);
        }

        var names = new Dictionary<string, string?>(entries);
        foreach (var directory in FindAll().Where(found => found.LogDirectory == path))
            names[directory.Partition.ToString()] = null;
        return names;
    }

    /// <summary>For each log directory, the bytes of its segment files by path.</summary>
    public Dictionary<string, Dictionary<string, long>> GetSizes()
    {
        var sizes = disk.All.ToDictionary(entry => entry.Key, _ => new Dictionary<string, long>());
        foreach (var directory in FindAll())
        {
            foreach (var (name, bytes) in directory.Segments)
                sizes[directory.LogDirectory][$"{directory.Path}/{name}"] = bytes;
        }

        return sizes;
    }

    /// <summary>Removes a directory and all below it.</summary>
    public void Delete(string path)
    {
        // Without applications that keep writing, a node does not miss its whole log directory until it starts again.
        var isInUse = machine.Simulation is not null;
        var inside = path.TrimEnd('/') + "/";
        var removed = FindAll()
            .Where(found => found.Path == path || (isInUse && found.Path.StartsWith(inside, StringComparison.Ordinal)))
            .ToList();
        foreach (var directory in removed)
        {
            if (directory.Node.IsThere)
            {
                var exception = $"java.nio.file.NoSuchFileException: {directory.Path}";
                BrokerWatcher.Halt(directory.Node, directory.Partition, directory.LogDirectory, exception);
            }

            directory.Replica.Empty();
        }

        disk.Delete(path);
        machine.Changes.Note();
        if (removed.Count > 0 && machine.Simulation is { } simulation)
        {
            var heldEvents = removed.Exists(directory => directory.Partition.Topic == simulation.Topic);
            simulation.Changes.Record(new OperatorChange(heldEvents ? ChangeKind.ReplicasWiped : ChangeKind.DirectoryRemoved, path));
            simulation.Health.CheckSafeguards();
        }
    }

    private IEnumerable<ReplicaDirectory> FindAll() =>
        from logDirectory in disk.All
        from node in machine.Nodes
        where node.LogDirectories.Contains(logDirectory.Value) && node.Cluster.Nodes.GetValueOrDefault(node.Id) == node
        from partition in node.Cluster.Topics.Partitions
        where partition.Replicas.ContainsKey(node.Id)
        let replica = partition.Replicas[node.Id]
        where node.LogDirectories.ElementAtOrDefault(replica.LogDir) == logDirectory.Value && (node.IsThere || !replica.IsBlank)
        select new ReplicaDirectory(logDirectory.Key, node, partition, replica);

    private sealed record ReplicaDirectory(string LogDirectory, Node Node, Partition Partition, Replica Replica)
    {
        public string Path => $"{LogDirectory}/{Partition}";

        public IEnumerable<(string Name, long Bytes)> Segments =>
            Replica.Log.Segments.Select(segment => (FileName(segment.BaseOffset), segment.Size))
                .DefaultIfEmpty((FileName(Replica.Log.StartOffset), 0));

        private static string FileName(long baseOffset) => baseOffset.ToString("D20", CultureInfo.InvariantCulture) + ".log";
    }
}
