using KafkaQuiz.Practice.Logs;
using KafkaQuiz.Practice.Snapshots;

namespace KafkaQuiz.Practice;

/// <summary>
/// Reads the newest records of partitions, again and again. The cost does not grow with a log's length: batches are found from the end,
/// unpacked off the cluster's loop, and not unpacked again by the next call. Safe for concurrent use.
/// </summary>
public sealed class RecordPreviewReader
{
    /// <summary>The most records that a call returns for one partition.</summary>
    public const int MaxCount = 24;

    /// <summary>A batch that unpacks to more is shown by its offsets alone.</summary>
    private const int MaxUnpackedBytes = 4 * 1024 * 1024;

    /// <summary>The batches of the last call. The key is not the batch itself, which would keep deleted records in memory.</summary>
    private volatile Dictionary<(long BaseOffset, uint Crc, int Size), RecordPreview[]> _unpacked = [];

    /// <summary>The newest records of each partition, oldest first; none for a partition that has no leader or does not exist.</summary>
    /// <param name="cluster">The cluster to read.</param>
    /// <param name="partitions">Each with the offset before which to stop, so that the result matches an earlier snapshot.</param>
    /// <param name="count">Records for each partition, 1 to <see cref="MaxCount"/>.</param>
    public async Task<IReadOnlyDictionary<(string Topic, int Partition), IReadOnlyList<RecordPreview>>> ReadAsync(
        PracticeCluster cluster, IReadOnlyList<(string Topic, int Partition, long EndOffset)> partitions, int count)
    {
        var logs = await ReadLogsAsync(
            cluster, [.. partitions.Select(log => new Log(log.Topic, log.Partition, null, log.EndOffset))], count);
        Dictionary<(string Topic, int Partition), IReadOnlyList<RecordPreview>> result = [];
        foreach (var (log, records) in logs)
            result[(log.Topic, log.Partition)] = records;
        return result;
    }

    /// <summary>The newest records that each replica holds, oldest first, also on a stopped broker or in a log that has diverged.</summary>
    /// <param name="cluster">The cluster to read.</param>
    /// <param name="replicas">Each with the offset before which to stop, so that the result matches an earlier snapshot.</param>
    /// <param name="count">Records for each replica, 1 to <see cref="MaxCount"/>.</param>
    public async Task<IReadOnlyDictionary<(string Topic, int Partition, int Broker), IReadOnlyList<RecordPreview>>> ReadReplicasAsync(
        PracticeCluster cluster, IReadOnlyList<(string Topic, int Partition, int Broker, long EndOffset)> replicas, int count)
    {
        var logs = await ReadLogsAsync(
            cluster, [.. replicas.Select(log => new Log(log.Topic, log.Partition, log.Broker, log.EndOffset))], count);
        return logs.ToDictionary(log => (log.Key.Topic, log.Key.Partition, log.Key.Broker!.Value), log => log.Value);
    }

    /// <summary>A null broker stands for the leader.</summary>
    private readonly record struct Log(string Topic, int Partition, int? Broker, long EndOffset);

    private async Task<Dictionary<Log, IReadOnlyList<RecordPreview>>> ReadLogsAsync(PracticeCluster cluster, List<Log> logs, int count)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(count, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(count, MaxCount);
        var tails = await cluster.State.Loop.ReadAsync(() =>
            logs.ConvertAll(log => LogTail.Find(cluster.State, log.Topic, log.Partition, log.EndOffset, count, log.Broker)));

        var earlier = _unpacked;
        Dictionary<(long BaseOffset, uint Crc, int Size), RecordPreview[]> unpacked = [];
        Dictionary<Log, IReadOnlyList<RecordPreview>> result = [];
        foreach (var (wanted, tail) in logs.Zip(tails))
        {
            List<RecordPreview> records = [];
            foreach (var (batch, transaction) in tail.Batches)
            {
                var key = (batch.BaseOffset, batch.Header.Crc, batch.Size);
                unpacked[key] = unpacked.GetValueOrDefault(key) ?? earlier.GetValueOrDefault(key) ?? Unpack(batch);
                var kept = unpacked[key].Where(record => record.Offset >= tail.StartOffset && record.Offset < wanted.EndOffset);
                records.AddRange(kept.Select(record => record with { Transaction = transaction }));
            }
            result[wanted] = [.. records.TakeLast(count)];
        }
        _unpacked = unpacked;
        return result;
    }

    private static RecordPreview[] Unpack(Batch batch)
    {
        try
        {
            return [.. batch.Header.ReadRecords(MaxUnpackedBytes).TakeLast(MaxCount).Select(record => Preview(batch, record))];
        }
        catch (MalformedMessageException)
        {
            int count = Math.Min(batch.Count, MaxCount);
            return [.. Enumerable.Range(0, count).Select(i => new RecordPreview(batch.NextOffset - count + i, StoredRecordKind.Unread))];
        }
    }

    private static RecordPreview Preview(Batch batch, Record record)
    {
        var preview = new RecordPreview(record.Offset, LogTail.KindOf(batch, record));
        if (batch.IsControl)
            return preview;
        if (record.Key is not { } key)
            return record.Value is { } value ? preview with { Value = CopyStart(value), ValueLength = value.Length } : preview;
        int hash = 0;
        foreach (byte part in key.Span)
            hash = unchecked((31 * hash) + part);
        return preview with { Key = CopyStart(key), KeyLength = key.Length, KeyHash = hash & int.MaxValue };
    }

    // A copy, because a slice would keep the whole unpacked batch in memory.
    private static byte[] CopyStart(ReadOnlyMemory<byte> bytes) => bytes[..Math.Min(bytes.Length, RecordPreview.MaxKeyBytes)].ToArray();
}
