using KafkaQuiz.Practice.Apis;
using KafkaQuiz.Practice.Network;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Tests.Groups;

/// <summary>Never sends the first heartbeat response that assigns a client that many partitions, so that the request times out.</summary>
internal sealed class LateAssignment(string client, int partitions) : IRequestInterceptor
{
    public bool WasHeldBack { get; private set; }

    public async ValueTask<IResponse?> AnswerAsync(RequestContext context, IRequest request, ApiEntry api)
    {
        var response = await api.AnswerAsync(context, request);
        int? assigned = (response as ConsumerGroupHeartbeatResponse)?.Assignment?.TopicPartitions.Sum(topic => topic.Partitions.Count);
        if (WasHeldBack || context.Header.ClientId != client || assigned != partitions)
            return response;

        WasHeldBack = true;
        return null;
    }

    public void Appended(Topics.Partition partition, Practice.Logs.Batch batch)
    {
    }
}
