using System.Globalization;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Client;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Tries what a lab's tasks need of a cluster: API versions, permissions, the controller quorum and a group coordinator.
/// </summary>
internal sealed class LabRequirements
{
    private const string OffsetsReplicationFactor = "offsets.topic.replication.factor";
    private const int MaxCoordinatorAttempts = 20;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromMilliseconds(250);

    private readonly Lab _lab;
    private readonly List<Check> _checks;
    private readonly Collection _look;

    public LabRequirements(Lab lab, BrokerLinks links, CancellationToken cancel)
    {
        _lab = lab;
        // Without the conditions of hints: a hint that cannot be shown stops nobody.
        _checks = [.. lab.Tasks.SelectMany(task => task.Check.Everything())];
        _look = new Collection(links, EvidenceNeeds.Of(_checks), baseline: null, LabMemory.Empty, TimeProvider.System, cancel);
    }

    /// <exception cref="NotGradableException">The cluster cannot be reached.</exception>
    public async Task<NotGradable?> FindUnmetAsync()
    {
        var metadata = new MetadataReader();
        await metadata.ReadAsync(_look);
        if (await CheckVersionsAsync() is { } tooOld) return tooOld;

        // Where the learner builds the cluster, the rest is their task.
        if (_lab.Definition.Cluster.Machine) return null;
        return await PermissionCheck.FindMissingAsync(_look)
            ?? await CheckQuorumAsync()
            ?? await CheckCoordinatorAsync(hasOffsetsTopic: metadata.GroupsExist);
    }

    /// <summary>Those of the latest release come first, so that the message names a release that suffices.</summary>
    private IEnumerable<(ApiKey Api, int Version)> ListRequiredApis()
    {
        var needs = _look.Needs;
        bool learnerFormsQuorum = _lab.Servers.Count > 1;
        if (needs.Eligible) yield return (ApiKey.DescribeTopicPartitions, 0);
        if (needs.Quorum || learnerFormsQuorum) yield return (ApiKey.DescribeQuorum, 1);
        if (needs.AllTransactions || needs.Transactions.Count > 0) yield return (ApiKey.DescribeTransactions, 0);
        if (needs.Producers.Count > 0) yield return (ApiKey.DescribeProducers, 0);
        if (_checks.Exists(check => check is SameTopic or AnswerFact { Fact.Name: "topic-id" })) yield return (ApiKey.Metadata, 10);
        if (needs.QuotaEntities.Count > 0) yield return (ApiKey.DescribeClientQuotas, 0);
        if (needs.Reassignments) yield return (ApiKey.ListPartitionReassignments, 0);
    }

    private async Task<NotGradable?> CheckVersionsAsync()
    {
        var broker = _look.Links.Any().First();
        foreach (var (api, version) in ListRequiredApis())
        {
            if (await broker.RangeAsync(api, _look.Cancel) is not { } range || range.Max < version)
                return new NotGradable(NotGradableCause.VersionTooOld, KafkaReleases.FirstServing(api, version)!);
        }

        return null;
    }

    private async Task<NotGradable?> CheckQuorumAsync()
    {
        if (await new ControllerReader().QuorumAsync(_look) is not { Value: { } quorum }) return null;
        if (quorum.Leader is null) return new NotGradable(NotGradableCause.NoController);

        long? needed = _checks.OfType<QuorumVoters>().Max(check => check.Count?.EqualTo);
        return needed is null || needed == quorum.Voters.Count ? null : new NotGradable(NotGradableCause.QuorumSize, $"{needed}");
    }

    private async Task<NotGradable?> CheckCoordinatorAsync(bool hasOffsetsTopic)
    {
        var needs = _look.Needs;
        var prepared = _lab.Setup.OfType<CommitOffset>().Select(step => step.Group);
        string? group = needs.Groups.Concat(needs.Commits).Concat(needs.Coordinators).Concat(prepared).FirstOrDefault();
        bool mustReadRecords = _lab.Setup.Any(step => step is Produce { HoldsSecret: true });

        // Asked in every lab, because the id of the topic that this creates later shows whether the cluster was reset.
        if (await HasCoordinatorAsync(group) || (group is null && !mustReadRecords)) return null;
        if (!hasOffsetsTopic && await ReadOffsetsReplicationFactorAsync() > _look.Brokers.Count)
            return new NotGradable(NotGradableCause.OffsetsTopicReplicas, $"{_look.Brokers.Count}");

        for (int attempt = 1; attempt < MaxCoordinatorAttempts; attempt++)
        {
            await Task.Delay(RetryInterval, _look.Cancel);
            if (await HasCoordinatorAsync(group)) return null;
        }

        return new NotGradable(NotGradableCause.NoCoordinator);
    }

    private async Task<bool> HasCoordinatorAsync(string? group)
    {
        string key = group ?? "kafkaquiz";
        var request = new FindCoordinatorRequest { KeyType = CoordinatorFinder.Groups, Key = key, CoordinatorKeys = [key] };
        var (response, _) = await _look.Links.AskAnyAsync(request, _look.Cancel);
        return (response.Coordinators.FirstOrDefault()?.ErrorCode ?? response.ErrorCode) != ErrorCode.CoordinatorNotAvailable;
    }

    private async Task<int?> ReadOffsetsReplicationFactorAsync()
    {
        if (_look.Brokers.Count == 0) return null;
        var (id, address) = _look.Brokers.First();
        var configs = await ConfigReader.OfBrokerAsync(_look, id, address, [OffsetsReplicationFactor]);
        string? value = configs.Value?.Entries.GetValueOrDefault(OffsetsReplicationFactor)?.Value;
        return int.TryParse(value, CultureInfo.InvariantCulture, out int factor) ? factor : null;
    }
}
