using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Protocol;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>Decides each <see cref="ConsumedOffsets.PossibleStart"/>: did the partition end at that offset when it was committed?</summary>
internal static class ConsumerStart
{
    private const long Latest = -1;

    /// <summary>What cannot be decided now is tried again in the next snapshot.</summary>
    public static async Task ResolveAsync(Collection look, CommitHistory history)
    {
        foreach (var ((topic, partition), consumed) in history.All)
        {
            if (consumed.PossibleStart is not { } start || !look.Topics.TryGetValue(topic, out var reading)) continue;
            if (reading is { Fault: null, Value: null })
            {
                // The topic was deleted, so only its end at the lab's start is known.
                var atStart = look.Baseline?.Offsets.GetValueOrDefault(topic)?.Value?.Partitions ?? [];
                consumed.ResolveStart(atStart.Any(offsets => offsets.Partition == partition && offsets.End == start.Offset));
            }
            else if (reading.Value?.Partitions.FirstOrDefault(seen => seen.Partition == partition)?.Leader is { } leader)
            {
                // Either it still ends there, or the record at that offset is the first one that is newer than the commit.
                long?[] ends = await Task.WhenAll(
                    FindOffsetAsync(look, leader, topic, partition, Latest),
                    FindOffsetAsync(look, leader, topic, partition, start.Timestamp));
                if (ends.All(end => end is not null)) consumed.ResolveStart(ends.Any(end => end == start.Offset));
            }
        }
    }

    private static async Task<long?> FindOffsetAsync(Collection look, int leader, string topic, int partition, long timestamp)
    {
        var request = new ListOffsetsRequest
        {
            ReplicaId = -1,
            TimeoutMs = (int)look.Links.Timeouts.Request.TotalMilliseconds,
            Topics = [new() { Name = topic, Partitions = [new() { PartitionIndex = partition, Timestamp = timestamp }] }],
        };
        try
        {
            var response = await look.To(leader, topic).AskAsync(request, look.Cancel);
            return response is { Topics: [{ Partitions: [{ ErrorCode: ErrorCode.None } found] }] } ? found.Offset : null;
        }
        catch (NotGradableException)
        {
            return null;
        }
    }
}
