using KafkaQuiz.Practice.Logs;
using KafkaQuiz.Practice.Topics;

namespace KafkaQuiz.Practice.Snapshots;

/// <summary>The last batches of a replica's log before some offset, oldest first. Any thread may read them.</summary>
internal sealed record LogTail(long StartOffset, IReadOnlyList<(Batch Batch, RecordTransaction Transaction)> Batches)
{
    /// <summary>On the loop: enough batches for <paramref name="count"/> records, as far as the log has them.</summary>
    /// <remarks>Without a <paramref name="broker"/>, it reads the leader's log.</remarks>
    public static LogTail Find(ClusterState cluster, string topic, int index, long endOffset, int count, int? broker = null)
    {
        if (cluster.Topics.Find(topic, index) is not { } partition
            || partition.Replicas.GetValueOrDefault(broker ?? partition.Leader) is not { Log: var log })
            return new(0, []);
        List<(Batch Batch, RecordTransaction Transaction)> batches = [];
        foreach (var batch in Backwards(log, endOffset))
        {
            if (count <= 0 || batch.LastOffset < log.StartOffset)
                break;
            // Compaction leaves empty batches behind, for their producer's sequence numbers.
            if (batch.Count > 0)
                batches.Add((batch, TransactionOf(partition, batch)));
            count -= batch.Count;
        }
        batches.Reverse();
        return new(log.StartOffset, batches);
    }

    public static StoredRecordKind KindOf(Batch batch, Record record)
    {
        if (batch.IsControl)
            return TransactionMarker.Read(batch.Header) == true ? StoredRecordKind.CommitMarker : StoredRecordKind.AbortMarker;
        return record.Value is null ? StoredRecordKind.Tombstone : StoredRecordKind.Data;
    }

    /// <summary>Unpacks the record at an offset; null if these batches do not hold it.</summary>
    public StoredRecord? Read(long offset)
    {
        if (offset < StartOffset)
            return null;
        foreach (var (batch, transaction) in Batches)
        {
            if (batch.Header.ReadRecords().Find(candidate => candidate.Offset == offset) is { } record)
                return new(record, KindOf(batch, record), transaction, batch.Header.Compression, batch.ProducerId);
        }
        return null;
    }

    private static IEnumerable<Batch> Backwards(ReplicaLog log, long endOffset)
    {
        for (int s = log.Segments.Count - 1; s >= 0; s--)
        {
            var segment = log.Segments[s];
            for (int b = Math.Min(segment.IndexOf(endOffset), segment.Batches.Count - 1); b >= 0; b--)
            {
                if (segment.Batches[b].BaseOffset < endOffset)
                    yield return segment.Batches[b];
            }
        }
    }

    private static RecordTransaction TransactionOf(Partition partition, Batch batch)
    {
        if (!batch.IsTransactional || batch.IsControl)
            return RecordTransaction.None;
        if (partition.Producers.Find(batch.ProducerId)?.TransactionStart <= batch.BaseOffset)
            return RecordTransaction.Open;
        var aborted = partition.Producers.Aborted(batch.BaseOffset, batch.NextOffset);
        return aborted.Any(transaction => transaction.ProducerId == batch.ProducerId) ? RecordTransaction.Aborted : RecordTransaction.Committed;
    }
}
