using KafkaQuiz.Protocol;

namespace KafkaQuiz.TestKit;

/// <summary>
/// The highest API versions of Kafka 2.8 with ZooKeeper, and of 3.9 and 4.0 with KRaft, for the APIs that labs use. Checked against the
/// release history in franz-go's kversion package.
/// </summary>
public static class OlderApiVersions
{
    private static readonly Dictionary<ApiKey, short?[]> Highest = new()
    {
        [ApiKey.Produce] = [9, 11, 12],
        [ApiKey.Fetch] = [12, 17, 17],
        [ApiKey.ListOffsets] = [6, 9, 10],
        [ApiKey.Metadata] = [11, 12, 13],
        [ApiKey.OffsetCommit] = [8, 9, 9],
        [ApiKey.OffsetFetch] = [7, 9, 9],
        [ApiKey.FindCoordinator] = [3, 6, 6],
        [ApiKey.JoinGroup] = [7, 9, 9],
        [ApiKey.Heartbeat] = [4, 4, 4],
        [ApiKey.LeaveGroup] = [4, 5, 5],
        [ApiKey.SyncGroup] = [5, 5, 5],
        [ApiKey.DescribeGroups] = [5, 5, 6],
        [ApiKey.ListGroups] = [4, 5, 5],
        [ApiKey.ApiVersions] = [3, 4, 4],
        [ApiKey.CreateTopics] = [7, 7, 7],
        [ApiKey.DeleteTopics] = [6, 6, 6],
        [ApiKey.DeleteRecords] = [2, 2, 2],
        [ApiKey.InitProducerId] = [4, 5, 5],
        [ApiKey.OffsetForLeaderEpoch] = [4, 4, 4],
        [ApiKey.AddPartitionsToTxn] = [3, 5, 5],
        [ApiKey.AddOffsetsToTxn] = [3, 4, 4],
        [ApiKey.EndTxn] = [3, 4, 5],
        [ApiKey.WriteTxnMarkers] = [1, 1, 1],
        [ApiKey.TxnOffsetCommit] = [3, 4, 5],
        [ApiKey.DescribeConfigs] = [4, 4, 4],
        [ApiKey.AlterReplicaLogDirs] = [2, 2, 2],
        [ApiKey.DescribeLogDirs] = [2, 4, 4],
        [ApiKey.CreatePartitions] = [3, 3, 3],
        [ApiKey.DeleteGroups] = [2, 2, 2],
        [ApiKey.ElectLeaders] = [2, 2, 2],
        [ApiKey.IncrementalAlterConfigs] = [1, 1, 1],
        [ApiKey.AlterPartitionReassignments] = [0, 0, 0],
        [ApiKey.ListPartitionReassignments] = [0, 0, 0],
        [ApiKey.OffsetDelete] = [0, 0, 0],
        [ApiKey.DescribeClientQuotas] = [1, 1, 1],
        [ApiKey.AlterClientQuotas] = [1, 1, 1],
        [ApiKey.DescribeUserScramCredentials] = [0, 0, 0],
        [ApiKey.DescribeQuorum] = [null, 2, 2],
        [ApiKey.UpdateFeatures] = [0, 1, 2],
        [ApiKey.DescribeCluster] = [0, 1, 2],
        [ApiKey.DescribeProducers] = [0, 0, 0],
        [ApiKey.UnregisterBroker] = [null, 0, 0],
        [ApiKey.DescribeTransactions] = [null, 0, 0],
        [ApiKey.ListTransactions] = [null, 1, 1],
        [ApiKey.ConsumerGroupHeartbeat] = [null, 0, 1],
        [ApiKey.ConsumerGroupDescribe] = [null, 0, 1],
        [ApiKey.ListConfigResources] = [null, 0, 0],
        [ApiKey.DescribeTopicPartitions] = [null, 0, 0],
    };

    private static readonly string[] Releases = ["2.8", "3.9", "4.0"];

    /// <returns>Null if that release lacks the API.</returns>
    public static short? Find(string release, ApiKey api) => Highest.GetValueOrDefault(api)?[Array.IndexOf(Releases, release)];
}
