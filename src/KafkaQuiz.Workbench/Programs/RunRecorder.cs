using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Practice;
using KafkaQuiz.Practice.Loop;

namespace KafkaQuiz.Workbench.Programs;

/// <summary>The history of one run while it is recorded, its clock, and the waiting for what it will show. Only on the loop.</summary>
internal sealed class RunRecorder(ClusterState cluster, ProgramScript script)
{
    /// <summary>A run of a correct program has a few hundred of each. The history is stored with every evaluation.</summary>
    private const int MaxEvents = 3_000;
    private const int MaxOrderMentions = 20_000;

    private readonly List<RunEvent> _events = [];
    private readonly HashSet<int> _fetched = [];
    private readonly Signal _changed = new();
    private int _orderMentions;
    private int _holds;
    private DateTimeOffset _startedAt;
    private TimeSpan _timeOffset;

    /// <summary>Raised when the program first joins the group, writes or commits.</summary>
    public event Action? Started;

    public event Action<RunEvent>? Added;

    /// <summary>Called before the run ends. It may add events, and returns the ending to record.</summary>
    public Func<RunEnding, RunEnding> ReviseEnding { get; set; } = ending => ending;

    /// <summary>Whether a run that is about to end in this way gets no verdict. Called before <see cref="ReviseEnding"/>.</summary>
    public Func<RunEnding, bool> IsVoidedByOutage { get; set; } = _ => false;

    /// <summary>Whether a run that is about to end in this way does so because its page or starter is gone.</summary>
    public Func<RunEnding, bool> IsInterrupted { get; set; } = _ => false;

    public ClusterState Cluster => cluster;

    public ProgramScript Script => script;

    public TimeSpan TimeLimit => RunContract.TimeLimit(isExercise: script.Exercise is not null);

    public bool IsRecordingModel => script.Exercise is { IsRecorded: false };

    /// <inheritdoc cref="ProgramRun.Note"/>
    public LocalizedText? Note { get; set; }

    /// <inheritdoc cref="ProgramRun.Language"/>
    public string? Language { get; set; }

    public bool HasFetchedAll => Ledger.Inputs.All(record => record.Kind == InputKind.Aborted || WasFetched(record.Order));

    /// <summary>The round to which records that are sent now belong, from 1.</summary>
    public int Round { get; set; } = 1;

    public OpenWork Open => field ??= new OpenWork(this);

    public RunLedger Ledger { get; } = new();

    public TransactionalCommits Commits { get; } = new();

    /// <summary>Whether the run is void because the program's client library hung.</summary>
    public bool HasClientHung { get; private set; }

    public IReadOnlyList<RunEvent> Events => _events;

    public RunState State { get; private set; } = RunState.Waiting;

    public RunEnding? Ending { get; private set; }

    public bool IsOver => State is not (RunState.Waiting or RunState.Running);

    /// <summary>The time since the program's first request.</summary>
    public TimeSpan Elapsed => State == RunState.Waiting ? TimeSpan.Zero : cluster.Now - _startedAt;

    /// <summary>True while the lab, not the program, is the reason that nothing happens.</summary>
    public bool IsHolding => _holds > 0;

    private bool IsInExtraRound => Round <= script.Rounds.Count && ProgramScript.IsExtra(script.Rounds[Round - 1]);

    public bool IsInput(string? name, Guid id) => cluster.Topics.NameOf(name, id) == script.Input.Name;

    public bool HasEvent(RunEventKind kind, int order) => _events.Exists(entry => entry.Kind == kind && entry.Orders!.Contains(order));

    public bool WasFetched(int order) => _fetched.Contains(order);

    public void NoteFetched(int order) => _fetched.Add(order);

    /// <summary>Follows the group that the program has chosen, in place of the lab's.</summary>
    public void UseGroup(string id) => script = script with { Group = id };

    /// <summary>Starts the clock, if this is the program's first request.</summary>
    public void ProgramArrived()
    {
        if (State != RunState.Waiting) return;
        State = RunState.Running;
        _startedAt = cluster.Now;
        _timeOffset = cluster.Time.Offset;
        RunJournal.NoteStart(cluster, script.Input.Name);
        Started?.Invoke();
        Notify();
    }

    public void Add(RunEvent entry)
    {
        if (IsOver) return;
        _orderMentions += entry.Orders?.Count ?? 0;
        if (_events.Count == MaxEvents || _orderMentions > MaxOrderMentions)
        {
            Finish(RunEnding.TooMuch);
            return;
        }

        var timed = entry with { At = (int)Math.Min(Elapsed.TotalMilliseconds, int.MaxValue) };
        _events.Add(timed);
        Ledger.Apply(timed);
        if (timed.Kind == RunEventKind.Fetched) _fetched.UnionWith(timed.Orders!);
        Added?.Invoke(timed);
        Notify();
    }

    /// <summary>
    /// Ends the run, unless it is over. A jump of the clock would fire timeouts that no program can meet, so it voids the run.
    /// </summary>
    public void Finish(RunEnding ending)
    {
        if (State == RunState.Running && IsVoidedByOutage(ending)) End(RunState.Outage);
        if (State == RunState.Running && IsInterrupted(ending)) End(RunState.Interrupted);
        if (!IsOver) ending = ReviseEnding(ending);
        if (IsOver) return;
        bool hasJumped = cluster.Time.Offset != _timeOffset;
        Ending = hasJumped ? null : ending;
        var state = IsRecordingModel ? RunState.Recorded : RunState.Finished;
        End(hasJumped ? RunState.Disturbed : state);
    }

    /// <summary>Ends the run without a verdict, unless it is over.</summary>
    public void Void(RunState reason)
    {
        if (!IsOver) End(reason);
    }

    /// <summary>Call it when the program has been silent for too long. That is not held against it if its client library hangs.</summary>
    public void VoidIfClientHangs()
    {
        // An extra round need not be finished, and a run that has stalled before has failed anyway.
        if (IsOver || !Commits.IsHalfSent || Open.Stall is not null || IsInExtraRound) return;
        HasClientHung = true;
        End(RunState.Interrupted);
    }

    public void Disturb() => Void(RunState.Disturbed);

    /// <summary>Makes everybody who waits check their condition again.</summary>
    public void Notify() => _changed.Pulse();

    /// <returns>Whether the condition came true before the time was up or the run was over.</returns>
    public async Task<bool> WaitUntilAsync(Func<bool> condition, TimeSpan limit)
    {
        using var waiter = new Waiter(cluster.Timers, cluster.Loop, [_changed], limit, CancellationToken.None);
        while (!IsOver && !condition() && !waiter.IsOver)
            await waiter.NextAsync();
        return !IsOver && condition();
    }

    /// <summary>Waits for a time, or until the run is over.</summary>
    public Task DelayAsync(TimeSpan span) => WaitUntilAsync(() => false, span);

    /// <summary>Keeps the program waiting, which does not count as its silence.</summary>
    public Task HoldAsync(TimeSpan limit, Func<bool> until) => HoldAsync(() => WaitUntilAsync(until, limit));

    /// <inheritdoc cref="HoldAsync(TimeSpan, Func{bool})"/>
    public async Task HoldAsync(Func<Task> failure)
    {
        _holds++;
        Notify();
        try
        {
            await failure();
        }
        finally
        {
            _holds--;
            Notify();
        }
    }

    private void End(RunState state)
    {
        State = state;
        RunJournal.NoteEnd(cluster, script.Input.Name);
        Notify();
    }
}
