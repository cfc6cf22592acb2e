namespace KafkaQuiz.Labs.Collecting;

/// <summary>What a practice cluster wrote down; of any other cluster it is seen that it writes nothing down.</summary>
internal static class JournalReader
{
    public static async Task<Reading<JournalSeen>?> ReadAsync(Collection look)
    {
        if (!look.Needs.Journal) return null;
        var source = new Source("Journal", look.Links.Target.BootstrapServers, look.Now);
        if (look.Links.Target.Journal is not { } journal) return new Reading<JournalSeen>(source, null, new NotGradable(NotGradableCause.NoJournal));
        var (position, events) = await journal(look.Needs.Wants).WaitAsync(look.Cancel);
        var from = look.Memory.ListJournalPositions().ToHashSet();
        if (look.Baseline?.Journal?.Value?.Position is { } start) from.Add(start);
        return new Reading<JournalSeen>(source, JournalSeen.Of(position, events, from));
    }
}
