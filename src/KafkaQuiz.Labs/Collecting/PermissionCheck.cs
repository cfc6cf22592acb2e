using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Finds a permission that grading will need and the user lacks. Kafka authorises a request before it looks for the topic or group, so
/// this works before the lab has created any.
/// </summary>
internal static class PermissionCheck
{
    /// <summary>Bits of the authorised operations, by the codes of Kafka's <c>AclOperation</c>.</summary>
    private const int Read = 1 << 3;
    private const int Describe = 1 << 8;

    /// <param name="snapshot">Its metadata has been read.</param>
    public static async Task<NotGradable?> FindMissingAsync(Collection snapshot)
    {
        var controller = new ControllerReader();
        var configs = await ConfigReader.ReadAsync(snapshot);
        var logDirs = await LogDirReader.ReadAsync(snapshot);
        var groups = await new GroupReader().ReadAsync(snapshot, exist: true);
        List<NotGradable?> faults =
        [
            .. snapshot.Topics.Values.Select(reading => reading.Fault),
            .. configs.Topics.Values.Select(reading => reading.Fault),
            .. logDirs.Values.Select(reading => reading.Fault),
            .. groups.Groups.Values.Select(reading => reading.Fault),
            .. groups.Commits.Values.Select(reading => reading.Fault),
            configs.ClusterDefault?.Fault,
            (await controller.QuorumAsync(snapshot))?.Fault,
            (await controller.ReassignmentsAsync(snapshot))?.Fault,
            await CheckBrokerConfigsAsync(snapshot),
            await CheckRecordsAsync(snapshot),
        ];
        return faults.Find(fault => fault?.Cause == NotGradableCause.NotAuthorized);
    }

    private static async Task<NotGradable?> CheckBrokerConfigsAsync(Collection snapshot)
    {
        if (snapshot.Needs.BrokerConfigs.Count == 0 || snapshot.Brokers.Count == 0) return null;
        var (id, address) = snapshot.Brokers.First();
        return (await ConfigReader.OfBrokerAsync(snapshot, id, address, snapshot.Needs.BrokerConfigs)).Fault;
    }

    /// <summary>There are no records to fetch yet, so the broker is asked what it would allow.</summary>
    private static async Task<NotGradable?> CheckRecordsAsync(Collection snapshot)
    {
        var names = snapshot.Needs.Records.Select(question => question.Topic).Union(snapshot.Needs.Producers).ToList();
        if (names.Count == 0) return null;

        var request = new MetadataRequest
        {
            Topics = [.. names.Select(name => new MetadataRequest.MetadataRequestTopic { Name = name })],
            AllowAutoTopicCreation = false,
            IncludeTopicAuthorizedOperations = true,
        };
        var (response, _) = await snapshot.Links.AskAnyAsync(request, snapshot.Cancel);

        // A broker that does not report operations sets neither bit.
        var unreadable = response.Topics.Find(topic => (topic.TopicAuthorizedOperations & (Describe | Read)) == Describe);
        return unreadable?.Name is { } topicName ? snapshot.Fault(ErrorCode.TopicAuthorizationFailed, topicName, "Topic:Read") : null;
    }
}
