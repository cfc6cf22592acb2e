using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Reads what a picture of a learner's own cluster shows: brokers, the quorum, topics with their offsets, and groups. Unlike a grader it
/// also finds topics and groups that the lab does not name, such as a mistyped one. It reads no records. Not for concurrent use.
/// </summary>
public sealed class ClusterSurvey(ClusterTarget target, EgressPolicy policy, TimeProvider time) : IAsyncDisposable
{
    private const int MaxTopics = 20;
    private const int MaxGroups = 10;

    private readonly BrokerLinks _links = BrokerLinks.ForReading(target, policy);
    private readonly MetadataReader _metadata = new();
    private readonly ControllerReader _controller = new();
    private readonly ElectionDetector _election = new();
    private readonly GroupReader _groups = new();

    /// <param name="lab">Its topics and groups come first, if the cluster has more than the picture shows.</param>
    /// <param name="cancel">Ends it.</param>
    /// <returns>Null if the cluster cannot be reached.</returns>
    public async Task<ClusterEvidence?> ReadAsync(EvidenceNeeds lab, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(_links.Timeouts.Collection);
        try
        {
            var reading = ReadAllAsync(lab, limit.Token);
            bool isTrustworthy = await RelayMonitor.WasResponsiveAsync(_links.Relay, reading, cancel);
            var evidence = await reading;
            return isTrustworthy ? evidence : null;
        }
        catch (Exception exception)
            when (exception is NotGradableException or OperationCanceledException && !cancel.IsCancellationRequested)
        {
            return null;
        }
        finally
        {
            await limit.CancelAsync();
            await _links.SweepAsync();
        }
    }

    public ValueTask DisposeAsync() => _links.DisposeAsync();

    private async Task<ClusterEvidence> ReadAllAsync(EvidenceNeeds lab, CancellationToken cancel)
    {
        var look = new Collection(_links, await DiscoverAsync(lab, cancel), baseline: null, LabMemory.Empty, time, cancel);
        var reportedQuorum = _controller.QuorumAsync(look);
        var cluster = await _metadata.ReadAsync(look);
        var quorum = _election.ReviewAsync(look, reportedQuorum);
        var offsets = OffsetReader.ReadAsync(look);
        var groups = await _groups.ReadAsync(look, _metadata.GroupsExist);
        return new ClusterEvidence
        {
            TakenAt = time.GetUtcNow(),
            Cluster = cluster,
            Topics = look.Topics,
            Offsets = await offsets,
            Groups = groups.Groups,
            Commits = groups.Commits,
            Quorum = await quorum,
        };
    }

    private async Task<EvidenceNeeds> DiscoverAsync(EvidenceNeeds lab, CancellationToken cancel)
    {
        var (metadata, _) = await _links.AskAnyAsync(new MetadataRequest { Topics = null, AllowAutoTopicCreation = false }, cancel);
        var brokers = metadata.Brokers.Where(broker => HostPort.IsValid(broker.Host, broker.Port)).Take(EvidenceLimits.Brokers);
        var groups = await Task.WhenAll(brokers.Select(broker => ListGroupsAsync(new HostPort(broker.Host, broker.Port), cancel)));

        var needs = new EvidenceNeeds();
        needs.NeedQuorum();
        var topics = metadata.Topics.Where(topic => !topic.IsInternal).Select(topic => topic.Name).OfType<string>();
        foreach (string topic in Choose(topics, lab.Topics, MaxTopics)) needs.OffsetsOf(topic);
        foreach (string group in Choose(groups.SelectMany(names => names), [.. lab.Groups, .. lab.Commits], MaxGroups))
        {
            needs.Group(group);
            needs.CommitsOf(group);
        }

        return needs;
    }

    private static IEnumerable<string> Choose(IEnumerable<string> names, IReadOnlyCollection<string> preferred, int count) =>
        names.OrderByDescending(preferred.Contains).ThenBy(name => name, StringComparer.Ordinal).Take(count);

    private async Task<IEnumerable<string>> ListGroupsAsync(HostPort broker, CancellationToken cancel)
    {
        try
        {
            return (await _links.To(broker).AskAsync(new ListGroupsRequest(), cancel)).Groups.Select(group => group.GroupId);
        }
        catch (NotGradableException)
        {
            // A broker that is stopping is still listed. Its groups return with their next coordinator.
            return [];
        }
    }
}
