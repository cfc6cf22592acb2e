using System.Globalization;
using KafkaQuiz.Differential.Tests.Clusters;
using KafkaQuiz.Differential.Tests.Recording;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Differential.Tests.Banks;

/// <summary>
/// Waits until every broker knows all that the controller has acknowledged. A tool asks whichever broker it likes, and fails at once if
/// that one has not heard of a new topic yet. Brokers apply changes in order, so one that shows a later change has applied the others.
/// </summary>
internal static class MetadataBarrier
{
    private const string Topic = "metadata-barrier";
    private const string Setting = "retention.bytes";
    private const sbyte TopicResource = 2;

    private static int lastValue = 1_000_000;

    public static async Task PassAsync(ClusterPair clusters)
    {
        await using var conversation = new Conversation(clusters.Real, new Symbols(new Dictionary<string, string>()), "banks");
        var create = new CreateTopicsRequest { TimeoutMs = 30_000, Topics = [new() { Name = Topic, NumPartitions = 1, ReplicationFactor = 1 }] };
        await conversation.UntilAsync(create, answer => answer.Topics[0].ErrorCode is ErrorCode.None or ErrorCode.TopicAlreadyExists);

        string value = Interlocked.Increment(ref lastValue).ToString(CultureInfo.InvariantCulture);
        var change = new IncrementalAlterConfigsRequest
        {
            Resources = [new() { ResourceType = TopicResource, ResourceName = Topic, Configs = [new() { Name = Setting, Value = value }] }],
        };
        await conversation.UntilAsync(change, answer => answer.Responses[0].ErrorCode == ErrorCode.None);

        var describe = new DescribeConfigsRequest
        {
            Resources = [new() { ResourceType = TopicResource, ResourceName = Topic, ConfigurationKeys = [Setting] }],
        };
        for (int broker = 1; broker <= 3; broker++)
            await conversation.UntilAsync(describe, answer => answer.Results[0].Configs.Exists(config => config.Value == value), broker);
    }
}
