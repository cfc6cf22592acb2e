namespace KafkaQuiz.Labs.Programs.Exercises;

/// <summary>The results of one key must be in one partition, and those with a common source in the order of that source.</summary>
internal static class KeyOrder
{
    /// <param name="results">As they were stored, without repeats. Only results of equal sources have an order among them.</param>
    /// <returns>The first two that break the rule, or none.</returns>
    public static IReadOnlyList<PlacedResult> FindDisorder(IEnumerable<(PlacedResult Placed, string Source)> results)
    {
        var firstOfKey = new Dictionary<(string? Topic, string Key), PlacedResult>();
        var latest = new Dictionary<(string? Topic, int? Partition, string? Key, string Source), PlacedResult>();
        foreach (var (placed, source) in results)
        {
            var result = placed.Result;
            if (result.Key is { } key && !firstOfKey.TryAdd((result.Topic, key), placed))
            {
                var first = firstOfKey[(result.Topic, key)];
                if (first.Result.Partition != result.Partition) return [first, placed];
            }

            var sequence = (result.Topic, result.Partition, result.Key, source);
            if (latest.TryGetValue(sequence, out var before) && before.Order > placed.Order) return [before, placed];
            latest[sequence] = placed;
        }

        return [];
    }
}
