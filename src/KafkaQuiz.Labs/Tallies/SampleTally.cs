using KafkaQuiz.Labs.Components;

namespace KafkaQuiz.Labs.Tallies;

/// <summary>Keeps the first records, so that a verdict can show some, and so that few records can be counted again under other rules.</summary>
internal sealed class SampleTally(bool isAllowed = true) : RecordTally(new CountQuestion("", null, null, null, null))
{
    private const int MaxHeaders = 8;

    private readonly List<RecordSeen> _kept = [];

    /// <summary>True while nothing was left out or cut.</summary>
    public bool IsWhole { get; private set; } = true;

    /// <summary>True while the headers of every kept record were small enough to keep.</summary>
    public bool HasHeaders { get; private set; } = true;

    /// <summary>By partition and offset.</summary>
    public new IReadOnlyList<RecordSeen> Records => [.. _kept.OrderBy(record => record.Partition).ThenBy(record => record.Offset)];

    public override void Add(RecordSeen record)
    {
        if (!isAllowed || ConnectRecords.IsSensitive(record))
        {
            IsWhole = false;
            return;
        }

        IsWhole &= _kept.Count < EvidenceLimits.SampleRecords && !IsLong(record.Key) && !IsLong(record.Value);
        if (_kept.Count >= EvidenceLimits.SampleRecords) return;

        if (record.Headers is { } headers)
        {
            HasHeaders &= headers.Count <= MaxHeaders && !headers.Any(header => IsLong(header.Key + header.Value));
            HasHeaders &= !headers.Keys.Any(ConnectRecords.IsErrorHeader);
        }

        _kept.Add(record with
        {
            Key = Cut(record.Key),
            Value = Cut(record.Value),
            Headers = HasHeaders ? record.Headers : null,
            RawKey = null,
            RawValue = null,
            Timestamp = 0,
        });
    }

    private static bool IsLong(string? text) => text?.Length > EvidenceLimits.SampleText;

    private static string? Cut(string? text) => IsLong(text) ? text![..EvidenceLimits.SampleText] : text;
}
