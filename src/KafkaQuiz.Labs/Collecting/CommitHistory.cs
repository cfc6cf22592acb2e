using KafkaQuiz.Protocol;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Replays one group's records in <c>__consumer_offsets</c>, to find the commits that came from outside the group. The coordinator writes
/// the group's members to the same partition as its commits, and Kafka's reset tool can only commit while there are none.
/// </summary>
internal sealed class CommitHistory(string group)
{
    // The versions of keys, which are the types of records.
    private const short LegacyOffsetCommit = 0;
    private const short OffsetCommit = 1;
    private const short ClassicGroup = 2;
    private const short ConsumerGroupMember = 5;

    /// <summary>From this version of a value on, strings are compact.</summary>
    private const short FirstFlexibleVersion = 4;
    private const short FirstVersionWithLeaderEpoch = 3;
    private const short FirstVersionWithStateTime = 2;

    private const string ConsoleClientId = "console-consumer";

    /// <summary>For each member of the consumer protocol, whether it is a console consumer.</summary>
    private readonly Dictionary<string, bool> _consumerMembers = new(StringComparer.Ordinal);
    private readonly List<KeyValuePair<(string Topic, int Partition), ConsumedOffsets>> _deleted = [];
    private readonly Dictionary<(string Topic, int Partition), bool?> _wasSetFromOutside = [];
    private readonly Dictionary<(string Topic, int Partition), ConsumedOffsets> _consumed = [];
    private bool _hasGap;
    private bool _isClassicConsole;

    /// <summary>Null after a gap in the log, until the group's next record says.</summary>
    private bool? _hasClassicMembers = false;

    /// <summary>The offset that follows the last batch.</summary>
    public long NextOffset { get; private set; }

    /// <inheritdoc cref="CommitSeen.WasSetFromOutside"/>
    public bool? WasSetFromOutside(string topic, int partition) => _wasSetFromOutside.GetValueOrDefault((topic, partition));

    /// <inheritdoc cref="CommitSeen.Consumed"/>
    public IReadOnlyList<NumberRange>? Consumed(string topic, int partition) => _consumed.GetValueOrDefault((topic, partition))?.Ranges;

    /// <summary>Of the present commits and the deleted ones.</summary>
    public IEnumerable<KeyValuePair<(string Topic, int Partition), ConsumedOffsets>> All => _consumed.Concat(_deleted);

    /// <summary>For each partition, the last commit after reading that was deleted with its group or topic.</summary>
    public IEnumerable<CommitSeen> ListDeleted() => Enumerable.Reverse(_deleted)
        .Where(entry => entry.Value.Ranges is { Count: > 0 })
        .DistinctBy(entry => entry.Key)
        .Select(entry => new CommitSeen(entry.Key.Topic, entry.Key.Partition, entry.Value.Position) { Consumed = entry.Value.Ranges });

    /// <exception cref="MalformedMessageException">The records are not those of a group coordinator.</exception>
    public void Add(RecordBatch batch)
    {
        if (batch.LastOffset < NextOffset) return;

        // Compaction may have removed the record of the members that made a commit, or a reset to the start.
        bool isCompacted = batch.Count != batch.LastOffsetDelta + 1;
        if (batch.BaseOffset != NextOffset || isCompacted) Forget();
        if (!batch.IsControl && !isCompacted)
        {
            foreach (var record in batch.ReadRecords(EvidenceLimits.BatchBytes))
                Add(record, batch.IsTransactional);
        }
        NextOffset = batch.LastOffset + 1;
    }

    private void Forget()
    {
        (_hasClassicMembers, _isClassicConsole) = (null, false);
        _consumerMembers.Clear();
        _wasSetFromOutside.Clear();
        _consumed.Clear();
        _hasGap = true;
    }

    private void Add(Record record, bool isTransactional)
    {
        var key = new MessageReader(record.Key.GetValueOrDefault());
        short type = key.ReadInt16();
        if (type is not (LegacyOffsetCommit or OffsetCommit or ClassicGroup or ConsumerGroupMember)) return;
        if (key.ReadString(compact: false) != group) return;

        switch (type)
        {
            case ClassicGroup:
                (_hasClassicMembers, _isClassicConsole) = record.Value is { } value ? ReadClassicGroup(value) : (false, false);
                break;
            case ConsumerGroupMember:
                string member = key.ReadString(compact: false);
                if (record.Value is null) _consumerMembers.Remove(member);
                else if (_consumerMembers.Count < EvidenceLimits.Entries) _consumerMembers[member] = IsConsoleMember(record.Value.Value);
                break;
            default:
                AddCommit((key.ReadString(compact: false), key.ReadInt32()), record, isTransactional);
                break;
        }
    }

    private void AddCommit((string Topic, int Partition) partition, Record record, bool isTransactional)
    {
        if (record.Value is not { } value)
        {
            _wasSetFromOutside.Remove(partition);
            if (_consumed.Remove(partition, out var deleted) && _deleted.Count < EvidenceLimits.Entries)
                _deleted.Add(KeyValuePair.Create(partition, deleted));
            return;
        }

        var reader = new MessageReader(value);
        short version = reader.ReadInt16();
        long offset = reader.ReadInt64();

        // A consumer that assigns its partitions itself is no member, but the reset tool commits neither a leader epoch nor metadata.
        bool hasLeaderEpoch = version >= FirstVersionWithLeaderEpoch && reader.ReadInt32() >= 0;
        bool hasMetadata = reader.ReadString(compact: version >= FirstFlexibleVersion).Length > 0;
        bool isByConsumer = hasLeaderEpoch || hasMetadata || isTransactional || _consumerMembers.Count > 0 || _hasClassicMembers == true;
        if (_wasSetFromOutside.Count == EvidenceLimits.Entries) Forget();

        // The console consumer commits the leader epoch of the last record that it read. It has none after a seek: to the end, where
        // a new group starts, or back to the first record that --max-messages left unprinted. Other clients may never commit one.
        bool isByConsole = _consumerMembers.Count > 0 ? !_consumerMembers.ContainsValue(false) : _isClassicConsole;
        bool followsSeek = isByConsole && version >= FirstVersionWithLeaderEpoch && !hasLeaderEpoch;
        bool mayBeStart = followsSeek && offset > 0 && !_consumed.ContainsKey(partition);

        if (!_consumed.TryGetValue(partition, out var consumed))
            _consumed[partition] = consumed = _hasGap ? ConsumedOffsets.Unknown() : new ConsumedOffsets();
        if (mayBeStart) consumed.MarkPossibleStart(offset, record.Timestamp);
        else if (isByConsumer) consumed.Consume(offset);
        else consumed.Reset(offset);

        if (offset == 0) _wasSetFromOutside[partition] = false;
        else if (isByConsumer) _wasSetFromOutside.TryAdd(partition, _hasClassicMembers is null ? null : false);
        else if (_hasClassicMembers == false) _wasSetFromOutside[partition] = true;
        else _wasSetFromOutside[partition] = null;
    }

    /// <summary>Whether the group has members, and whether its only member is a console consumer.</summary>
    private static (bool HasMembers, bool IsConsole) ReadClassicGroup(ReadOnlyMemory<byte> value)
    {
        var reader = new MessageReader(value);
        short version = reader.ReadInt16();
        bool compact = version >= FirstFlexibleVersion;
        reader.ReadString(compact); // the protocol type
        reader.ReadInt32(); // the generation
        reader.ReadNullableString(compact); // the assignor

        // An empty group has no leader, and a member's id begins with its client id.
        if (reader.ReadNullableString(compact) is not { Length: > 0 } leader) return (false, false);
        if (version < FirstVersionWithStateTime || !leader.StartsWith(ConsoleClientId, StringComparison.Ordinal)) return (true, false);
        reader.ReadInt64(); // the time of the last change
        return (true, reader.ReadCount(compact, elementSize: 1) == 1);
    }

    private static bool IsConsoleMember(ReadOnlyMemory<byte> value)
    {
        var reader = new MessageReader(value);
        reader.ReadInt16(); // the version
        reader.ReadNullableString(compact: true); // the instance id
        reader.ReadNullableString(compact: true); // the rack
        return reader.ReadString(compact: true) == ConsoleClientId;
    }
}
