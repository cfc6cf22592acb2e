using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Authoring.Recording.Evidence;

/// <summary>The four readings that evidence has of one topic. Its sample is the newest records, with a count for each partition.</summary>
internal sealed class TopicView(string name, TopicSeen seen, OffsetsSeen offsets, ConfigsSeen configs, RecordsSeen sample)
{
    public string Name => name;

    public TopicSeen Seen => seen;

    public OffsetsSeen Offsets => offsets;

    public ConfigsSeen Configs => configs;

    public RecordsSeen Sample => sample;

    public string Id => seen.Id;

    /// <summary>Its own settings.</summary>
    public IReadOnlyDictionary<string, string> Config =>
        field ??= configs.Entries.ToDictionary(entry => entry.Key, entry => entry.Value.Value!);

    public IReadOnlyList<PartitionView> Partitions => field ??=
        [.. seen.Partitions.Select((log, index) => new PartitionView(log, offsets.Partitions[index], sample.Digests[index].Records))];

    /// <summary>Those whose parts are all text. A null value is a tombstone.</summary>
    public IReadOnlyList<RecordSeen> Records => sample.Records;

    public long Count => Partitions.Sum(partition => partition.Count);

    public long Start => Partitions.Sum(partition => partition.Start);

    public long End => Partitions.Sum(partition => partition.End);

    /// <summary>The offsets that have no readable record, as after compaction.</summary>
    public long Compacted => End - Start - Count;

    public bool IsCompacted => Config.GetValueOrDefault("cleanup.policy", "").Contains("compact", StringComparison.Ordinal);

    /// <summary>Whether <see cref="Records"/> has all records.</summary>
    public bool IsComplete => sample.Complete;

    /// <summary>Null if the partitions differ in it.</summary>
    public int? ReplicationFactor => Partitions.Select(log => log.Replicas.Count).Distinct().ToList() is [var only] ? only : null;

    public static TopicView Of(
        string name, string id, IReadOnlyDictionary<string, string> config,
        IReadOnlyList<PartitionView> logs, IReadOnlyList<RecordSeen> records)
    {
        var counts = logs.Select(log => new RecordDigest(new CountQuestion(name, log.Index, null, null, null).Id, true, log.Count));
        return new(
            name,
            new(id, [.. logs.Select(log => log.Seen)]),
            new([.. logs.Select(log => log.Offsets)]),
            new(config.ToDictionary(entry => entry.Key, entry => new ConfigSeen(entry.Value, (int)ConfigSource.Topic))),
            new(records, records.Count == logs.Sum(log => log.Count), new Dictionary<int, long>()) { Digests = [.. counts] });
    }

    public TopicView WithId(string id) => new(name, seen with { Id = id }, offsets, configs, sample);

    public PartitionView? Partition(int index) => Partitions.ElementAtOrDefault(index);

    public int ReplicasOn(int broker) => Partitions.Count(partition => partition.Replicas.Contains(broker));
}

/// <summary>The readings of one partition. Its count is that of the readable records between its start and end offsets.</summary>
internal sealed record PartitionView(PartitionSeen Seen, PartitionOffsets Offsets, long Count)
{
    public int Index => Seen.Partition;

    /// <summary>-1 if it has none.</summary>
    public int Leader => Seen.Leader ?? -1;

    public IReadOnlyList<int> Replicas => Seen.Replicas;

    public IReadOnlyList<int> InSync => Seen.InSync;

    public long Start => Offsets.Earliest;

    public long End => Offsets.End;

    /// <summary>Whether its leader, ISR or replicas have changed since it was created.</summary>
    public bool HasChanged => Seen.PartitionEpoch > 0;
}
