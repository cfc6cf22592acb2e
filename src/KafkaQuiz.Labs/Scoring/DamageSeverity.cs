using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>How bad a damage is, from 0 to 1.</summary>
internal static class DamageSeverity
{
    private const long Handful = 10;

    /// <summary>A few minutes of a service's traffic.</summary>
    private const long Backlog = 400;

    /// <summary>In an incident: 0 for a handful of events, and 1 for a whole backlog or topic.</summary>
    public static decimal Measure(IReadOnlyList<DamageSeen> damage) => damage.Any(item => item.Kind == IncidentDamage.TopicDeleted)
        ? 1
        : Measure(damage.Sum(item => (long)item.Events), Handful, Backlog);

    /// <summary>The scale is logarithmic: 20 records for 10 is as much worse as 200 for 100.</summary>
    /// <param name="records">How many are affected.</param>
    /// <param name="few">Up to this many give 0.</param>
    /// <param name="all">From this many on, it is 1.</param>
    public static decimal Measure(long records, long few, long all)
    {
        if (records >= all) return 1;
        return records <= few ? 0 : Math.Round(SignificantDigits.ToDecimal(Math.Log((double)records / few, (double)all / few)), 2);
    }
}
