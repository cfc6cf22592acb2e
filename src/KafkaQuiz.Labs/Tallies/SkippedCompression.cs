using KafkaQuiz.Protocol;

namespace KafkaQuiz.Labs.Tallies;

/// <summary>librdkafka and kafka-python send a batch uncompressed if it would not shrink, whatever codec is configured.</summary>
internal static class SkippedCompression
{
    /// <summary>What a batch must lose in our codecs before we trust that it shrinks in a client's too.</summary>
    private const int MinSavedBytes = 24;

    /// <summary>Whether a producer with compression turned on may have sent these records as an uncompressed batch.</summary>
    public static bool IsPossible(List<Record> records)
    {
        int Measure(CompressionType codec) => new RecordBatchBuilder { Compression = codec }.Build(records).Length;
        if (records.Count == 0) return true;

        // LZ4 comes first because it is cheap, and settles most small batches.
        int limit = Measure(CompressionType.None) - MinSavedBytes;
        return Measure(CompressionType.Lz4) >= limit || Measure(CompressionType.Gzip) >= limit;
    }
}
