using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.CleanUp;

/// <summary>Finds and removes what labs have left on a learner's own cluster. Not for concurrent use.</summary>
public sealed class ClusterCleaner(ClusterTarget target, EgressPolicy policy) : IAsyncDisposable
{
    private const sbyte BrokerResource = 4;
    private const sbyte SetOperation = 0;
    private const sbyte DeleteOperation = 1;
    private const int DeletionTimeoutMs = 15_000;

    private readonly BrokerLinks _links = new(new EgressSession(policy), target, LinkMode.CleanUp, TimeSpan.FromSeconds(20));
    private IReadOnlyDictionary<int, HostPort> _brokers = new Dictionary<int, HostPort>();

    /// <summary>What is on the cluster now of these attempts. It only reads.</summary>
    /// <exception cref="NotGradableException">A broker cannot be reached.</exception>
    public async Task<IReadOnlyList<Leftover>> FindAsync(IReadOnlyList<PastAttempt> newestFirst, CancellationToken cancel)
    {
        var needs = new EvidenceNeeds();
        var look = new Collection(_links, needs, baseline: null, LabMemory.Empty, TimeProvider.System, cancel);
        string clusterId = (await new MetadataReader().ReadAsync(look)).Value!.ClusterId;
        _brokers = look.Brokers;
        var (metadata, _) = await _links.AskAnyAsync(new MetadataRequest { Topics = null, AllowAutoTopicCreation = false }, cancel);
        var topics = metadata.Topics.Select(topic => topic.Name).ToHashSet(StringComparer.Ordinal);
        var coordinators = await ListGroupsAsync(cancel);

        var found = new List<Leftover>();
        foreach (var attempt in newestFirst)
        {
            var resources = LabResources.From(attempt.Lab);
            foreach (string key in resources.Settings) needs.DefaultConfig(key);
            foreach (string topic in resources.Topics)
            {
                if (topics.Remove(topic)) found.Add(new Leftover(LeftoverKind.Topic, topic, attempt));
            }

            foreach (string group in resources.Groups)
            {
                if (coordinators.Remove(group, out int broker))
                    found.Add(new Leftover(LeftoverKind.Group, group, attempt) { Broker = broker });
            }
        }

        var onThisCluster = newestFirst.Where(attempt => attempt.Baseline?.Cluster.Value?.ClusterId == clusterId).ToList();
        return [.. await FindSettingsAsync(look, onThisCluster), .. found];
    }

    /// <param name="leftovers">From <see cref="FindAsync"/> of this object.</param>
    /// <param name="cancel">Ends it.</param>
    /// <returns>Those that the cluster refused, each with its error.</returns>
    /// <exception cref="NotGradableException">A broker cannot be reached.</exception>
    public async Task<IReadOnlyList<(Leftover Leftover, ErrorCode Error)>> RemoveAsync(
        IEnumerable<Leftover> leftovers, CancellationToken cancel)
    {
        var refused = new List<(Leftover, ErrorCode)>();
        foreach (var batch in leftovers.OrderBy(leftover => leftover.Kind).GroupBy(leftover => (leftover.Kind, leftover.Broker)))
        {
            // With ZooKeeper, only the controller deletes topics.
            var link = batch.Key.Broker is { } broker
                ? _links.To(_brokers[broker])
                : await _links.ControllerAsync(cancel) ?? _links.Any().First();
            var names = batch.Select(leftover => leftover.Name).ToList();
            var errors = batch.Key.Kind switch
            {
                LeftoverKind.Topic => await DeleteTopicsAsync(link, names, cancel),
                LeftoverKind.Group => await DeleteGroupsAsync(link, names, cancel),
                _ => await RestoreSettingsAsync(link, [.. batch], cancel),
            };
            foreach (var leftover in batch)
            {
                var error = errors[leftover.Name].FirstOrDefault(ErrorCode.UnknownServerError);
                bool isGone = error is ErrorCode.None or ErrorCode.UnknownTopicOrPartition or ErrorCode.GroupIdNotFound;
                if (!isGone) refused.Add((leftover, error));
            }
        }

        return refused;
    }

    public ValueTask DisposeAsync() => _links.DisposeAsync();

    private async Task<Dictionary<string, int>> ListGroupsAsync(CancellationToken cancel)
    {
        var coordinators = new Dictionary<string, int>(StringComparer.Ordinal);
        foreach (var (id, address) in _brokers)
        {
            var response = await _links.To(address).AskAsync(new ListGroupsRequest(), cancel);
            foreach (var group in response.Groups) coordinators[group.GroupId] = id;
        }

        return coordinators;
    }

    private static async Task<List<Leftover>> FindSettingsAsync(Collection look, List<PastAttempt> newestFirst)
    {
        if (look.Needs.DefaultConfigs.Count == 0) return [];
        var (_, defaults) = await ConfigReader.ReadAsync(look);
        var found = ChangedSettings.Find(newestFirst, broker: null, defaults?.Value).ToList();
        foreach (var (id, address) in look.Brokers)
        {
            var configs = await ConfigReader.OfBrokerAsync(look, id, address, look.Needs.DefaultConfigs);
            found.AddRange(ChangedSettings.Find(newestFirst, id, configs.Value));
        }

        return found;
    }

    private static async Task<ILookup<string, ErrorCode>> DeleteTopicsAsync(BrokerLink link, List<string> names, CancellationToken cancel)
    {
        var request = new DeleteTopicsRequest
        {
            Topics = [.. names.Select(name => new DeleteTopicsRequest.DeleteTopicState { Name = name })],
            TopicNames = names,
            TimeoutMs = DeletionTimeoutMs,
        };
        return (await link.AskAsync(request, cancel)).Responses.ToLookup(result => result.Name ?? "", result => result.ErrorCode);
    }

    private static async Task<ILookup<string, ErrorCode>> DeleteGroupsAsync(BrokerLink link, List<string> names, CancellationToken cancel)
    {
        var response = await link.AskAsync(new DeleteGroupsRequest { GroupsNames = names }, cancel);
        return response.Results.ToLookup(result => result.GroupId, result => result.ErrorCode);
    }

    private static async Task<ILookup<string, ErrorCode>> RestoreSettingsAsync(
        BrokerLink link, List<Leftover> settings, CancellationToken cancel)
    {
        var changes = settings.Select(setting => new IncrementalAlterConfigsRequest.AlterableConfig
        {
            Name = setting.Name,
            ConfigOperation = setting.OriginalValue is null ? DeleteOperation : SetOperation,
            Value = setting.OriginalValue,
        });
        var request = new IncrementalAlterConfigsRequest
        {
            Resources = [new() { ResourceType = BrokerResource, ResourceName = $"{settings[0].Broker}", Configs = [.. changes] }],
        };
        var error = (await link.AskAsync(request, cancel)).Responses.FirstOrDefault()?.ErrorCode ?? ErrorCode.UnknownServerError;
        return settings.ToLookup(setting => setting.Name, _ => error);
    }
}
