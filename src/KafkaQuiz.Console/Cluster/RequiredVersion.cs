using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Console.Cluster;

/// <summary>
/// The lowest version of an API that can express a request. An older one would silently drop an option, and so list the wrong things or
/// turn a dry run into a change.
/// </summary>
internal static class RequiredVersion
{
    public static int Find(IRequest request) => request switch
    {
        ListGroupsRequest { TypesFilter.Count: > 0 } => 5,
        ListGroupsRequest { StatesFilter.Count: > 0 } => 4,
        ListTransactionsRequest { TransactionalIdPattern: not null } => 2,
        ListTransactionsRequest { DurationFilter: >= 0 } => 1,
        DescribeClusterRequest { IncludeFencedBrokers: true } => 2,
        AlterPartitionReassignmentsRequest { AllowReplicationFactorChange: false } => 1,
        UpdateFeaturesRequest { ValidateOnly: true } => 1,
        // Version 0 was a preview, in which the broker chose the member id (KIP-1082).
        ConsumerGroupHeartbeatRequest => 1,
        ListOffsetsRequest { Topics: [{ Partitions: [var first, ..] }, ..] } => ForTimestamp(first.Timestamp),
        _ => 0,
    };

    private static int ForTimestamp(long timestamp) => timestamp switch
    {
        -3 => 7, // max-timestamp
        -4 => 8, // earliest-local
        -5 => 9, // latest-tiered
        -6 => 11, // earliest-pending-upload
        _ => 0,
    };
}
