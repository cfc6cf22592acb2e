using KafkaQuiz.Practice.Configs;
using KafkaQuiz.Practice.Controller;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Network;

/// <summary>Refuses a small request whose response would be many times the size of the cluster.</summary>
internal static class RequestLimits
{
    private const int MaxRepeats = 4;

    /// <summary>A broker has hundreds of configs, and its id can be spelled in many ways.</summary>
    private const int MaxBrokerResources = 64;

    /// <exception cref="MalformedMessageException">It asks for too much.</exception>
    public static void Check(IRequest request)
    {
        if (AsksTooMuch(request))
            throw new MalformedMessageException("The request names too many things, or the same thing too often.");
    }

    private static bool AsksTooMuch(IRequest request) => request switch
    {
        MetadataRequest metadata =>
            Repeats((metadata.Topics ?? []).Select(topic => topic.Name).OfType<string>().Where(name => name.Length > 0))
            || Repeats((metadata.Topics ?? []).Select(topic => topic.TopicId).Where(id => id != Guid.Empty)),
        DescribeGroupsRequest groups => Repeats(groups.Groups),
        ConsumerGroupDescribeRequest groups => Repeats(groups.GroupIds),
        OffsetFetchRequest offsets => Repeats(offsets.Groups.Select(group => group.GroupId)),
        DescribeTransactionsRequest transactions => Repeats(transactions.TransactionalIds),
        DescribeProducersRequest producers =>
            Repeats(producers.Topics.SelectMany(topic => topic.PartitionIndexes, (topic, index) => (topic.Name, index))),
        DescribeConfigsRequest configs => configs.Resources.Count > TopicCreation.MaxPartitionsOfCluster
            || configs.Resources.Count(one => (ConfigResourceType)one.ResourceType == ConfigResourceType.Broker) > MaxBrokerResources
            || Repeats(configs.Resources.Select(resource => (resource.ResourceType, resource.ResourceName))),
        _ => false,
    };

    private static bool Repeats<T>(IEnumerable<T> names)
        where T : notnull => names.CountBy(name => name).Any(name => name.Value > MaxRepeats);
}
