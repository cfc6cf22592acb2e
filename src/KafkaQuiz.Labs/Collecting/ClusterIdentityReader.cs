using KafkaQuiz.Basics;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Finds out which cluster a learner has named: whether it is a practice cluster, and the topic ids by which it is recognised. It asks in
/// the first snapshot, and again when one of the lab's topics is created or deleted, so an idle cluster gets no further requests.
/// </summary>
internal sealed class ClusterIdentityReader
{
    private const int MaxTopicIds = 8;

    /// <summary>A broker does not report its release, but 4.2 is the first to serve this version of ListOffsets.</summary>
    private const short ListOffsetsOfKafka42 = 11;

    /// <summary>The ids of the cluster and of the lab's topics when it last asked.</summary>
    private string? _askedAt;
    private bool? _isPractice;
    private bool? _hasOlderTools;
    private IReadOnlyList<string>? _topicIds;
    private int? _otherTopicCount;

    /// <summary>The same cluster, with its identity. No check depends on it, so a failure is no fault of the snapshot.</summary>
    public async Task<Reading<ClusterSeen>> AddIdentityAsync(Collection look, Reading<ClusterSeen> reading)
    {
        if (look.Links.Target.Journal is not null || reading.Value is not { } cluster) return reading;

        string state = string.Join(' ', look.Topics.Values.Select(topic => topic.Value?.Id).Prepend(cluster.ClusterId));
        bool hasChanged = state != _askedAt;
        var isPractice = hasChanged || _isPractice is null ? IsPracticeAsync(look) : Task.FromResult(_isPractice);
        var topicIds = hasChanged ? ListTopicIdsAsync(look) : Task.FromResult(_topicIds);
        await Task.WhenAll(isPractice, topicIds);
        (_askedAt, _isPractice, _topicIds) = (state, await isPractice, await topicIds);
        cluster = cluster with { HasOlderTools = _hasOlderTools, Containers = look.Links.Relay?.Containers };
        return reading with { Value = cluster with { IsPractice = _isPractice, TopicIds = _topicIds, OtherTopicCount = _otherTopicCount } };
    }

    private async Task<bool?> IsPracticeAsync(Collection look)
    {
        var request = new ApiVersionsRequest { ClientSoftwareName = PracticeMarker.ClientSoftwareName, ClientSoftwareVersion = "1" };
        var response = await TryAskAsync(look, request);
        if (response is null) return null;
        bool isPractice = response.SupportedFeatures.Exists(feature => feature.Name == PracticeMarker.Feature);
        _hasOlderTools = response.ApiKeys.Exists(api => api is { ApiKey: (short)ApiKey.ListOffsets, MaxVersion: < ListOffsetsOfKafka42 });
        return isPractice;
    }

    private async Task<IReadOnlyList<string>?> ListTopicIdsAsync(Collection look)
    {
        if (await TryAskAsync(look, new MetadataRequest { Topics = null, AllowAutoTopicCreation = false }) is not { } response) return null;
        _otherTopicCount = response.Topics.Count(topic => !topic.IsInternal && !look.Topics.ContainsKey(topic.Name ?? ""));
        var ids = response.Topics.Where(topic => topic.TopicId != Guid.Empty).Select(topic => KafkaId.Text(topic.TopicId));
        return [.. ids.Order(StringComparer.Ordinal).Take(MaxTopicIds)];
    }

    private static async Task<TResponse?> TryAskAsync<TResponse>(Collection look, IRequest<TResponse> request)
        where TResponse : class, IResponse
    {
        var reading = await look.ReadAsync<TResponse>(
            request.ApiKey, look.Links.Target.Bootstrap[0], async () => (await look.Links.AskAnyAsync(request, look.Cancel)).Answer);
        return reading.Value;
    }
}
