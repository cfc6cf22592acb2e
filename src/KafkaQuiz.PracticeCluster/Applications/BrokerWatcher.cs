using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Applications;

/// <summary>Fills the brokers' disks, and logs on the brokers what Kafka would log about a simulation. Only on the loop.</summary>
internal sealed class BrokerWatcher(Simulation simulation)
{
    /// <summary>A broker that starts with a full disk survives this long, which lets its first retention check free some space.</summary>
    private static readonly TimeSpan StartupGrace = TimeSpan.FromSeconds(45);

    private const int MaxLogLines = 400;
    private const int TicksBetweenRepeats = 4 * Simulation.TicksPerMinute;

    private readonly Dictionary<int, long> _startOffsets = [];
    private readonly HashSet<int> _fenced = [];

    private ClusterState Cluster => simulation.Cluster;

    public static void Log(Node node, string prefix, KafkaMessage message, params ReadOnlySpan<object> arguments) =>
        node.Server?.Say(node.Cluster.Now, message.Level, $"{prefix}{message.Format(arguments)} ({message.Logger})");

    public static void LogNotEnoughReplicas(Node leader, Partition partition)
    {
        Log(leader, $"[ReplicaManager broker={leader.Id}] ", KafkaMessages.AppendFailed, $"{KafkaId.Text(partition.Topic.Id)}:{partition}");
        var reason = KafkaMessages.IsrTooSmall.Format(
            partition.Isr.Count, partition.MinIsr, partition, $"Set({string.Join(", ", partition.Isr)})");
        leader.Server?.Print($"org.apache.kafka.common.errors.NotEnoughReplicasException: {reason}");
    }

    /// <summary>The lines of all processes that ran as this node.</summary>
    public IReadOnlyList<string> GetLog(int id) =>
        [.. simulation.Machine.StartedServers().Where(server => server.NodeId == id)
            .SelectMany(server => server.Log).TakeLast(MaxLogLines)];

    public int? FullestDiskPercent()
    {
        var capacity = simulation.Plan.DiskBytes;
        return capacity == 0 ? null : (int)Math.Min(100, 100 * Cluster.Nodes.Keys.Select(UsedBytes).DefaultIfEmpty().Max() / capacity);
    }

    public void CheckDisks()
    {
        if (simulation.Plan.DiskBytes == 0)
            return;
        foreach (var node in Cluster.Nodes.Values)
        {
            var isPastStartup = node.Process == NodeProcess.Running && simulation.Now - node.StartedAt > StartupGrace;
            if (isPastStartup && UsedBytes(node.Id) > simulation.Plan.DiskBytes)
                HaltWithFullDisk(node);
        }
    }

    public void WriteLogs()
    {
        LogRetention();
        LogFencing();
        if (simulation.Tick % TicksBetweenRepeats == 0)
            LogUnreachableVoters();
    }

    private long UsedBytes(int broker) => Cluster.Topics.Partitions.Sum(partition => SizeOn(broker, partition));

    private static long SizeOn(int broker, Partition partition) => partition.Replicas.GetValueOrDefault(broker)?.Log.Size ?? 0;

    private void HaltWithFullDisk(Node node)
    {
        var largest = Cluster.Topics.Partitions.MaxBy(partition => SizeOn(node.Id, partition))!;
        Halt(node, largest, LogDirs.Paths(Cluster, node.Id)[0], "java.io.IOException: No space left on device");
    }

    /// <summary>Ends a broker as Kafka does when it cannot write to its log directory.</summary>
    public static void Halt(Node node, Partition partition, string directory, string exception)
    {
        Log(node, "", KafkaMessages.DiskError, partition, directory);
        node.Server?.Print(exception);
        Log(node, "", KafkaMessages.AllLogDirsFailed, directory);
        node.Server?.End(1);
        node.Cluster.Registry.Down(node, NodeProcess.Killed);
        node.Cluster.Machine.CloseSoon(node);
    }

    private void LogRetention()
    {
        foreach (var partition in simulation.Topic?.Partitions ?? [])
        {
            if (partition.LeaderReplica is not { } leader)
                continue;
            var start = leader.Log.StartOffset;
            var isSegmentStart = leader.Log.Segments.Count > 0 && leader.Log.Segments[0].BaseOffset == start;
            if (_startOffsets.TryGetValue(partition.Index, out var before) && start > before)
            {
                var prefix = $"[UnifiedLog partition={partition}, dir={LogDirs.Paths(Cluster, leader.Broker)[0]}] ";
                var reason = isSegmentStart ? "segment deletion" : "client delete records request";
                Log(Cluster.Nodes[leader.Broker], prefix, KafkaMessages.StartOffsetRaised, start, reason);
            }

            _startOffsets[partition.Index] = start;
        }
    }

    private void LogFencing()
    {
        foreach (var broker in Cluster.Brokers.Values)
        {
            if (!broker.IsFenced)
            {
                _fenced.Remove(broker.Id);
            }
            else if (_fenced.Add(broker.Id) && broker.Process != NodeProcess.Stopped && Cluster.Quorum.IsActive)
            {
                var controller = Cluster.Nodes[Cluster.Quorum.LeaderId];
                Log(controller, $"[QuorumController id={controller.Id}] ", KafkaMessages.BrokerFenced, broker.Id, broker.Epoch);
            }
        }
    }

    /// <summary>The active controller keeps calling the voters that are down. Without one, every node does.</summary>
    private void LogUnreachableVoters()
    {
        var down = Cluster.Nodes.Values.Where(node => !node.IsThere && node.Config.IsController).ToList();
        var hasController = Cluster.Quorum.IsActive;
        foreach (var node in Cluster.Nodes.Values.Where(node => node.IsUp && (!hasController || node.Id == Cluster.Quorum.LeaderId)))
        {
            foreach (var voter in down)
            {
                var address = $"localhost/127.0.0.1:{voter.Config.ControllerListeners.First().Port}";
                Log(node, $"[RaftManager id={node.Id}] ", KafkaMessages.NotConnected, voter.Id, address);
            }

            if (!hasController)
                Log(node, $"[BrokerLifecycleManager id={node.Id}] ", KafkaMessages.HeartbeatTimedOut);
        }
    }
}
