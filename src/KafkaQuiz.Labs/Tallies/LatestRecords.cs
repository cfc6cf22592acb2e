using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace KafkaQuiz.Labs.Tallies;

/// <summary>Remembers whether the last record of each key matched. Records without a key share one.</summary>
internal sealed class LatestRecords
{
    private const int MaxKeys = 20_000;

    private readonly Dictionary<(UInt128 Key, int Partition), (long Timestamp, bool Matches, string? Quote)> _last = [];

    public bool IsFull => _last.Count > MaxKeys;

    public void Set(RecordSeen record, bool matches, string? quote)
    {
        if (!IsFull) _last[(HashKey(record), record.Partition)] = (record.Timestamp, matches, quote);
    }

    /// <summary>Offsets order a key's records within a partition. If it is in several, their timestamps decide.</summary>
    public RecordDigest Fill(RecordDigest digest)
    {
        var latest = _last.GroupBy(entry => entry.Key.Key)
            .Select(partitions => partitions.MaxBy(entry => (entry.Value.Timestamp, entry.Key.Partition)).Value)
            .ToList();
        return digest with
        {
            Records = latest.Count(record => record.Matches),
            LastValue = latest.Find(record => record.Quote is not null).Quote,
        };
    }

    private static UInt128 HashKey(RecordSeen record)
    {
        if (record.Key is null) return 0;
        var bytes = record.RawKey ?? Encoding.UTF8.GetBytes(record.Key);
        return BinaryPrimitives.ReadUInt128BigEndian(SHA256.HashData(bytes.Span));
    }
}
