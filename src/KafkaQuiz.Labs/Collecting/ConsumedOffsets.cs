namespace KafkaQuiz.Labs.Collecting;

/// <summary>The offsets of one partition that a group's consumers have passed over with their commits. A reset passes over none.</summary>
internal sealed class ConsumedOffsets
{
    /// <summary>Only resets separate ranges. A group with more ranges than this is not judged by them.</summary>
    private const int MaxRanges = 32;

    private List<NumberRange>? _ranges = [];
    private long _position;

    /// <summary>In ascending order and without overlaps; null if they are not known.</summary>
    public IReadOnlyList<NumberRange>? Ranges =>
        _ranges is not null && PossibleStart is { } start ? Merge(_ranges, new NumberRange(0, start.Offset - 1)) : _ranges;

    /// <summary>
    /// A first commit that may only be the end of the partition, where the consumer started. What precedes it counts as consumed, unless
    /// <see cref="ResolveStart"/> says otherwise. Null if there is nothing to resolve.
    /// </summary>
    public (long Offset, long Timestamp)? PossibleStart { get; private set; }

    /// <summary>The offset that was last committed.</summary>
    public long Position => _position;

    /// <summary>For a partition whose earlier commits may be missing from the log.</summary>
    public static ConsumedOffsets Unknown() => new() { _ranges = null };

    public void Reset(long offset) => _position = offset;

    public void Consume(long offset)
    {
        // A consumer that commits a lower offset has read again from somewhere before it.
        long first = offset < _position ? 0 : _position;
        _position = offset;
        if (_ranges is not null && first < offset) _ranges = Merge(_ranges, new NumberRange(first, offset - 1));
    }

    public void MarkPossibleStart(long offset, long timestamp) => (PossibleStart, _position) = ((offset, timestamp), offset);

    /// <param name="wasEnd">Whether the partition ended at that offset when it was committed.</param>
    public void ResolveStart(bool wasEnd)
    {
        if (!wasEnd) _ranges = Ranges?.ToList();
        PossibleStart = null;
    }

    /// <summary>Evidence keeps the previous list, so this makes a new one.</summary>
    private static List<NumberRange>? Merge(List<NumberRange> ranges, NumberRange added)
    {
        var merged = new List<NumberRange>();
        foreach (var range in ranges.Append(added).OrderBy(range => range.First))
        {
            if (merged.Count > 0 && range.First <= merged[^1].Last + 1)
                merged[^1] = merged[^1] with { Last = Math.Max(merged[^1].Last, range.Last) };
            else
                merged.Add(range);
        }
        return merged.Count <= MaxRanges ? merged : null;
    }
}
