using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Applications;

/// <summary>The offsets of a partition that can be read now, or once its brokers are back. The default range is empty.</summary>
internal readonly record struct StoredRange(long Start, long End)
{
    public static StoredRange Find(ClusterState cluster, Partition partition)
    {
        // Followers truncate to a running leader, so what only they have is lost too.
        if (partition.LeaderReplica is { } leader && cluster.IsRunning(leader.Broker))
            return new StoredRange(leader.Log.StartOffset, leader.EndOffset);

        var logs = partition.Replicas.Values.Select(replica => replica.Log).Where(log => log.EndOffset > 0).ToList();
        return logs.Count == 0 ? default : new StoredRange(logs.Min(log => log.StartOffset), logs.Max(log => log.EndOffset));
    }

    public bool Contains(long offset) => offset >= Start && offset < End;
}
