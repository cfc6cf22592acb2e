using KafkaQuiz.Basics;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Finds <see cref="ClusterSeen.OffsetsTopicId"/> in the snapshot's own Metadata request, so that it is of the same moment as the lab's
/// topics. The topic has 50 partitions, so a known id is only asked for again after a lost connection.
/// </summary>
internal sealed class OffsetsTopicReader
{
    public const string Name = "__consumer_offsets";

    private int _disconnections;

    public string? Id { get; private set; }

    public bool MustAsk(BrokerLinks links) =>
        links.Target.Journal is null && (string.IsNullOrEmpty(Id) || links.Disconnections != _disconnections);

    /// <summary>Takes the response to a request that named the topic.</summary>
    public void Read(BrokerLinks links, MetadataResponse response)
    {
        _disconnections = links.Disconnections;
        Id = response.Topics.Find(topic => topic.Name == Name) switch
        {
            { ErrorCode: ErrorCode.None } topic => KafkaId.Text(topic.TopicId),
            { ErrorCode: ErrorCode.UnknownTopicOrPartition } => "",
            _ => null,
        };
    }
}
