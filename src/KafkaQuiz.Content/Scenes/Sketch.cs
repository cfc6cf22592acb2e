namespace KafkaQuiz.Content.Scenes;

/// <summary>The simple picture of a level: of its goal, or of its cluster as it is.</summary>
/// <param name="Rows">The partitions of the topic or, with <see cref="SketchDetail.Brokers"/>, the replicas of its only one.</param>
/// <param name="Consumers">Those who read it.</param>
/// <param name="Outgoing">The record that is about to be sent; null for none.</param>
public sealed record Sketch(IReadOnlyList<SketchRow> Rows, IReadOnlyList<SketchConsumer> Consumers, SketchRecord? Outgoing = null)
{
    /// <summary>The records that fit side by side on a phone.</summary>
    public const int MaxRecords = 5;
}

/// <summary>What a sketch names. Each value includes those before it.</summary>
public enum SketchDetail
{
    /// <summary>Records, and consumers without a group.</summary>
    Records,

    /// <summary>Consumer groups.</summary>
    Groups,

    /// <summary>The keys of records. Partitions are still called rows.</summary>
    Keys,

    /// <summary>Partitions by that name.</summary>
    Partitions,

    /// <summary>Brokers, each with its copy.</summary>
    Brokers,
}

/// <summary>A log with its newest records.</summary>
/// <param name="Number">The partition's index, or the broker's id.</param>
/// <param name="Role">That of the broker.</param>
/// <param name="Records">Oldest first.</param>
public sealed record SketchRow(int Number, SketchRole Role, IReadOnlyList<SketchRecord> Records);

/// <summary>What a broker does for the partition.</summary>
public enum SketchRole
{
    /// <summary>Not shown, or still to be predicted.</summary>
    None,

    /// <summary>It takes the writes.</summary>
    Leader,

    /// <summary>It copies them.</summary>
    Copy,

    /// <summary>It does not run.</summary>
    Stopped,
}

/// <summary>A record. In a goal, the value <c>?</c> stands for what is to be predicted.</summary>
/// <param name="Key">Null for none.</param>
/// <param name="Value">Its text.</param>
public sealed record SketchRecord(long Offset, string? Key, string Value);

/// <summary>A consumer, or a group whose consumers have ended.</summary>
/// <param name="Group">Null for a consumer that was given none.</param>
/// <param name="Positions">For each partition that it reads, the offset after the last record that it was sent.</param>
/// <param name="Received">The newest records that it was sent, if the topic has only one partition.</param>
public sealed record SketchConsumer(string? Group, IReadOnlyDictionary<int, long> Positions, IReadOnlyList<SketchRecord> Received)
{
    /// <summary>The member's id; null if it has ended.</summary>
    public string? Member { get; init; }
}
