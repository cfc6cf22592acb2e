using System.Threading.Channels;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>
/// Grades one session without being asked. A practice cluster is graded by its node for as long as it runs, whenever it was active or the
/// session changed; pages only show the verdict. Any other cluster is polled while a page is open, by the node that holds the duty.
/// </summary>
internal sealed class LabWatch : IDisposable
{
    /// <summary>How long a page counts as open after its last request. Hidden pages send one every minute.</summary>
    public static readonly TimeSpan Outlasts = TimeSpan.FromSeconds(150);

    /// <summary>A slow or failing grader delays a request or a suspension by no more than this, in real time.</summary>
    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(5);

    private readonly Guid _session;
    private readonly string _node;
    private readonly WatchServices _services;
    private readonly PracticeBenches _benches;
    private readonly LowPriorityQueue _queue;
    private readonly TimeProvider _time;
    private readonly ILogger _log;
    private readonly CancellationTokenSource _end = new();
    private readonly CommandGate _gate;
    private readonly WatchTurns _turns;

    /// <summary>Guards <see cref="_pages"/>, and the decision to end.</summary>
    private readonly Lock _lock = new();

    private readonly WatchPages _pages;

    /// <summary>Completes when the practice cluster has been active since the last snapshot began; null if it does not run here.</summary>
    private Task? _clusterActivity;

    /// <summary>Set while the last verdict is known to stand, so that nothing is polled.</summary>
    private StableVerdict? _stable;

    /// <summary>Null until this node grades, and again whenever somebody else has.</summary>
    private StoredEvidence? _stored;

    private DateTimeOffset _renewAt;
    private DateTimeOffset _lastChange;
    private LabRun? _run;
    private LabVerdict? _last;

    /// <summary>Whether a page was open when the current turn began.</summary>
    private bool _hasPage;

    /// <summary>A practice cluster was started during the current turn, which may have found the session without one.</summary>
    private bool _hasNewCluster;

    private bool _isFailing;
    private bool _isDisposed;

    public LabWatch(
        Guid session, string node, WatchServices services, PracticeBenches benches, LowPriorityQueue queue, TimeProvider time,
        ILogger log)
    {
        (_session, _node, _services, _benches, _queue, _time, _log) = (session, node, services, benches, queue, time, log);
        (_gate, _turns, _pages) = (new CommandGate(time), new WatchTurns(time), new WatchPages(time));
        _lastChange = time.GetUtcNow();
    }

    /// <summary>Ends when the watch has given up its duty and uses the database no more.</summary>
    public Task Completion { get; private set; } = Task.CompletedTask;

    /// <summary>True once it grades no more.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Whether it waits for a change, and polls nothing.</summary>
    public bool IsIdle { get; private set; }

    /// <summary>Whether it works for an open page.</summary>
    public bool HasPage
    {
        get
        {
            lock (_lock) return !HasEnded && (_hasPage || _pages.IsOpen);
        }
    }

    /// <summary>Whether no page shows what it sees.</summary>
    public bool IsUnread
    {
        get
        {
            lock (_lock) return !_pages.HasReaders;
        }
    }

    /// <summary>
    /// Whether a busy server may put off the next grading. An exam has a deadline. A gap between gradings would restart a hold,
    /// and could hide a transient state from a task that must be true once or always.
    /// </summary>
    public static bool CanWait(LabRun run, LabVerdict verdict) =>
        run.Exam is not { IsRunning: true }
        && run.Lab.Tasks.All(task => task.Mode == TaskMode.Level)
        && verdict.Tasks.All(task => task.HoldLeft is null);

    /// <summary>Call it once it has a page or a cluster. It outlives the request that starts it, and so takes none of its context.</summary>
    public void Start()
    {
        using var _ = ExecutionContext.SuppressFlow();
        Completion = Task.Run(RunAsync, CancellationToken.None);
    }

    /// <summary>A page is open, and reads the verdicts if it has a reader.</summary>
    /// <returns>False if the watch has ended.</returns>
    public bool TryAddPage(Channel<LabVerdict>? reader)
    {
        lock (_lock)
        {
            if (HasEnded) return false;
            if (!_pages.IsOpen) _ = _turns.Hurry();
            if (reader is null) _pages.Keep();
            else _pages.Add(reader);
            return true;
        }
    }

    public void Remove(Channel<LabVerdict> reader)
    {
        lock (_lock) _pages.Remove(reader);
    }

    /// <summary>The session's practice cluster has started or resumed here.</summary>
    /// <returns>False if the watch has ended.</returns>
    public bool TryFollow(PracticeBench bench)
    {
        lock (_lock)
        {
            if (HasEnded) return false;
            _hasNewCluster = true;
        }

        bench.SetGradingWait(WaitBeforeActionAsync);
        Wake();
        return true;
    }

    /// <summary>A request may have changed the session's row.</summary>
    public void Notify() => _turns.NoteChange();

    /// <summary>Takes a turn now.</summary>
    public void Wake() => _turns.Hurry();

    /// <summary>Returns when all that has happened on the practice cluster so far is graded.</summary>
    public async Task CatchUpAsync(CancellationToken cancellationToken)
    {
        if (IsIdle && _turns.UngradedSince is null && _clusterActivity is { IsCompleted: false }) return;
        await _turns.Hurry().WaitAsync(CatchUpTimeout, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellationToken.ThrowIfCancellationRequested();
    }

    /// <summary>The same if a grading was put off. Otherwise the learner's next action could undo work that was never graded.</summary>
    public Task CatchUpIfOverdueAsync(CancellationToken cancellationToken) =>
        _time.GetUtcNow() - _turns.UngradedSince > WatchPace.OverdueAfter ? CatchUpAsync(cancellationToken) : Task.CompletedTask;

    /// <summary>Grades no more, whoever reads.</summary>
    public void End()
    {
        lock (_lock)
        {
            if (!_isDisposed) _end.Cancel();
        }
    }

    /// <summary>Called by the watch itself when it ends.</summary>
    public void Dispose() => _end.Dispose();

    private async Task WaitBeforeActionAsync(CancellationToken cancellationToken)
    {
        // Until the first verdict, it is not known whether the gate is needed.
        await (_last is null ? CatchUpAsync(cancellationToken) : CatchUpIfOverdueAsync(cancellationToken));
        await _gate.WaitAsync(cancellationToken);
    }

    private async Task RunAsync()
    {
        try
        {
            bool isGone = false;
            while (!_end.IsCancellationRequested && BeginTurn(isGone, out var changedAt))
                isGone = !await TakeTurnAsync(changedAt, _end.Token);
        }
        catch (Exception fault) when (fault is OperationCanceledException or ObjectDisposedException)
        {
            // The server stops, or another session needs the place.
        }
        finally
        {
            await GiveUpAsync();
        }
    }

    /// <returns>False if there is nothing left to watch. It takes no page and no cluster from then on.</returns>
    private bool BeginTurn(bool isGone, out DateTimeOffset? changedAt)
    {
        lock (_lock)
        {
            // Before the decision, so that whatever changes it afterwards causes another turn.
            changedAt = _turns.Begin();

            // An exam may have ended, and its results may have been released, since the last page was closed.
            if (!_hasPage && _pages.IsOpen && _run is { Exam: not null }) (_run, _stable) = (null, null);
            _hasPage = _pages.IsOpen;
            HasEnded = !_hasNewCluster && (isGone || !(_hasPage || _benches.IsAwake(_session)));
            _hasNewCluster = false;
            return !HasEnded;
        }
    }

    /// <summary>Grades if that is due, shows the verdict, and waits for the next turn.</summary>
    /// <returns>False if the session can no longer be watched here.</returns>
    private async Task<bool> TakeTurnAsync(DateTimeOffset? changedAt, CancellationToken cancellationToken)
    {
        long began = _time.GetTimestamp();
        if (changedAt is not null) _lastChange = _time.GetUtcNow();
        var bench = _benches.FindAwake(_session);
        _gate.BeginSnapshot();
        LabVerdict? verdict;
        try
        {
            verdict = await _services.Turn.RunAsync(turn => LookAsync(turn, changedAt, cancellationToken));
        }
        catch (Exception fault) when (!cancellationToken.IsCancellationRequested)
        {
            return await RecoverAsync(fault, bench, cancellationToken);
        }

        (_last, _isFailing) = (verdict, false);
        bool holdsCommands = verdict is not null && _run is not null && CommandGate.IsNeeded(_run.Lab, verdict);
        _gate.EndSnapshot(holdsCommands ? _clusterActivity : null);
        _turns.End(willRepeat: false);
        if (verdict is null || _run is not { } run) return false;

        lock (_lock) _pages.Show(verdict);
        await WaitForNextTurnAsync(run, verdict, began, cancellationToken);

        // A turn that only renews the duty costs little. In the queue, those of idle pages would take most places from the gradings.
        bool isRenewal = !_turns.WhenChanged.IsCompleted && IsStillValid(run, bench);
        if (!isRenewal && !holdsCommands && CanWait(run, verdict) && !_turns.WhenHurried.IsCompleted)
            await Task.WhenAny(_queue.WaitAsync(cancellationToken), _turns.WhenHurried).Unwrap();
        return true;
    }

    /// <summary>No page may be there to start the watch of a running practice cluster again, so it outlasts a failure.</summary>
    /// <returns>Whether the watch goes on.</returns>
    private async Task<bool> RecoverAsync(Exception fault, PracticeBench? bench, CancellationToken cancellationToken)
    {
        var storageFault = _services.Engine.FaultOf(fault);
        _stable = null;
        _gate.EndSnapshot(activity: null);
        _turns.End(willRepeat: storageFault is not null);

        // The cluster was suspended or ended during the snapshot.
        if (bench is not null && _benches.FindAwake(_session) != bench) return true;

        // The database is busy when a whole class opens a lab at once. Ending the watch would make every page connect again.
        bool isBusy = storageFault == StorageFault.Busy;
        if (!isBusy && !_isFailing)
            _log.LogError(_services.Engine.Traced(fault), "Grading lab session {Session} failed: {Fault}", _session, fault.Reason());
        _isFailing |= !isBusy;
        if (!isBusy && bench is null) return false;

        await PauseAsync(_turns.WhenHurried, isBusy ? WatchPace.Interval : WatchPace.SlowInterval, cancellationToken);
        return true;
    }

    private async Task WaitForNextTurnAsync(LabRun run, LabVerdict verdict, long began, CancellationToken cancellationToken)
    {
        var hurried = Task.WhenAny(_turns.WhenHurried, _gate.WhenRequested);
        var interval = WatchPace.IsUnreachable(verdict) ? WatchPace.SlowInterval : WatchPace.Interval;
        if (_clusterActivity is not null)
        {
            interval = WatchPace.FindInterval(run, verdict, _hasPage);
            if (FindRest(run, verdict) is { } rest)
            {
                var woken = Task.WhenAny(_turns.WhenChanged, hurried);
                IsIdle = _stable is not null && !woken.IsCompleted;
                await PauseAsync(woken, rest, cancellationToken);
                IsIdle = false;
                if (!woken.IsCompleted) return;
            }
        }

        await PauseAsync(hurried, interval - _time.GetElapsedTime(began), cancellationToken);
    }

    /// <summary>How long a practice cluster needs no snapshot unless it changes; null if it must be polled.</summary>
    private TimeSpan? FindRest(LabRun run, LabVerdict verdict)
    {
        var now = _time.GetUtcNow();
        if (_stable is not { ValidUntil: var until }) return WatchPace.FindRest(run, verdict, _hasPage, now - _lastChange);
        return (_hasPage && _renewAt < until ? _renewAt : until) - now;
    }

    /// <summary>Waits for a signal, but no longer than the given time or <see cref="WatchPace.SettleTime"/>, whichever is longer.</summary>
    private async Task PauseAsync(Task signal, TimeSpan longest, CancellationToken cancellationToken)
    {
        var timeout = longest > WatchPace.SettleTime ? longest : WatchPace.SettleTime;
        if (timeout > TimeSpan.FromDays(30)) timeout = Timeout.InfiniteTimeSpan;

        // It always yields, so that the next turn never runs on the thread of a timer or of whoever ends the watch.
        const ConfigureAwaitOptions Options = ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ForceYielding;
        await signal.WaitAsync(timeout, _time, cancellationToken).ConfigureAwait(Options);
        cancellationToken.ThrowIfCancellationRequested();
    }

    /// <returns>Null if the session has ended, or its practice cluster runs on another node.</returns>
    private async Task<LabVerdict?> LookAsync(TurnServices turn, DateTimeOffset? changedAt, CancellationToken cancellationToken)
    {
        _run = _run is { } known
            ? await turn.Sessions.OpenAgainAsync(known, cancellationToken)
            : await turn.Sessions.OpenAsync(_session, cancellationToken);
        if (_run is not { } run) return null;

        var duty = _services.Duty;
        if (!_hasPage)
        {
            // The duty tells the staff that the learner has a page open.
            if (run.Session.Watcher == _node) await duty.GiveUpAsync(_session, _node, cancellationToken);
            bool isRunning = run.Cluster.IsHosted && _benches.IsAwake(_session);
            return isRunning ? await GradeIfChangedAsync(turn, run, changedAt, cancellationToken) : null;
        }

        // Pages that listen here connect again, and are led to the node that runs the practice cluster.
        if (run.Cluster.IsHosted && !await TryUseClusterAsync(cancellationToken)) return null;
        _renewAt = duty.NextRenewal(run.Session);
        if (await IsRelayElsewhereAsync(_services.Relays, run, cancellationToken))
        {
            if (run.Session.Watcher == _node) await duty.GiveUpAsync(_session, _node, cancellationToken);
        }
        else if (await duty.TakeAsync(run.Session, _node, cancellationToken) || (run.Cluster.IsHosted && _benches.IsAwake(_session)))
        {
            return await GradeIfChangedAsync(turn, run, changedAt, cancellationToken);
        }

        (_stable, _clusterActivity, _stored) = (null, null, null);
        var stored = await turn.Evaluations.LatestVerdictAsync(_session, cancellationToken);
        return stored ?? _last ?? new(_time.GetUtcNow(), null, [], 0, run.Lab.Tasks.Sum(task => task.Points));
    }

    /// <summary>An open page counts as use of its practice cluster, and resumes it if there is room. Grading alone does neither.</summary>
    /// <returns>False if another node has the cluster.</returns>
    private async Task<bool> TryUseClusterAsync(CancellationToken cancellationToken)
    {
        if (await _benches.IsElsewhereAsync(_session, cancellationToken)) return false;
        try
        {
            await _benches.FindAsync(_session, makesRoom: false, cancellationToken);
            return true;
        }
        catch (BenchElsewhereException)
        {
            return false;
        }
    }

    private async Task<LabVerdict?> GradeIfChangedAsync(
        TurnServices turn, LabRun run, DateTimeOffset? changedAt, CancellationToken cancellationToken)
    {
        var bench = run.Cluster.IsHosted ? _benches.FindAwake(_session) : null;
        if (IsStillValid(run, bench)) return _last;

        bench?.SetGradingWait(WaitBeforeActionAsync);
        _stable = null;
        ListenTo(bench);
        if (bench?.TakeNewestStored() is { } newest && newest != _stored) _stored = null;
        _stored ??= await turn.Evaluations.ReadStoredAsync(_session, cancellationToken);
        var request = new GradingRequest(LabEvaluationBy.Watch, _stored) { ChangedAt = bench is null ? null : changedAt };
        var (verdict, evidence) = await turn.Grading.GradeAsync(run, request, cancellationToken);
        if (bench is null || verdict is null || evidence is null || _benches.FindAwake(_session) != bench) return verdict;
        if (StableVerdict.FindExpiry(verdict, evidence.ValidFor, run.Answers.Values) is not { } validUntil) return verdict;
        if (_stored.RetryAt is { } retryAt && retryAt < validUntil) validUntil = retryAt;

        // What the snapshot itself has stored, such as a finished task, may change what the next one reads.
        var stored = await turn.Sessions.OpenAgainAsync(run, cancellationToken);
        if (stored is not null && StableVerdict.StillHolds(verdict, evidence, run, stored))
            _stable = new StableVerdict(bench, stored.Session.Revision, validUntil);
        _run = stored;
        return verdict;
    }

    private bool IsStillValid(LabRun run, PracticeBench? bench) =>
        _stable is { } stable
        && stable.Bench == bench
        && stable.Revision == run.Session.Revision
        && stable.ValidUntil > _time.GetUtcNow()
        && _clusterActivity is { IsCompleted: false };

    /// <summary>Call it before a snapshot, so that what happens during it causes another.</summary>
    private void ListenTo(PracticeBench? bench)
    {
        var activity = bench?.Bench.Machine.WhenActive;
        if (activity != _clusterActivity) _ = activity?.ContinueWith(_ => _turns.NoteChange(), TaskScheduler.Default);
        _clusterActivity = activity;
    }

    private static async ValueTask<bool> IsRelayElsewhereAsync(RelayHub relays, LabRun run, CancellationToken cancellationToken) =>
        run.Cluster is RelayedCluster && relays.Find(run.Session.LearnerId) is null
            && await relays.FindOtherNodeAsync(run.Session.Id, cancellationToken) is not null;

    private async Task GiveUpAsync()
    {
        lock (_lock)
        {
            HasEnded = _isDisposed = true;
            Dispose();
            _pages.Close();
        }

        _gate.EndSnapshot(activity: null);
        _turns.Close();
        if (_renewAt == default) return;
        try
        {
            await _services.Duty.GiveUpAsync(_session, _node, CancellationToken.None);
        }
        catch (Exception fault) when (fault is ObjectDisposedException or InvalidOperationException or System.Data.Common.DbException)
        {
            // The server stops: the duty runs out by itself.
        }
    }
}
