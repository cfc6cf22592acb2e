using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Apis;

/// <summary>
/// Recognises what idle consumers send every few seconds, and what would have their labs graded each time. If such a request creates a
/// topic or moves a rebalance on, <see cref="Loop.ChangeCounter"/> reports that.
/// </summary>
internal static class KeepAliveRequests
{
    public static bool Contains(object? request) => request
        is HeartbeatRequest
        or MetadataRequest
        or FindCoordinatorRequest
        or ConsumerGroupHeartbeatRequest
        {
            MemberEpoch: > 0,
            RebalanceTimeoutMs: -1,
            RackId: null,
            ServerAssignor: null,
            SubscribedTopicNames: null,
            SubscribedTopicRegex: null,
            TopicPartitions: null,
        };
}
