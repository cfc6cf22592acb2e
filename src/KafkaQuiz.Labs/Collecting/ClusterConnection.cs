using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Misnamed;
using KafkaQuiz.Labs.Relay;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// A grader's connection to one learner's cluster: our own read-only client, one connection a broker. It is kept while a lab page is open, and with it what was
/// counted of records. Not for concurrent collections.
/// </summary>
public sealed class ClusterConnection : IAsyncDisposable
{
    /// <summary>How long an error that passes by itself is given before the second try of a look.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(150);

    private readonly BrokerLinks _links;
    private readonly TimeProvider _time;
    private readonly MetadataReader _metadata = new();
    private readonly ClusterIdentityReader _identity = new();
    private readonly ControllerReader _controller = new();
    private readonly ElectionDetector _election = new();
    private readonly GroupReader _groups = new();
    private readonly TransactionReader _transactions = new();
    private readonly RecordReader _records = new();
    private readonly LookChain _chain;

    /// <summary>Reads misnamed topics over the same links, with tallies of its own; null until there is such a topic.</summary>
    private ClusterConnection? _misnamedReader;

    /// <inheritdoc cref="BrokerLinks.WaitedInVain"/>
    internal int WaitedInVain => _links.WaitedInVain;

    private ClusterConnection(BrokerLinks links, TimeProvider time) => (_links, _time, _chain) = (links, time, new LookChain(links.Target, time));

    /// <summary>Checks that the cluster can be reached as named, and connects.</summary>
    /// <exception cref="NotGradableException">It cannot; the fault says why.</exception>
    public static async Task<ClusterConnection> OpenAsync(ClusterTarget target, EgressPolicy policy, TimeProvider time, CancellationToken cancel)
    {
        var links = BrokerLinks.ForReading(target, policy);
        try
        {
            var (answer, broker) = await links.AskAnyAsync(new MetadataRequest { Topics = [], AllowAutoTopicCreation = false }, cancel);
            if (answer.Brokers.Count == 0) throw new NotGradableException(new NotGradable(NotGradableCause.NotKafka, broker.ToString()));
            return new ClusterConnection(links, time);
        }
        catch
        {
            await links.DisposeAsync();
            throw;
        }
    }

    /// <summary>Evidence of a cluster that could not be reached: every check is then not gradable for this cause.</summary>
    public static ClusterEvidence Unseen(NotGradable fault, string address, DateTimeOffset at) =>
        new() { TakenAt = at, Cluster = new Reading<ClusterSeen>(new Source("Metadata", address, at), null, fault) };

    /// <summary>
    /// Collects what is needed in at most three waves of parallel requests: the cluster, topics, configs, the controller's; offsets, coordinators, disks; groups, records,
    /// listeners. A part that fails is a fault in its reading; a cluster that is gone is a fault of the whole.
    /// </summary>
    /// <param name="needs">What checks look at.</param>
    /// <param name="baseline">Evidence of the lab's start, from which some records count; null where there is none.</param>
    /// <param name="memory">What is remembered, with the looks from which other records count; null for nothing.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task<ClusterEvidence> CollectAsync(EvidenceNeeds needs, ClusterEvidence? baseline, LabMemory? memory, CancellationToken cancel)
    {
        var snapshot = TakeSnapshotAsync(needs, baseline, memory, cancel);
        bool isTrustworthy = await RelayMonitor.WasResponsiveAsync(_links.Relay, snapshot, cancel);
        var evidence = await snapshot;
        return isTrustworthy
            ? evidence
            : Unseen(new NotGradable(NotGradableCause.NoRelay), _links.Target.BootstrapServers, evidence.TakenAt);
    }

    public ValueTask DisposeAsync() => _links.DisposeAsync();

    /// <summary>
    /// A silent broker is waited for once at each of its addresses, which can use up the whole time limit although the other brokers
    /// answer. The next snapshot does not wait for it, so it is taken at once: what the cluster does meanwhile must not go unseen.
    /// </summary>
    private async Task<ClusterEvidence> TakeSnapshotAsync(
        EvidenceNeeds needs, ClusterEvidence? baseline, LabMemory? memory, CancellationToken cancel)
    {
        int waitedBefore = WaitedInVain;
        var (evidence, wasCutShort) = await TrySnapshotAsync(needs, baseline, memory, cancel);
        return wasCutShort && WaitedInVain > waitedBefore ? (await TrySnapshotAsync(needs, baseline, memory, cancel)).Evidence : evidence;
    }

    /// <returns>The evidence, and whether time ran out after a broker had described the cluster.</returns>
    private async Task<(ClusterEvidence Evidence, bool WasCutShort)> TrySnapshotAsync(
        EvidenceNeeds needs, ClusterEvidence? baseline, LabMemory? memory, CancellationToken cancel)
    {
        Collection? look = null;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(_links.Timeouts.Collection);
        try
        {
            await _chain.BeginAsync(needs, limit.Token);
            for (var last = false; ; last = true)
            {
                look = new Collection(_links, needs, baseline, memory ?? LabMemory.Empty, _time, limit.Token);
                var evidence = await CollectWavesAsync(look);
                if (!look.SawPassingError || last)
                {
                    var validFor = EvidenceValidity.Compute(look, evidence, _records);
                    evidence = evidence with { WatchedFor = _chain.End(needs, evidence.TakenAt), ValidFor = validFor };
                    return (await AddMisnamedAsync(look, evidence), false);
                }

                await Task.Delay(Pause, limit.Token);
            }
        }
        catch (NotGradableException fault)
        {
            return (Unseen(fault.Fault, _links.Target.BootstrapServers, _time.GetUtcNow()), false);
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            string servers = _links.Target.BootstrapServers;
            return (Unseen(new NotGradable(NotGradableCause.TimedOut, servers), servers, _time.GetUtcNow()), look?.Brokers.Count > 0);
        }
        finally
        {
            // Of a look that failed, what is still asked is not waited for.
            await limit.CancelAsync();
            await _links.SweepAsync();
        }
    }

    /// <summary>Collects the same again for the topics and groups that the learner has named nearly right, if there are any.</summary>
    private async Task<ClusterEvidence> AddMisnamedAsync(Collection look, ClusterEvidence evidence)
    {
        var (names, lookalikes) = await MisnamedFinder.FindAsync(look, evidence);
        if ((names ?? lookalikes) is null) return evidence;
        var misnamed = new MisnamedSeen(names ?? [], null) { Lookalikes = lookalikes };
        if (names is null) return evidence with { Misnamed = misnamed };

        var renamed = RenamedLab.For(look.Needs.Lab!, names);
        var baseline = look.Baseline is null ? null : renamed.Adapt(look.Baseline);
        var second = new Collection(_links, EvidenceNeeds.Of(renamed.Lab), baseline, renamed.FindMemory(look.Memory), _time, look.Cancel);
        _misnamedReader ??= new ClusterConnection(_links, _time);
        var seen = await _misnamedReader.CollectWavesAsync(second);
        var validFor = EvidenceValidity.Compute(second, seen, _misnamedReader._records);
        return evidence with
        {
            Misnamed = misnamed with { Evidence = seen },
            ValidFor = validFor < evidence.ValidFor ? validFor : evidence.ValidFor,
        };
    }

    private async Task<ClusterEvidence> CollectWavesAsync(Collection look)
    {
        var described = _metadata.ReadAsync(look);
        var quotas = QuotaReader.ReadAsync(look);
        var configs = ConfigReader.ReadAsync(look);
        var compacted = _records.FindCompactedAsync(look);
        var features = FeatureReader.ReadAsync(look);
        var reportedQuorum = _controller.QuorumAsync(look);
        var reassignments = _controller.ReassignmentsAsync(look);
        var servers = ListenerReader.ServersAsync(look);
        var cluster = await described;

        var quorum = _election.ReviewAsync(look, reportedQuorum);
        var identified = _identity.AddIdentityAsync(look, cluster);
        var offsets = OffsetReader.ReadAsync(look);
        var brokerConfigs = BrokerConfigsAsync(look);
        var logDirs = LogDirReader.ReadAsync(look);
        var producers = TransactionReader.ProducersAsync(look);
        var groups = _groups.ReadAsync(look, _metadata.GroupsExist);
        var transactions = _transactions.TransactionsAsync(look, _metadata.TransactionsExist);
        var inventory = InventoryReader.ReadAsync(look);
        var listeners = ListenerReader.ListenersAsync(look);
        var records = _records.ReadAsync(look, await offsets, await compacted);
        await Task.WhenAll(
            quotas, configs, features, quorum, reassignments, servers, identified, brokerConfigs, logDirs, producers, groups, transactions,
            inventory, listeners, records);

        // Last, so that it tells of all that the rest shows.
        var journal = await JournalReader.ReadAsync(look);
        var (topicConfigs, clusterDefault) = configs.Result;
        if (clusterDefault is not null) brokerConfigs.Result[ClusterEvidence.ClusterDefault] = clusterDefault;
        return new ClusterEvidence
        {
            TakenAt = _time.GetUtcNow(),
            Cluster = await identified,
            Topics = look.Topics,
            Configs = topicConfigs,
            BrokerConfigs = brokerConfigs.Result,
            Offsets = offsets.Result,
            Groups = groups.Result.Groups,
            Commits = groups.Result.Commits.ToDictionary(group => group.Key, group => _records.WithHidden(group.Value), StringComparer.Ordinal),
            DeletedCommits = _groups.ListDeletedCommits(look.Needs),
            Coordinators = groups.Result.Coordinators,
            Records = records.Result,
            Producers = producers.Result,
            LogDirs = logDirs.Result,
            Quotas = quotas.Result,
            Quorum = quorum.Result,
            Features = features.Result,
            Reassignments = reassignments.Result,
            Transactions = transactions.Result,
            Listeners = listeners.Result,
            Program = await ProgramRunReader.ReadAsync(look),
            Servers = servers.Result,
            Journal = journal,
            Inventory = inventory.Result,
            Security = await SecurityReader.ReadAsync(look),
        };
    }

    private static async Task<Dictionary<string, Reading<ConfigsSeen>>> BrokerConfigsAsync(Collection look)
    {
        if (look.Needs.BrokerConfigs.Count == 0) return new(StringComparer.Ordinal);
        var readings = await Task.WhenAll(look.Brokers.Select(async broker => (broker.Key, Reading: await ConfigReader.OfBrokerAsync(look, broker.Key, broker.Value, look.Needs.BrokerConfigs))));
        return readings.ToDictionary(reading => $"{reading.Key}", reading => reading.Reading, StringComparer.Ordinal);
    }
}
