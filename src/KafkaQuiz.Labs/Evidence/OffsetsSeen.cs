namespace KafkaQuiz.Labs.Evidence;

/// <summary>Offsets of a topic's partitions, by ascending partition.</summary>
public sealed record OffsetsSeen(IReadOnlyList<PartitionOffsets> Partitions)
{
    /// <summary>True while it is not known yet which offsets hold no record: the next look goes on.</summary>
    public bool? IsPartlyRead { get; init; }

    /// <summary>Offsets by time; null where no check asks for any.</summary>
    public IReadOnlyList<TimeOffset>? ByTime { get; init; }
}

/// <summary>Offsets of a partition.</summary>
/// <param name="Partition">Its number.</param>
/// <param name="Earliest">Offset of the first record that is kept.</param>
/// <param name="End">Offset after the last record; what an open transaction wrote, and what comes after it, is not there yet.</param>
public sealed record PartitionOffsets(int Partition, long Earliest, long End)
{
    /// <summary>Offsets before the end that hold no record for a reader of committed data: markers of transactions, and what was aborted. Null where there are none.</summary>
    public long? Hidden { get; init; }

    /// <summary>Records that were written, as a reader of committed data counts them.</summary>
    [System.Text.Json.Serialization.JsonIgnore]
    public long Records => End - (Hidden ?? 0);
}

/// <summary>The offset of a time in a partition.</summary>
/// <param name="Time">Milliseconds since 1970 UTC.</param>
/// <param name="Offset">Of the first record not older than it; null where all are older.</param>
public sealed record TimeOffset(long Time, int Partition, long? Offset);
