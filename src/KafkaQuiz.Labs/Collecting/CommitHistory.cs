using KafkaQuiz.Labs.Evidence;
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

    private readonly HashSet<string> _consumerMembers = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Topic, int Partition), bool?> _wasSetFromOutside = [];
    private readonly Dictionary<(string Topic, int Partition), ConsumedOffsets> _consumed = [];
    private bool _hasGap;

    /// <summary>Null after a gap in the log, until the group's next record says.</summary>
    private bool? _hasClassicMembers = false;

    /// <summary>The offset that follows the last batch.</summary>
    public long NextOffset { get; private set; }

    /// <inheritdoc cref="CommitSeen.WasSetFromOutside"/>
    public bool? WasSetFromOutside(string topic, int partition) => _wasSetFromOutside.GetValueOrDefault((topic, partition));

    /// <inheritdoc cref="CommitSeen.Consumed"/>
    public IReadOnlyList<NumberRange>? Consumed(string topic, int partition) => _consumed.GetValueOrDefault((topic, partition))?.Ranges;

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
        _hasClassicMembers = null;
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
                _hasClassicMembers = record.Value is { } value && HasLeader(value);
                break;
            case ConsumerGroupMember:
                string member = key.ReadString(compact: false);
                if (record.Value is null) _consumerMembers.Remove(member);
                else if (_consumerMembers.Count < EvidenceLimits.Entries) _consumerMembers.Add(member);
                break;
            default:
                AddCommit((key.ReadString(compact: false), key.ReadInt32()), record.Value, isTransactional);
                break;
        }
    }

    private void AddCommit((string Topic, int Partition) partition, ReadOnlyMemory<byte>? value, bool isTransactional)
    {
        if (value is null)
        {
            _wasSetFromOutside.Remove(partition);
            _consumed.Remove(partition);
            return;
        }

        var reader = new MessageReader(value.Value);
        short version = reader.ReadInt16();
        long offset = reader.ReadInt64();

        // A consumer that assigns its partitions itself is no member, but the reset tool commits neither a leader epoch nor metadata.
        bool hasLeaderEpoch = version >= FirstVersionWithLeaderEpoch && reader.ReadInt32() >= 0;
        bool hasMetadata = reader.ReadString(compact: version >= FirstFlexibleVersion).Length > 0;
        bool isByConsumer = hasLeaderEpoch || hasMetadata || isTransactional || _consumerMembers.Count > 0 || _hasClassicMembers == true;
        if (_wasSetFromOutside.Count == EvidenceLimits.Entries) Forget();

        if (!_consumed.TryGetValue(partition, out var consumed))
            _consumed[partition] = consumed = _hasGap ? ConsumedOffsets.Unknown() : new ConsumedOffsets();
        if (isByConsumer) consumed.Consume(offset);
        else consumed.Reset(offset);

        if (offset == 0) _wasSetFromOutside[partition] = false;
        else if (isByConsumer) _wasSetFromOutside.TryAdd(partition, _hasClassicMembers is null ? null : false);
        else if (_hasClassicMembers == false) _wasSetFromOutside[partition] = true;
        else _wasSetFromOutside[partition] = null;
    }

    /// <summary>An empty group has no leader.</summary>
    private static bool HasLeader(ReadOnlyMemory<byte> value)
    {
        var reader = new MessageReader(value);
        bool compact = reader.ReadInt16() >= FirstFlexibleVersion;
        reader.ReadString(compact); // the protocol type
        reader.ReadInt32(); // the generation
        reader.ReadNullableString(compact); // the assignor
        return !string.IsNullOrEmpty(reader.ReadNullableString(compact));
    }
}
