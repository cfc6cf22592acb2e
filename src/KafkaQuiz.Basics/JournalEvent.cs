namespace KafkaQuiz.Basics;

/// <summary>
/// One thing that a practice cluster saw, or several of the same kind that followed each other. The cluster records it, checks grade it,
/// and evidence and recordings store it as JSON. Numbers order all events of a machine, and continue after a sleep.
/// </summary>
/// <param name="Number">Of the first.</param>
/// <param name="At">When the last was, by the cluster's own clock.</param>
/// <param name="Kind">What it tells.</param>
public sealed record JournalEvent(long Number, long Last, DateTimeOffset At, JournalKind Kind)
{
    /// <summary>Who had logged in, as <c>User:name</c>; null for anonymous clients, the cluster itself and older events.</summary>
    public string? Principal { get; init; }

    /// <summary>The <c>client.id</c> of the request that caused it; null for none.</summary>
    public string? Client { get; init; }

    /// <summary>The consumer group whose offset was committed, or as whose member the client read; null for none.</summary>
    public string? Group { get; init; }

    /// <summary>The topic; null for none.</summary>
    public string? Topic { get; init; }

    /// <summary>The partition; null for none or all.</summary>
    public int? Partition { get; init; }

    /// <summary>First offset. In a commit of older evidence, its <see cref="Lead"/>.</summary>
    public long? From { get; init; }

    /// <summary>The offset after the last; of a commit the offset itself.</summary>
    public long? To { get; init; }

    /// <summary>For commits: the largest number of records by which they were ahead of all other topics' records.</summary>
    public long? Lead { get; init; }

    /// <summary>0, 1, or -1 for all; null where nothing was written.</summary>
    public int? Acks { get; init; }

    /// <summary>For reads: whether the isolation level was <c>read_committed</c>. Null in older events.</summary>
    public bool? ReadCommitted { get; init; }

    /// <summary>Node id; null for none.</summary>
    public int? Broker { get; init; }

    /// <summary>Transactional id, user, or the id of the group member that read; null for none.</summary>
    public string? Id { get; init; }

    /// <summary>How, why or with what error; null where there is nothing to say.</summary>
    public string? What { get; init; }

    /// <summary>Whether it is of that topic, and of that partition where one is named.</summary>
    public bool IsOf(string? topic, int? partition) => Topic == topic && (partition is null || Partition == partition);

    /// <summary>What events that may be merged have in common: all but their numbers.</summary>
    public JournalEvent ToKey() => this with { Number = 0, Last = 0, At = default, From = null, To = null, Lead = null };

    /// <summary>This and a later event with the same key as one, or null where they do not follow each other.</summary>
    public JournalEvent? Merge(JournalEvent next)
    {
        JournalSpan earlier = new(From, To, Lead), later = new(next.From, next.To, next.Lead);
        var merged = Kind switch
        {
            JournalKind.Committed => earlier.WithCommit(later),
            JournalKind.Refused or JournalKind.Login => earlier.WithRefusals(later),
            JournalKind.Read => earlier.WithReads(later),
            JournalKind.Written => earlier.WithRecords(later),
            _ => null,
        };
        return merged is { } span ? this with { Last = next.Last, At = next.At, From = span.From, To = span.To, Lead = span.Lead } : null;
    }

    /// <summary>With null for what does not apply. Saved clusters and older recordings have an empty text, -1 or 0 there.</summary>
    public JournalEvent Normalize()
    {
        bool hasRange = Kind is JournalKind.Read or JournalKind.Written or JournalKind.Refused or JournalKind.Deleted;
        return this with
        {
            Principal = NullIfEmpty(Principal),
            Client = NullIfEmpty(Client),
            Group = NullIfEmpty(Group),
            Topic = NullIfEmpty(Topic),
            Partition = Partition < 0 ? null : Partition,
            From = hasRange ? From ?? 0 : null,
            To = hasRange || Kind is JournalKind.Committed or JournalKind.Login ? To ?? 0 : null,
            Lead = Kind == JournalKind.Committed ? Lead ?? 0 : null,
            Acks = Kind is JournalKind.Written or JournalKind.Refused ? Acks ?? 0 : null,
            Broker = Broker < 0 ? null : Broker,
            Id = NullIfEmpty(Id),
            What = NullIfEmpty(What),
        };
    }

    private static string? NullIfEmpty(string? text) => text is "" ? null : text;
}
