using KafkaQuiz.Basics;

namespace KafkaQuiz.Labs.Evidence;

/// <summary>What a practice cluster wrote down of the learner's work. Other clusters write nothing down.</summary>
/// <param name="Position">Number of the last thing that was noted when it was read: a later look tells by it what is new.</param>
/// <param name="Events">What checks look at, the oldest first.</param>
public sealed record JournalSeen(long Position, IReadOnlyList<JournalEvent> Events)
{
    /// <summary>
    /// The same in as few events as can be. Reads and writes that follow each other are one, but never across a position that something counts from, or a change of metadata.
    /// </summary>
    /// <param name="position">Of the last thing that was noted.</param>
    /// <param name="events">The oldest first.</param>
    /// <param name="from">Positions that something counts from.</param>
    public static JournalSeen Of(long position, IEnumerable<JournalEvent> events, IReadOnlyCollection<long> from)
    {
        var kept = new List<JournalEvent>();
        var open = new Dictionary<JournalEvent, int>();
        foreach (var next in events)
        {
            if (next.Kind is not (JournalKind.Read or JournalKind.Written or JournalKind.Refused or JournalKind.Committed))
            {
                open.Clear();
                kept.Add(next);
                continue;
            }
            var kin = next.ToKey();
            if (open.TryGetValue(kin, out var at) && kept[at] is var last && !from.Any(cut => cut >= last.Last && cut < next.Number) && last.Merge(next) is { } joined)
            {
                kept[at] = joined;
                continue;
            }
            open[kin] = kept.Count;
            kept.Add(next);
        }
        return new JournalSeen(position, kept);
    }
}
