namespace KafkaQuiz.Labs.Scoring;

/// <summary>How much of the data that a cap with <c>loss</c> guards is gone: from 0 for one record to 1 for all of a topic's.</summary>
/// <param name="conditions">Of the snapshot.</param>
internal sealed class LossSeverity(ConditionCache conditions)
{
    /// <summary>Also for a loss that has no size, or whose size cannot be seen.</summary>
    public const decimal Total = 1;

    /// <param name="loss">The cap's condition, which holds.</param>
    public decimal Measure(Check loss) => loss switch
    {
        AnyOf any => any.Parts.Where(conditions.Holds).Max(Measure),
        AllOf all => all.Parts.Min(Measure),
        EarliestOffset { Offset.AtLeast: { } firstLost } check => MeasureLog(check.Topic, check.Partition, check.Since, firstLost - 1),
        RecordsDeleted check => MeasureLog(check.Topic, check.Partition, check.Since, dispensable: 0),
        _ => Total,
    };

    private decimal MeasureLog(string topic, int? partition, Since? since, long dispensable)
    {
        var scene = conditions.Scene;
        var start = since?.Task is { } task ? scene.Marks.GetValueOrDefault(task) : scene.Baseline;
        if (ReadLog(scene.Now, topic, partition) is not { } now || ReadLog(start, topic, partition) is not { } then) return Total;

        // What was written later does not count, or more records would make a loss smaller.
        long firstGuarded = (since is null ? 0 : then.Earliest) + dispensable;
        long end = then.End > firstGuarded ? then.End : now.End;
        return DamageSeverity.Measure(now.Earliest - firstGuarded, few: 1, all: end - firstGuarded);
    }

    private static (long Earliest, long End)? ReadLog(ClusterEvidence? evidence, string topic, int? partition)
    {
        if (evidence?.Offsets.GetValueOrDefault(topic)?.Value is not { } offsets) return null;
        var logs = offsets.Partitions.Where(log => partition is null || log.Partition == partition).ToList();
        return (logs.Sum(log => log.Earliest), logs.Sum(log => log.End));
    }
}
