using KafkaQuiz.Practice.Apis;
using KafkaQuiz.Practice.Loop;
using KafkaQuiz.Practice.Security;
using KafkaQuiz.Practice.Sleep;
using KafkaQuiz.Practice.Topics;
using KafkaQuiz.Protocol.Messages;

namespace KafkaQuiz.Practice.Journals;

/// <summary>
/// What the clusters of a machine saw: who asked what, and when. Reads and writes that follow each other are one entry, but never across a change of metadata or a moment at which
/// somebody looked, so that what came before such a moment can be told from what came after it. Only on the loop.
/// </summary>
internal sealed class Journal(VirtualTime time)
{
    /// <summary>Most entries that are kept; beyond that the older half is told in fewer.</summary>
    public const int Most = 4_096;

    /// <summary>Most characters that are kept of a name that a client chose.</summary>
    private const int LongestName = 100;

    /// <summary>The same for names that checks compare: no topic has a longer one.</summary>
    private const int LongestComparedName = 255;

    /// <summary>Entries whose names have so many characters in all are part of what an empty cluster costs.</summary>
    private const int UsualNamesLength = 200;

    /// <summary>Follows a request's handler through its awaits, and does not reach the timers that it sets.</summary>
    private static readonly AsyncLocal<Requester?> CurrentRequester = new();

    private readonly Dictionary<JournalEvent, int> _open = [];
    private readonly GroupReaders _readers = new();
    private List<JournalEvent> _entries = [];
    private long _number;

    /// <summary>Called with each entry before it is merged with others.</summary>
    public Action<JournalEvent>? Observer { get; set; }

    /// <summary>Told the bytes by which a new entry has raised <see cref="Size"/>.</summary>
    public Action<long>? Grew { get; set; }

    /// <summary>The bytes of unusually long names.</summary>
    public long Size => _entries.Sum(SizeOf);

    /// <summary>Attributes to a request whatever is noted until the calling async method returns.</summary>
    public static void AttributeTo(RequestContext context) => CurrentRequester.Value =
        new(context.Session.Principal == Session.Anonymous ? null : context.Session.Principal, context.Header.ClientId);

    public static string Cut(string name) => name.Length <= LongestComparedName ? name : name[..LongestComparedName];

    /// <summary>A member id begins with the client id, so its end is what tells members apart.</summary>
    public static string CutMemberId(string id) => id[Math.Max(0, id.Length - LongestName)..];

    /// <summary>Notes something that reads and writes before and after it are told apart by.</summary>
    public void Note(JournalKind kind, Func<JournalEvent, JournalEvent> about)
    {
        var entry = WithNamesCut(about(New(kind))).Normalize();
        Observer?.Invoke(entry);
        Add(entry);
        _open.Clear();
    }

    /// <summary>The groups that a client asks for records for, by topic and partition; null for a grader, who is none of the learner's clients.</summary>
    public Dictionary<(string Topic, int Partition), IReadOnlyList<ReadingMember>>? ReadersOf(RequestContext context, FetchRequest request)
    {
        if (context.Header.ClientId == GraderRequests.ClientId)
            return null;
        var readers = new Dictionary<(string Topic, int Partition), IReadOnlyList<ReadingMember>>();
        foreach (var wanted in request.Topics)
        {
            if (context.Cluster.Topics.NameOf(wanted.Topic, wanted.TopicId) is not { } topic)
                continue;
            foreach (var part in wanted.Partitions)
                readers[(topic, part.Partition)] = _readers.Of(context, topic, part.Partition);
        }
        return readers;
    }

    /// <summary>Records were sent to a client.</summary>
    /// <param name="groups">That it reads for; see <see cref="ReadersOf"/>.</param>
    /// <param name="from">The first offset.</param>
    /// <param name="to">The offset after the last.</param>
    /// <param name="readCommitted">The isolation level.</param>
    public void Read(RequestContext context, IReadOnlyList<ReadingMember> groups, string topic, int partition, long from, long to,
        bool readCommitted)
    {
        foreach (var (group, member) in groups)
        {
            Continue(New(JournalKind.Read) with
            {
                Client = Short(context.Header.ClientId),
                Group = group,
                Id = member,
                ReadCommitted = readCommitted,
                Topic = topic,
                Partition = partition,
                From = from,
                To = to,
            });
        }
    }

    public void Written(string? client, string topic, int partition, long from, long to, int acks, string? transactionalId, bool isRecompressed = false) => Continue(New(JournalKind.Written) with
    {
        Client = Short(client),
        Topic = topic,
        Partition = partition,
        From = from,
        To = to,
        Acks = acks,
        Id = Short(transactionalId),
        What = isRecompressed ? "recompressed" : "",
    });

    public void Refused(RequestContext context, string topic, int partition, int acks, string error) =>
        Continue(New(JournalKind.Refused) with { Client = Short(context.Header.ClientId), Topic = topic, Partition = partition, Acks = acks, What = error, To = 1 });

    /// <summary>Somebody wanted to create a topic, and there was no active controller to do it.</summary>
    public void Stalled(RequestContext context, string topic)
    {
        // Of names that no topic can have nothing is kept: they may be of any length.
        if (TopicName.Fault(topic) is null)
            Continue(New(JournalKind.Refused) with { Client = Short(context.Header.ClientId), Topic = topic, What = "NoController", To = 1 });
    }

    public void AclChanged(string principal, string what) =>
        Note(JournalKind.Acl, entry => entry with { Id = Short(principal), What = what });

    public void LoggedIn(string user, string mechanism) =>
        Continue(New(JournalKind.Login) with { Id = Short(user), What = mechanism, To = 1 });

    public void Committed(RequestContext context, string group, string topic, int partition, long offset, string by, long lead = 0) =>
        Continue(New(JournalKind.Committed) with
        {
            Client = Short(context.Header.ClientId),
            Group = group,
            Topic = topic,
            Partition = partition,
            Lead = lead,
            To = offset,
            What = by,
        });

    /// <summary>The entries that somebody asks for, and the number of the last thing that was noted; what comes later is told apart from them.</summary>
    public (long Position, IReadOnlyList<JournalEvent> Events) Look(Func<JournalEvent, bool> isWanted)
    {
        _open.Clear();
        return (_number, [.. _entries.Where(isWanted)]);
    }

    public void Exchange(SleepArchive a)
    {
        _number = a.Long(_number);
        _entries = a.List(_entries, entry => SleepOfJournal.Exchange(a, entry ?? New(JournalKind.Read)));
    }

    private static string Short(string? name) => name is null ? "" : name.Length <= LongestName ? name : name[..LongestName];

    private static JournalEvent WithNamesCut(JournalEvent entry) => SizeOf(entry) == 0
        ? entry
        : entry with { Group = Cut(entry.Group ?? ""), Topic = Cut(entry.Topic ?? ""), Id = Cut(entry.Id ?? "") };

    private static long SizeOf(JournalEvent entry) =>
        2L * Math.Max(0, Length(entry.Principal) + Length(entry.Client) + Length(entry.Group) + Length(entry.Topic) + Length(entry.Id)
            - UsualNamesLength);

    private static int Length(string? name) => name?.Length ?? 0;

    private JournalEvent New(JournalKind kind) => new(_number + 1, _number + 1, time.GetUtcNow(), kind)
    {
        Principal = Short(CurrentRequester.Value?.Principal),
        Client = Short(CurrentRequester.Value?.Client),
    };

    private void Add(JournalEvent entry)
    {
        _number++;
        _entries.Add(entry);
        if (SizeOf(entry) is > 0 and var size)
            Grew?.Invoke(size);
        if (_entries.Count <= Most)
            return;
        _entries = Shortened();
        _open.Clear();
    }

    /// <summary>Adds to the last entry of its kin, or begins one.</summary>
    private void Continue(JournalEvent entry)
    {
        entry = WithNamesCut(entry).Normalize();
        Observer?.Invoke(entry);
        var kin = entry.ToKey();
        if (_open.TryGetValue(kin, out var at) && _entries[at].Merge(entry) is { } joined)
        {
            _number++;
            _entries[at] = joined;
            return;
        }
        Add(entry);
        _open[kin] = _entries.Count - 1;
    }

    /// <summary>The older half in as few entries as can be; where that is not enough, the oldest are forgotten.</summary>
    private List<JournalEvent> Shortened()
    {
        var kept = new List<JournalEvent>();
        var latest = new Dictionary<JournalEvent, int>();
        foreach (var entry in _entries.Take(Most / 2))
        {
            var kin = entry.ToKey();
            if (latest.TryGetValue(kin, out var at) && kept[at].Merge(entry) is { } joined)
                kept[at] = joined;
            else
            {
                latest[kin] = kept.Count;
                kept.Add(entry);
            }
        }
        return [.. kept.Skip(Math.Max(0, kept.Count - (Most / 4))), .. _entries.Skip(Most / 2)];
    }

    private sealed record Requester(string? Principal, string? Client);
}
