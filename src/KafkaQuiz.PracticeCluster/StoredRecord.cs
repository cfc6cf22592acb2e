namespace KafkaQuiz.Practice;

/// <summary>A record in a leader's log, with what its batch says about it.</summary>
/// <param name="Record">Its offset, timestamp, key, value and headers.</param>
/// <param name="Kind">Data, a tombstone or a transaction marker.</param>
/// <param name="Transaction">How its transaction stands.</param>
/// <param name="Compression">The codec of its batch.</param>
/// <param name="ProducerId">-1 unless the producer is idempotent.</param>
public sealed record StoredRecord(
    Record Record, StoredRecordKind Kind, RecordTransaction Transaction, CompressionType Compression, long ProducerId);

/// <summary>What an offset of a log holds.</summary>
public enum StoredRecordKind
{
    /// <summary>A producer's record with a value.</summary>
    Data,

    /// <summary>A producer's record whose value is null.</summary>
    Tombstone,

    /// <summary>The control record that commits a transaction.</summary>
    CommitMarker,

    /// <summary>The control record that aborts a transaction.</summary>
    AbortMarker,

    /// <summary>Only the offset is known.</summary>
    Unread,
}

/// <summary>How the transaction of a record stands.</summary>
public enum RecordTransaction
{
    /// <summary>The record belongs to no transaction, or is a marker.</summary>
    None,

    /// <summary>Neither committed nor aborted yet.</summary>
    Open,

    /// <summary>Committed.</summary>
    Committed,

    /// <summary>Aborted: <c>read_committed</c> consumers skip the record.</summary>
    Aborted,
}
