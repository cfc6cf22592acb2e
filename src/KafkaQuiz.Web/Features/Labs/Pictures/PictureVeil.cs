using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Practice;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Pictures;

/// <summary>
/// Removes from a snapshot what a task asks for, and whatever a drawing would let one count, subtract or see it from. The drawing,
/// its table and its sentences are made from the result alone.
/// </summary>
/// <param name="asked">From <see cref="OpenFacts"/>.</param>
internal sealed class PictureVeil(IReadOnlySet<string> asked)
{
    private const int Hidden = PracticePicture.Asked;

    /// <summary>Whether keys, values, headers and timestamps are hidden. A record's page also shows its size and producer id.</summary>
    public bool HidesRecords => HidesOffsets
        || asked.Overlaps([OpenFacts.RecordContent, "offset-at", "producer-id", "log-size", "bytes-per-record", "growth-rate"]);

    public bool HidesSomething => HidesRecords || HidesCommits || HidesLeaders || HidesIsr
        || asked.Overlaps(["cluster-id", "active-controller", "other-voter", "voters", "observers"]);

    private bool HidesBrokers => asked.Contains("brokers");

    private bool HidesPartitions => asked.Contains("partitions");

    private bool HidesLeaders => HidesBrokers || asked.Overlaps(["partition-leader", "preferred-leader"]);

    private bool HidesIsr => HidesBrokers || asked.Contains("in-sync-replicas");

    private bool HidesOffsets => HidesPartitions || asked.Overlaps(["end-offset", "earliest-offset"]);

    /// <summary>The committed offset plus the lag is the end offset, so any two of them give the third away.</summary>
    private bool HidesCommits => HidesOffsets || asked.Overlaps(["group-lag", "committed-offset", "offset-at"]);

    public ClusterSnapshot Apply(ClusterSnapshot cluster)
    {
        cluster = PracticePicture.Without(cluster, asked);
        return cluster with
        {
            Controller = HidesBrokers && cluster.Controller >= 0 ? Hidden : cluster.Controller,
            Nodes = HidesBrokers ? [] : [.. cluster.Nodes.Select(Apply)],
            Topics = [.. cluster.Topics.Select(Apply)],
            Groups = [.. cluster.Groups.Select(group => Apply(group, cluster))],
        };
    }

    private ClusterSnapshot.Node Apply(ClusterSnapshot.Node node) =>
        HidesPartitions ? node with { Leads = Hidden, Replicas = Hidden } : node;

    private ClusterSnapshot.Topic Apply(ClusterSnapshot.Topic topic) =>
        topic with { Partitions = HidesPartitions ? [] : [.. topic.Partitions.Select(Apply)] };

    private ClusterSnapshot.Partition Apply(ClusterSnapshot.Partition partition)
    {
        if (HidesLeaders)
        {
            // The only replica, or the only one in sync, is the leader.
            partition = partition with
            {
                Leader = partition.Leader == -1 ? -1 : Hidden,
                Replicas = HidesBrokers || partition.Replicas.Count == 1 ? [] : partition.Replicas,
                Isr = partition.Isr.Count == 1 ? [Hidden] : partition.Isr,
            };
        }
        if (HidesIsr) partition = partition with { Isr = [Hidden] };
        return HidesOffsets ? partition with { StartOffset = Hidden, HighWatermark = Hidden, EndOffset = Hidden } : partition;
    }

    private ClusterSnapshot.Group Apply(ClusterSnapshot.Group group, ClusterSnapshot cluster)
    {
        if (HidesPartitions) return group with { Members = [], Offsets = [] };
        if (!HidesCommits) return group;
        // Most clients commit only where they read something, so which partitions have a commit is hidden too.
        var read = group.Offsets.Select(commit => commit.Topic).ToHashSet(StringComparer.Ordinal);
        var commits = cluster.Topics.Where(topic => read.Contains(topic.Name)).SelectMany(
            topic => topic.Partitions,
            (topic, partition) => new ClusterSnapshot.Committed(topic.Name, partition.Index, Hidden, Hidden));
        return group with { Offsets = [.. commits] };
    }
}
