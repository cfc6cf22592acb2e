namespace KafkaQuiz.Labs.Evidence;

/// <summary>The offsets that a group committed; a partition without a commit is not in it.</summary>
public sealed record CommitsSeen(IReadOnlyList<CommitSeen> Offsets);

/// <summary>One committed offset: the next one that the group would read.</summary>
/// <param name="Offset">The next offset to read.</param>
/// <param name="LeaderEpoch">Of the last record that was read; null where the client did not say.</param>
/// <param name="Metadata">What the client wrote beside it; null where nothing.</param>
public sealed record CommitSeen(string Topic, int Partition, long Offset, int? LeaderEpoch = null, string? Metadata = null)
{
    /// <summary>Offsets from there to the end that hold no record for a reader of committed data; null where there are none.</summary>
    public long? Hidden { get; init; }

    /// <summary>
    /// Whether a client outside the group has set this offset since it was last 0, according to <c>__consumer_offsets</c>. Null if that
    /// was not asked, or the topic does not show it.
    /// </summary>
    public bool? WasSetFromOutside { get; init; }

    /// <summary>
    /// The offsets that commits of consumers have passed over, according to <c>__consumer_offsets</c>, in ascending order. The group may
    /// have read these records, and has committed no others as read. Null if that was not asked, or the topic does not show it.
    /// </summary>
    public IReadOnlyList<NumberRange>? Consumed { get; init; }
}
