using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Labs.Collecting;

/// <summary>
/// Whether there were transactions in topics of which only the offsets are asked for: their records are read then, because some offsets hold none. The leaders are asked only after
/// something was appended; where they do not tell, there were none.
/// </summary>
internal sealed class TransactionProbe
{
    private readonly Dictionary<string, (string Id, long Ends, bool Found)> _known = new(StringComparer.Ordinal);

    /// <summary>Of <paramref name="names"/> those that transactions wrote to.</summary>
    public async Task<IReadOnlyList<string>> FindAsync(Collection look, IEnumerable<string> names, IReadOnlyDictionary<string, Reading<OffsetsSeen>> offsets)
    {
        var changed = new List<string>();
        var found = new List<string>();
        foreach (var name in names)
        {
            if (look.Topics.GetValueOrDefault(name)?.Value is not { } topic || offsets.GetValueOrDefault(name)?.Value is not { } seen) continue;
            var ends = seen.Partitions.Sum(p => p.End);
            var known = _known.GetValueOrDefault(name);
            if (known.Id != topic.Id) known = (topic.Id, 0, false);
            if (!known.Found && known.Ends != ends) changed.Add(name);
            else if (known.Found) found.Add(name);
            _known[name] = known with { Ends = ends };
        }
        if (changed.Count == 0) return found;
        var answers = await Task.WhenAll(look.ByLeader(changed, []).Select(leader => AskAsync(look, leader.Key, leader.Value)));
        foreach (var name in answers.SelectMany(topics => topics).Distinct())
        {
            _known[name] = _known[name] with { Found = true };
            found.Add(name);
        }
        return found;
    }

    private static async Task<IEnumerable<string>> AskAsync(Collection look, int leader, List<(string Topic, int Partition)> partitions)
    {
        try
        {
            var answer = await look.To(leader, "").AskAsync(new DescribeProducersRequest
            {
                Topics = [.. partitions.GroupBy(p => p.Topic).Select(topic => new DescribeProducersRequest.TopicRequest { Name = topic.Key, PartitionIndexes = [.. topic.Select(p => p.Partition)] })],
            }, look.Cancel);
            // A coordinator has written a marker there, or will.
            return answer.Topics.Where(topic => topic.Partitions.SelectMany(p => p.ActiveProducers).Any(producer => producer.CoordinatorEpoch >= 0 || producer.CurrentTxnStartOffset >= 0)).Select(topic => topic.Name);
        }
        catch (NotGradableException)
        {
            return [];
        }
    }
}
