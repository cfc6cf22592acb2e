using System.Text;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;
using static KafkaQuiz.Differential.Tests.Recording.RecordSteps;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>Writes to and reads from one partition of one broker, with the project's own protocol client.</summary>
internal static class LogSteps
{
    /// <summary>The answer of a broker once it knows that it leads.</summary>
    public static async Task<ErrorCode> WriteAsync(this Conversation conversation, ProduceRequest request, int broker = 1) =>
        CodeOf(await conversation.UntilAsync(request, response => CodeOf(response) != ErrorCode.NotLeaderOrFollower, broker));

    /// <summary>Writes with <c>acks=all</c>, which must succeed.</summary>
    public static async Task AppendAsync(
        this Conversation conversation, (string, Guid) topic, byte[] batch, int broker = 1, int partition = 0)
    {
        var request = ProduceOf(topic, batch, partition, timeout: Patience.Milliseconds);
        Assert.Equal(ErrorCode.None, await conversation.WriteAsync(request, broker));
    }

    public static ErrorCode CodeOf(ProduceResponse response) => response.Responses[0].PartitionResponses[0].ErrorCode;

    public static List<RecordBatch> BatchesOf(FetchResponse response) =>
        response.Responses[0].Partitions[0].Records is { } records ? RecordBatch.Split(records.ToMemory()) : [];

    /// <summary>The records of a fetch as <c>offset:value</c>, or <c>offset:key=value</c>, separated by spaces.</summary>
    public static string TextOf(FetchResponse response) => string.Join(
        ' ',
        BatchesOf(response).SelectMany(batch => batch.ReadRecords())
            .Select(record => $"{record.Offset}:{(record.Key is null ? "" : Text(record.Key) + "=")}{Text(record.Value)}"));

    /// <summary>Waits until a consumer gets exactly these records from a broker, written as in <see cref="TextOf"/>.</summary>
    public static Task HoldsAsync(this Conversation conversation, (string, Guid) topic, string records, int broker = 1) =>
        conversation.UntilAsync(FetchOf(topic, 0, wait: 0), response => TextOf(response) == records, broker);

    /// <summary>The name and the id of a topic, once the broker knows it.</summary>
    public static async Task<(string Name, Guid Id)> FindAsync(this Conversation conversation, string topic) =>
        (topic, (await conversation.DescribedAsync(topic, 1, _ => true)).Topics[0].TopicId);

    /// <summary>The log start offset, once retention has moved it.</summary>
    public static async Task<long> MovedStartAsync(this Conversation conversation, string topic)
    {
        var request = new ListOffsetsRequest { ReplicaId = -1, Topics = [new() { Name = topic, Partitions = [new() { Timestamp = -2 }] }] };
        var moved = await conversation.UntilAsync(request, response => response.Topics[0].Partitions[0].Offset > 0);
        return moved.Topics[0].Partitions[0].Offset;
    }

    /// <summary>Creates a topic and leaves the placement to Kafka. -1 stands for the default.</summary>
    public static async Task<ErrorCode> CreateAsync(this Conversation conversation, string topic, int partitions = -1, short replicas = -1)
    {
        var request = new CreateTopicsRequest
        {
            TimeoutMs = Patience.Milliseconds,
            Topics = [new() { Name = topic, NumPartitions = partitions, ReplicationFactor = replicas }],
        };

        // On a connection of its own, since a broker without a controller holds the request, and with it all that follow.
        return (await conversation.QuietlyAsync(request, over: topic)).Topics[0].ErrorCode;
    }

    /// <summary>The replicas of each partition, the preferred leader first.</summary>
    public static async Task<List<List<int>>> ReplicasAsync(this Conversation conversation, string topic) =>
        [.. (await conversation.DescribedAsync(topic, 1, _ => true)).Topics[0].Partitions.Select(partition => partition.ReplicaNodes)];

    private static string Text(ReadOnlyMemory<byte>? bytes) => bytes is { } there ? Encoding.UTF8.GetString(there.Span) : "null";
}
