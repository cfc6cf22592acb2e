namespace KafkaQuiz.Labs.Programs;

/// <summary>
/// What a history has led to so far: which orders have a result that a <c>read_committed</c> consumer sees, and which offsets are
/// committed. The rules replay a history through it, and the lab uses it to decide when a round is over.
/// </summary>
public sealed class RunLedger
{
    private readonly List<InputRecord> _inputs = [];
    private readonly List<RunEvent> _results = [];
    private readonly HashSet<int> _processed = [];
    private readonly HashSet<int> _deadLettered = [];
    private readonly Dictionary<int, RunEvent> _commits = [];
    private readonly Dictionary<long, List<RunEvent>> _openTransactions = [];

    public IReadOnlyList<InputRecord> Inputs => _inputs;

    /// <summary>The writes that are visible in the output, in the order in which they became visible.</summary>
    public IReadOnlyList<RunEvent> Results => _results;

    /// <summary>Changes when an order is handled for the first time or a committed offset changes.</summary>
    public long Progress => _processed.Count + _deadLettered.Count + _commits.Values.Sum(commit => commit.Offset!.Value);

    /// <summary>The records that still need a result or a dead letter.</summary>
    public IEnumerable<InputRecord> Unhandled => _inputs.Where(record => !IsHandled(record));

    /// <summary>The records that a restarted consumer would receive again.</summary>
    public IEnumerable<InputRecord> Uncommitted => _inputs.Where(record => record.Kind != InputKind.Aborted && !IsCommitted(record));

    public static RunLedger Replay(IEnumerable<RunEvent> events)
    {
        var ledger = new RunLedger();
        foreach (var entry in events)
            ledger.Apply(entry);
        return ledger;
    }

    public RunEvent? LastCommit(int partition) => _commits.GetValueOrDefault(partition);

    public bool HasOpenTransaction(long producerId) => _openTransactions.ContainsKey(producerId);

    /// <summary>Takes the next event.</summary>
    /// <returns>The writes and commits that take effect with it: itself, all of a committed transaction, or none.</returns>
    public IReadOnlyList<RunEvent> Apply(RunEvent entry)
    {
        switch (entry.Kind)
        {
            case RunEventKind.Sent:
                _inputs.AddRange(entry.Records!);
                return [];
            case RunEventKind.Written or RunEventKind.DeadLettered or RunEventKind.Committed:
                if (entry.Transaction is not { } producerId)
                    return TakeEffect([entry]);
                _openTransactions.TryAdd(producerId, []);
                _openTransactions[producerId].Add(entry);
                return [];
            case RunEventKind.TransactionCommitted:
                return _openTransactions.Remove(entry.Transaction!.Value, out var parts) ? TakeEffect(parts) : [];
            case RunEventKind.TransactionAborted:
                _openTransactions.Remove(entry.Transaction!.Value);
                return [];
            case RunEventKind.LeaderKilled:
                Truncate(entry.Partition!.Value, entry.Offset!.Value);
                return [];
            case RunEventKind.Excused:
                _inputs.RemoveAll(record => entry.Concerns(record.Order));
                return [];
            default:
                return [];
        }
    }

    internal bool IsCommitted(InputRecord record) => LastCommit(record.Partition)?.Offset > record.Offset;

    /// <summary>Whether every partition's commit is the offset of its last record, and not the one after it.</summary>
    internal bool AreCommitsOneShort() => _inputs.Count > 0 && _inputs
        .GroupBy(record => record.Partition, (_, records) => records.Last())
        .All(record => LastCommit(record.Partition)?.Offset == record.Offset);

    internal bool IsHandled(InputRecord record) => record.Kind switch
    {
        InputKind.Aborted or InputKind.NoResult => true,
        InputKind.Malformed => _deadLettered.Contains(record.Order),
        _ => _processed.Contains(record.Order),
    };

    private List<RunEvent> TakeEffect(List<RunEvent> entries)
    {
        foreach (var entry in entries)
        {
            switch (entry.Kind)
            {
                case RunEventKind.Committed:
                    _commits[entry.Partition!.Value] = entry;
                    break;
                case RunEventKind.DeadLettered:
                    _deadLettered.UnionWith(entry.Orders!);
                    break;
                default:
                    _results.Add(entry);
                    _processed.UnionWith(entry.Orders!);
                    break;
            }
        }
        return entries;
    }

    private void Truncate(int partition, long offset)
    {
        foreach (var writes in _openTransactions.Values.Append(_results))
            writes.RemoveAll(write => write.Kind == RunEventKind.Written && write.Partition == partition && write.Offset >= offset);
        _processed.Clear();
        _processed.UnionWith(_results.SelectMany(write => write.Orders!));
    }
}
