using KafkaQuiz.Basics;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>The part of a look that is kept because later checks count from it: a few numbers, no records and no configs.</summary>
internal static class Mark
{
    /// <summary>The mark of a task that this look found done.</summary>
    public static ClusterEvidence Of(ClusterEvidence look, EvidenceNeeds needs, LabTask task)
    {
        var mark = new ClusterEvidence
        {
            Form = look.Form,
            TakenAt = look.TakenAt,
            Cluster = look.Cluster,
            Topics = Only(look.Topics, needs.Topics),
            Offsets = Only(look.Offsets, needs.Offsets),
            Groups = Members(look, needs),
            LogDirs = needs.LogDirs ? look.LogDirs : new Dictionary<string, Reading<LogDirsSeen>>(),
            Quorum = needs.Quorum ? look.Quorum : null,
            Journal = !needs.Journal ? null : look.Journal is { Value: { } journal } ? look.Journal with { Value = journal with { Events = [] } } : look.Journal,
        };
        return look.Journal?.Value is { } seen && EvidenceNeeds.IsOfState(task) ? At(mark, seen) : mark;
    }

    /// <summary>
    /// A practice cluster tells when its brokers or topics last changed, which is what made the task done: what was written between that and the look counts as
    /// written after it.
    /// </summary>
    private static ClusterEvidence At(ClusterEvidence mark, JournalSeen journal)
    {
        if (journal.Events.LastOrDefault(entry => entry.Kind is JournalKind.Node or JournalKind.Elected or JournalKind.Topic) is not { } change) return mark;
        var after = journal.Events.Where(entry => entry.Kind == JournalKind.Written && entry.Number > change.Number && entry.From is not null)
            .GroupBy(entry => (entry.Topic, entry.Partition)).ToDictionary(entries => entries.Key, entries => entries.Min(entry => entry.From!.Value));
        return mark with
        {
            Offsets = mark.Offsets.ToDictionary(topic => topic.Key, topic => topic.Value.Value is null ? topic.Value : topic.Value with
            {
                Value = topic.Value.Value with
                {
                    Partitions = [.. topic.Value.Value.Partitions.Select(p => after.TryGetValue((topic.Key, p.Partition), out var end) && end < p.End ? p with { End = end } : p)],
                },
            }),
            Journal = mark.Journal is { Value: { } marked } ? mark.Journal with { Value = marked with { Position = change.Last } } : mark.Journal,
        };
    }

    /// <summary>Whether a mark tells all that is counted from it. A look in which leaders just moved may lack offsets: a later one is then the mark.</summary>
    public static bool IsWhole(ClusterEvidence mark, EvidenceNeeds needs) =>
        needs.Topics.All(name => mark.Topics.GetValueOrDefault(name) is { Fault: null })
        && needs.Offsets.All(name => mark.Offsets.GetValueOrDefault(name) is { Fault: null, Value: null or { IsPartlyRead: not true } })
        && needs.Groups.All(name => mark.Groups.GetValueOrDefault(name) is { Fault: null })
        && (!needs.LogDirs || mark.LogDirs.Values.All(broker => broker.Fault is null))
        && (!needs.Quorum || mark.Quorum is { Fault: null })
        && (!needs.Journal || mark.Journal is { Fault: null } or { Fault.Cause: NotGradableCause.NoJournal });

    /// <summary>The mark with the members of this look, where those of its groups are others by now; else the same object.</summary>
    public static ClusterEvidence WithMembers(ClusterEvidence mark, ClusterEvidence look, EvidenceNeeds needs) =>
        needs.Groups.All(name => look.Groups.GetValueOrDefault(name) is { Fault: null }) && needs.Groups.Any(name => !Ids(mark, name).SetEquals(Ids(look, name)))
            ? mark with { Groups = Members(look, needs) }
            : mark;

    /// <summary>Who was in the groups. One partition of each member is enough to tell which were idle.</summary>
    private static Dictionary<string, Reading<GroupSeen>> Members(ClusterEvidence look, EvidenceNeeds needs) => Only(look.Groups, needs.Groups).ToDictionary(
        group => group.Key,
        group => group.Value.Value is { } seen ? group.Value with { Value = new GroupSeen(seen.State, [.. seen.Members.Select(member => new MemberSeen(member.Id, member.ClientId, [.. member.Owns.Take(1)]))]) } : group.Value,
        StringComparer.Ordinal);

    private static HashSet<string> Ids(ClusterEvidence look, string group) => [.. (look.Groups.GetValueOrDefault(group)?.Value?.Members ?? []).Select(member => member.Id)];

    private static Dictionary<string, Reading<T>> Only<T>(IReadOnlyDictionary<string, Reading<T>> readings, IReadOnlyCollection<string> names)
        where T : class => readings.Where(reading => names.Contains(reading.Key)).ToDictionary(StringComparer.Ordinal);
}
