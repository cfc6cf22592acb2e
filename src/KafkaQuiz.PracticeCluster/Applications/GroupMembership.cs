using KafkaQuiz.Practice.Groups;
using KafkaQuiz.Practice.Groups.Classic;
using KafkaQuiz.Practice.Nodes;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Applications;

/// <summary>A simulated consumer's side of the classic group protocol, with the range assignor. Only on the loop.</summary>
internal sealed class GroupMembership(Simulation simulation, SimulatedClient client, ConsumerSettings settings)
{
    private const string Assignor = "range";

    /// <summary>Heartbeats are sent once a tick, so a shorter session would expire for no reason that a learner could see.</summary>
    private const int MinSessionMilliseconds = 3 * Simulation.TickMilliseconds;

    private string _memberId = "";
    private int _generation = -1;
    private Task _joining = Task.CompletedTask;
    private bool _isClosed;

    /// <summary>The partition counts with which this member, as the leader, computed the assignment; null for a follower.</summary>
    private List<(string Topic, int Partitions)>? _assignedMetadata;
    private int _assignedVersion;
    private int _metadataVersion;
    private int _metadataTick;

    public bool NeedsRejoin { get; private set; } = true;

    public bool IsMember => _generation >= 0;

    /// <summary>A new list after every rebalance.</summary>
    public IReadOnlyList<(string Topic, int Partition)> Assignment { get; private set; } = [];

    public void Heartbeat()
    {
        if (!IsMember || !_joining.IsCompleted || FindCoordinator() is not { } coordinator)
            return;
        var request = new HeartbeatRequest { GroupId = settings.GroupId, GenerationId = _generation, MemberId = _memberId };
        var code = client.SendAsync<HeartbeatResponse>(coordinator, request, version: 3).Result.ErrorCode;
        if (code is ErrorCode.UnknownMemberId or ErrorCode.IllegalGeneration)
            Forget();
        else if (code == ErrorCode.RebalanceInProgress)
            NeedsRejoin = true;
        else
            RefreshMetadata();
    }

    /// <summary>Begins to join, unless that is under way. <see cref="NeedsRejoin"/> is false once it has succeeded.</summary>
    public void Rejoin()
    {
        if (!_joining.IsCompleted)
            return;

        // An exception in the previous attempt is a bug, which the loop records.
        var previous = _joining;
        _joining = FindCoordinator() is { } coordinator ? JoinAsync(coordinator) : Task.CompletedTask;
        previous.GetAwaiter().GetResult();
    }

    /// <returns>Whether the coordinator accepted the offsets.</returns>
    public bool Commit(IEnumerable<(string Topic, int Partition, long Offset)> offsets)
    {
        if (!IsMember || FindCoordinator() is not { } coordinator)
            return false;
        var request = new OffsetCommitRequest { GroupId = settings.GroupId, GenerationIdOrMemberEpoch = _generation, MemberId = _memberId };
        foreach (var (topic, partition, offset) in offsets)
            request.Topics.Add(new() { Name = topic, Partitions = [new() { PartitionIndex = partition, CommittedOffset = offset }] });
        var response = client.SendAsync<OffsetCommitResponse>(coordinator, request, version: 8).Result;
        return response.Topics.TrueForAll(topic => topic.Partitions[0].ErrorCode == ErrorCode.None);
    }

    public void Leave(string reason)
    {
        if (_memberId.Length > 0 && FindCoordinator() is { } coordinator)
        {
            var address = SimulatedClient.Describe(simulation.Cluster.Brokers[coordinator.Id], int.MaxValue - coordinator.Id);
            client.Log(KafkaMessages.Leaving, _memberId, address, reason);
            LogOnCoordinator(coordinator, KafkaMessages.MemberLeft, settings.GroupId, _memberId, reason);
            var request = new LeaveGroupRequest { GroupId = settings.GroupId, Members = [new() { MemberId = _memberId }] };
            _ = client.SendAsync<LeaveGroupResponse>(coordinator, request, version: 4);
        }

        Forget();
    }

    public void Close()
    {
        _isClosed = true;
        Leave("the consumer is being closed");
    }

    private void LogOnCoordinator(Node coordinator, KafkaMessage message, params ReadOnlySpan<object> arguments)
    {
        var partition = Coordinators.Existing(simulation.Cluster, settings.GroupId)?.Index;
        var prefix = $"[GroupCoordinator id={coordinator.Id} topic={Coordinators.OffsetsTopic} partition={partition}] ";
        BrokerWatcher.Log(coordinator, prefix, message, arguments);
    }

    private void Forget()
    {
        _memberId = "";
        _generation = -1;
        NeedsRejoin = true;
    }

    private Node? FindCoordinator() =>
        Coordinators.OfGroup(simulation.Cluster, settings.GroupId) is { } partition ? client.Connect(partition.Leader) : null;

    /// <summary>
    /// The leader starts a rebalance when it learns of new partitions: soon for a missing topic, else at the next refresh.
    /// </summary>
    private void RefreshMetadata()
    {
        if (_assignedMetadata is null || NeedsRejoin)
            return;
        var age = Simulation.ToSpan(simulation.Tick - _metadataTick);
        if (age.TotalMilliseconds < settings.MetadataMaxAgeMilliseconds && _assignedMetadata.TrueForAll(known => known.Partitions > 0))
            return;
        _metadataTick = simulation.Tick;
        var metadata = FetchMetadata();
        if (metadata.SequenceEqual(_assignedMetadata))
            return;
        NeedsRejoin = true;
        var reason = KafkaMessages.MetadataChanged.Format(
            KafkaMessages.MetadataSnapshot(_assignedVersion, _assignedMetadata),
            KafkaMessages.MetadataSnapshot(_metadataVersion, metadata));
        client.Log(KafkaMessages.Rejoining, reason);
    }

    private List<(string Topic, int Partitions)> FetchMetadata()
    {
        _metadataVersion++;
        return [.. settings.Topics.Select(topic => (topic, client.FindTopic(topic)?.Partitions.Count ?? 0))];
    }

    private async Task JoinAsync(Node coordinator)
    {
        var joined = await client.SendAsync<JoinGroupResponse>(coordinator, CreateJoinRequest(), version: 5);
        if (joined.ErrorCode == ErrorCode.MemberIdRequired)
        {
            _memberId = joined.MemberId;
            joined = await client.SendAsync<JoinGroupResponse>(coordinator, CreateJoinRequest(), version: 5);
        }

        if (!MayContinue(joined.ErrorCode))
            return;
        _generation = joined.GenerationId;
        var generation = $"Generation{{generationId={_generation}, memberId='{_memberId}', protocol='{Assignor}'}}";
        client.Log(KafkaMessages.Joined, generation);

        var request = new SyncGroupRequest { GroupId = settings.GroupId, GenerationId = _generation, MemberId = _memberId };
        _assignedMetadata = null;
        if (joined.Leader == _memberId)
        {
            LogOnCoordinator(coordinator, KafkaMessages.GroupStabilized, settings.GroupId, _generation, joined.Members.Count);
            _assignedMetadata = FetchMetadata();
            _assignedVersion = _metadataVersion;
            _metadataTick = simulation.Tick;
            request.Assignments = AssignRanges(joined.Members);
        }

        var synced = await client.SendAsync<SyncGroupResponse>(coordinator, request, version: 3);
        if (!MayContinue(synced.ErrorCode))
            return;
        Assignment = ReadAssignment(synced.Assignment);
        NeedsRejoin = false;
        client.Log(KafkaMessages.Assigned, $"[{string.Join(", ", Assignment.Select(owned => $"{owned.Topic}-{owned.Partition}"))}]");
    }

    private bool MayContinue(ErrorCode code)
    {
        if (code == ErrorCode.UnknownMemberId)
            Forget();
        return code == ErrorCode.None && !_isClosed;
    }

    private JoinGroupRequest CreateJoinRequest()
    {
        using var subscription = new MessageWriter();
        subscription.WriteInt16(0);
        new ConsumerProtocolSubscription { Topics = [.. settings.Topics] }.Write(subscription, 0);
        return new JoinGroupRequest
        {
            GroupId = settings.GroupId,
            MemberId = _memberId,
            SessionTimeoutMs = Math.Max(settings.SessionTimeoutMilliseconds, MinSessionMilliseconds),
            RebalanceTimeoutMs = Math.Max(settings.MaxPollIntervalMilliseconds, MinSessionMilliseconds),
            ProtocolType = "consumer",
            Protocols = [new() { Name = Assignor, Metadata = subscription.ToArray() }],
        };
    }

    private List<SyncGroupRequest.SyncGroupRequestAssignment> AssignRanges(List<JoinGroupResponse.JoinGroupResponseMember> members)
    {
        // A learner's own consumer may be among the members, with other topics.
        var subscribers = members
            .OrderBy(member => member.MemberId, StringComparer.Ordinal)
            .SelectMany(member => (Subscriptions.TopicsOf([member.Metadata]) ?? new HashSet<string>()).Select(topic => (topic, member)))
            .ToLookup(pair => pair.topic, pair => pair.member.MemberId);
        var assignments = members.ToDictionary(member => member.MemberId, _ => new ConsumerProtocolAssignment());
        foreach (var topic in subscribers)
        {
            var count = simulation.Cluster.Topics.TryGet(topic.Key, out var found) ? found.Partitions.Count : 0;
            var (each, extra) = Math.DivRem(count, topic.Count());
            foreach (var (index, memberId) in topic.Index())
            {
                var range = Enumerable.Range((index * each) + Math.Min(index, extra), each + (index < extra ? 1 : 0)).ToList();
                if (range.Count > 0)
                    assignments[memberId].AssignedPartitions.Add(new() { Topic = topic.Key, Partitions = range });
            }
        }

        return [.. assignments.Select(pair => new SyncGroupRequest.SyncGroupRequestAssignment
        {
            MemberId = pair.Key,
            Assignment = Subscriptions.Write(pair.Value, 0),
        })];
    }

    private static List<(string Topic, int Partition)> ReadAssignment(ReadOnlyMemory<byte> bytes)
    {
        try
        {
            var topics = Subscriptions.ReadAssignment(bytes).AssignedPartitions;
            return [.. topics.SelectMany(topic => topic.Partitions.Select(partition => (topic.Topic, partition)))];
        }
        catch (MalformedMessageException)
        {
            // The leader was a learner's own client, and assigned nothing or nonsense.
            return [];
        }
    }
}
