namespace KafkaQuiz.Labs.Evidence;

/// <summary>
/// Recognises that a learner's own cluster has lost all its data, as when its container is removed. The cluster id usually survives that,
/// because it comes from the image or a compose file, and the learner may have deleted the lab's topics themselves. But the offsets topic
/// lives as long as the cluster's data, and its id is random.
/// </summary>
public static class ClusterReset
{
    /// <summary>False in labs where the learner formats the nodes, on the server's own clusters, and for older evidence.</summary>
    public static bool HasHappened(Lab lab, ClusterEvidence? baseline, ClusterEvidence now) =>
        !lab.Definition.Cluster.Machine && IsAnotherCluster(baseline?.Cluster.Value, now.Cluster.Value);

    private static bool IsAnotherCluster(ClusterSeen? start, ClusterSeen? now)
    {
        if (start?.OffsetsTopicId is not { } startId || now?.OffsetsTopicId is not { } currentId) return false;
        return start.ClusterId != now.ClusterId || (startId.Length > 0 && startId != currentId);
    }

    /// <summary>The cluster at the start, with the id of an offsets topic that was created later; otherwise the same object.</summary>
    internal static Reading<ClusterSeen> AddOffsetsTopic(Reading<ClusterSeen> start, ClusterSeen? now) =>
        start.Value is { OffsetsTopicId: "" } cluster && now is { OffsetsTopicId.Length: > 0 } && now.ClusterId == cluster.ClusterId
            ? start with { Value = cluster with { OffsetsTopicId = now.OffsetsTopicId } }
            : start;
}
