using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>The offsets of one partition that a group's consumers have passed over with their commits. A reset passes over none.</summary>
internal sealed class ConsumedOffsets
{
    /// <summary>Only resets separate ranges. A group with more ranges than this is not judged by them.</summary>
    private const int MaxRanges = 32;

    private List<NumberRange>? _ranges = [];
    private long _position;

    /// <summary>In ascending order and without overlaps; null if they are not known.</summary>
    public IReadOnlyList<NumberRange>? Ranges => _ranges;

    /// <summary>For a partition whose earlier commits may be missing from the log.</summary>
    public static ConsumedOffsets Unknown() => new() { _ranges = null };

    public void Reset(long offset) => _position = offset;

    public void Consume(long offset)
    {
        // A consumer that commits a lower offset has read again from somewhere before it.
        long first = offset < _position ? 0 : _position;
        _position = offset;
        if (_ranges is null || first >= offset) return;

        // Evidence keeps the previous list, so it is replaced and not changed.
        var merged = new List<NumberRange>();
        foreach (var range in _ranges.Append(new NumberRange(first, offset - 1)).OrderBy(range => range.First))
        {
            if (merged.Count > 0 && range.First <= merged[^1].Last + 1)
                merged[^1] = merged[^1] with { Last = Math.Max(merged[^1].Last, range.Last) };
            else
                merged.Add(range);
        }
        _ranges = merged.Count <= MaxRanges ? merged : null;
    }
}
