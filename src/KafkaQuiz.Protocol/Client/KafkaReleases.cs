namespace KafkaQuiz.Protocol.Client;

/// <summary>The Kafka release whose brokers first served an API version, for messages that name the version needed.</summary>
public static class KafkaReleases
{
    /// <returns>Such as <c>3.3</c>; null for a version that the grader and the terminal never insist on.</returns>
    public static string? FirstServing(ApiKey api, int version) => (api, version) switch
    {
        (ApiKey.ElectLeaders, 0) => "2.2",
        (ApiKey.IncrementalAlterConfigs, 0) => "2.3",
        (ApiKey.AlterPartitionReassignments or ApiKey.ListPartitionReassignments or ApiKey.OffsetDelete, 0) => "2.4",
        (ApiKey.DescribeClientQuotas or ApiKey.AlterClientQuotas, 0) or (ApiKey.ListGroups, 4) => "2.6",
        (ApiKey.DescribeCluster or ApiKey.DescribeProducers, 0) or (ApiKey.Metadata, 10) => "2.8",
        (ApiKey.DescribeTransactions or ApiKey.ListTransactions, 0) or (ApiKey.ListOffsets, 7) => "3.0",
        (ApiKey.DescribeQuorum, 0 or 1) or (ApiKey.UnregisterBroker, 0) => "3.3 (KRaft)",
        (ApiKey.UpdateFeatures, 1) => "3.3",
        (ApiKey.ListOffsets, 8) => "3.5",
        (ApiKey.ListConfigResources, 0) => "3.7 (KRaft)",
        (ApiKey.ListGroups, 5) or (ApiKey.ListTransactions, 1) => "3.8",
        (ApiKey.DescribeTopicPartitions, 0) => "3.8 (KRaft)",
        (ApiKey.ListOffsets, 9) => "3.9",
        (ApiKey.ConsumerGroupHeartbeat, 1) or (ApiKey.DescribeCluster, 2) => "4.0",
        (ApiKey.AlterPartitionReassignments, 1) or (ApiKey.ListTransactions, 2) => "4.1",
        (ApiKey.ListOffsets, 11) => "4.2",
        _ => null,
    };
}
