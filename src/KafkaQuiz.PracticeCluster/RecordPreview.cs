namespace KafkaQuiz.Practice;

/// <summary>As much of a record as a picture of its partition needs.</summary>
/// <param name="Kind">Data, a tombstone or a transaction marker.</param>
public sealed record RecordPreview(long Offset, StoredRecordKind Kind)
{
    /// <summary>A longer key is cut after this many bytes.</summary>
    public const int MaxKeyBytes = 64;

    /// <summary>The start of the key; null for a null key.</summary>
    public ReadOnlyMemory<byte>? Key { get; init; }

    /// <summary>The length of the whole key, in bytes.</summary>
    public int KeyLength { get; init; }

    /// <summary>A hash of the whole key, never negative. Keys that count up (user-1, user-2) get consecutive hashes.</summary>
    public int KeyHash { get; init; }

    /// <summary>The start of the value of a record without a key, cut like a key; null for other records.</summary>
    public ReadOnlyMemory<byte>? Value { get; init; }

    /// <summary>The length of that whole value, in bytes.</summary>
    public int ValueLength { get; init; }

    /// <summary>How its transaction stands.</summary>
    public RecordTransaction Transaction { get; init; }
}
