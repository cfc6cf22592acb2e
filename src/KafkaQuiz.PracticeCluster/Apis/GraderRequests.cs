namespace KafkaQuiz.Practice.Apis;

/// <summary>Recognises the requests with which a grader reads a cluster. They are not the learner's work, and must not wake it.</summary>
internal static class GraderRequests
{
    public const string ClientId = "kafkaquiz";

    /// <summary>
    /// Any client may use the grader's id, so the API must be one that reads. Metadata and FindCoordinator can create a topic, which
    /// <see cref="Loop.ChangeCounter"/> reports. An API that is missing here only makes the grader look again.
    /// </summary>
    public static bool IsRead(string? clientId, ApiKey key) => clientId == ClientId && key
        is ApiKey.ApiVersions or ApiKey.Metadata or ApiKey.DescribeCluster or ApiKey.DescribeTopicPartitions or ApiKey.DescribeConfigs
        or ApiKey.ListOffsets or ApiKey.Fetch or ApiKey.DescribeLogDirs or ApiKey.DescribeQuorum or ApiKey.ListPartitionReassignments
        or ApiKey.FindCoordinator or ApiKey.ListGroups or ApiKey.DescribeGroups or ApiKey.ConsumerGroupDescribe or ApiKey.OffsetFetch
        or ApiKey.DescribeProducers or ApiKey.DescribeTransactions or ApiKey.ListTransactions or ApiKey.DescribeClientQuotas;
}
