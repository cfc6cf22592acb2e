using System.Threading.Channels;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Relay;
using KafkaQuiz.Web.Host;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>
/// Looks at one session's cluster while somebody has its page open, in view or not. Of several nodes only the one that holds the duty looks; the others read
/// what it stored. A practice cluster is graded when it has been active or the session has changed. Other clusters, and verdicts that
/// depend on time, are polled.
/// </summary>
internal sealed class LabWatch : IDisposable
{
    /// <summary>The shortest time from one look to the next: a change is shown within a second.</summary>
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(500);

    /// <summary>From a change to the look that it causes, so that a command's requests are graded together and not halfway.</summary>
    private static readonly TimeSpan SettleTime = Every / 4;

    /// <summary>Between two looks at a cluster that cannot be reached.</summary>
    private static readonly TimeSpan EveryUnseen = TimeSpan.FromSeconds(3);

    /// <summary>How long it goes on after the last word of a page: pages that nobody looks at say once a minute that they are open.</summary>
    public static readonly TimeSpan Outlasts = TimeSpan.FromSeconds(150);

    private readonly Guid _session;
    private readonly string _node;
    private readonly IServiceScopeFactory _scopes;
    private readonly LowPriorityQueue _queue;
    private readonly TimeProvider _time;
    private readonly ILogger _log;
    private readonly CancellationTokenSource _end;
    private readonly CommandGate _gate;
    private readonly List<Channel<LabVerdict>> _readers = [];
    private TaskCompletionSource _request = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when the practice cluster has been active since the last look began; null if it does not run here.</summary>
    private Task? _clusterActivity;

    /// <summary>Set while the last verdict is known to stand, so that nothing is polled.</summary>
    private StableVerdict? _stable;

    /// <summary>Null until this node grades, and again whenever another one does.</summary>
    private StoredEvidence? _stored;

    private DateTimeOffset _renewAt;
    private LabRun? _run;
    private LabVerdict? _last;
    private string? _lastShown;
    private DateTimeOffset _heardAt;
    private bool _isDisposed;

    public LabWatch(
        Guid session, string node, IServiceScopeFactory scopes, LowPriorityQueue queue, TimeProvider time, ILogger log,
        CancellationToken stopping)
    {
        (_session, _node, _scopes, _queue, _time, _log) = (session, node, scopes, queue, time, log);
        _end = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        _gate = new CommandGate(time);
        _heardAt = time.GetUtcNow();
        Completion = Task.Run(RunAsync, CancellationToken.None);
    }

    /// <summary>Ends when the watch has given up its duty and uses the database no more.</summary>
    public Task Completion { get; }

    /// <summary>True once it looks no more.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Whether it waits for a change, and polls nothing.</summary>
    public bool IsIdle { get; private set; }

    /// <summary>Whether no page shows what it sees.</summary>
    public bool IsUnread
    {
        get
        {
            lock (_readers) return _readers.Count == 0;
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

    /// <summary>A page is open still.</summary>
    public void Keep()
    {
        lock (_readers) _heardAt = _time.GetUtcNow();
    }

    /// <summary>A request may have changed the session's row.</summary>
    public void Notify() => Volatile.Read(ref _request).TrySetResult();

    /// <summary>Looks no more, whoever reads.</summary>
    public void End()
    {
        lock (_readers)
        {
            if (!_isDisposed) _end.Cancel();
        }
    }

    /// <returns>False where it has ended.</returns>
    public bool TryAdd(Channel<LabVerdict> reader)
    {
        lock (_readers)
        {
            if (HasEnded) return false;
            _readers.Add(reader);
            if (_last is { } present) reader.Writer.TryWrite(present);
            return true;
        }
    }

    public void Remove(Channel<LabVerdict> reader)
    {
        lock (_readers)
        {
            _readers.Remove(reader);
            _heardAt = _time.GetUtcNow();
        }
    }

    /// <summary>Called by the watch itself when it ends.</summary>
    public void Dispose() => _end.Dispose();

    private async Task RunAsync()
    {
        try
        {
            while (!_end.IsCancellationRequested && !IsForgotten())
            {
                var began = _time.GetTimestamp();
                Volatile.Write(ref _request, new(TaskCreationOptions.RunContinuationsAsynchronously));
                _gate.BeginSnapshot();
                LabVerdict? verdict;
                try
                {
                    verdict = await LookAsync(_end.Token);
                }
                catch (Exception fault) when (IsDatabaseBusy(fault))
                {
                    // As when a whole class opens a lab at once. Ending the watch would make every page connect again.
                    await Task.Delay(Every, _time, _end.Token);
                    continue;
                }

                if (verdict is null) break;
                bool holdsCommands = _run is not null && CommandGate.IsNeeded(_run.Lab, verdict);
                _gate.EndSnapshot(holdsCommands ? _clusterActivity : null);
                Show(verdict);
                await WaitForNextTurnAsync(verdict, began, _end.Token);
                if (!holdsCommands && _run is { } run && CanWait(run, verdict)) await _queue.WaitAsync(_end.Token);
            }
        }
        catch (OperationCanceledException)
        {
            // The server stops, or another session needs the place.
        }
        catch (Exception fault)
        {
            _log.LogError(_scopes.Traced(fault), "Watching lab session {Session} ended: {Fault}", _session, fault.Reason());
        }
        _gate.EndSnapshot(activity: null);
        await GiveUpAsync();
    }

    private async Task WaitForNextTurnAsync(LabVerdict verdict, long began, CancellationToken cancellationToken)
    {
        // Asking for a relay costs nothing, and its learner waits for the first tick.
        bool isUnreachable = verdict.Fault is { Cause: not NotGradableCause.NoRelay };
        var interval = isUnreachable ? EveryUnseen : Every;
        if (_clusterActivity is { } activity && (_stable is not null || isUnreachable))
        {
            var longest = _stable is null ? interval : Min(_stable.ValidUntil, _renewAt) - _time.GetUtcNow();
            var timer = Task.Delay(longest > SettleTime ? longest : SettleTime, _time, cancellationToken);
            var woken = Task.WhenAny(activity, _request.Task, _gate.WhenRequested, timer);
            IsIdle = _stable is not null && !woken.IsCompleted;
            var first = await woken;
            IsIdle = false;
            if (first == timer)
            {
                await timer;
                return;
            }

            interval = Every;
        }

        var pause = interval - _time.GetElapsedTime(began);
        await Task.WhenAny(Task.Delay(pause > SettleTime ? pause : SettleTime, _time, cancellationToken), _gate.WhenRequested).Unwrap();

        static DateTimeOffset Min(DateTimeOffset one, DateTimeOffset other) => one < other ? one : other;
    }

    private bool IsDatabaseBusy(Exception fault)
    {
        using var scope = _scopes.CreateScope();
        return scope.ServiceProvider.GetRequiredService<IDatabaseEngine>().FaultOf(fault) == StorageFault.Busy;
    }

    /// <summary>Whether no page is open any more; it takes no reader from then on.</summary>
    private bool IsForgotten()
    {
        lock (_readers) return HasEnded = _readers.Count == 0 && _heardAt + Outlasts < _time.GetUtcNow();
    }

    private async Task<LabVerdict?> LookAsync(CancellationToken cancellationToken)
    {
        await using var scope = _scopes.CreateAsyncScope();
        var services = scope.ServiceProvider;
        var sessions = services.GetRequiredService<LabSessions>();
        _run = _run is { } known ? await sessions.OpenAgainAsync(known, cancellationToken) : await sessions.OpenAsync(_session, cancellationToken);
        if (_run is not { } run) return null;
        // The node that runs the practice cluster looks at it. Pages that listen here come again, and are led there.
        if (run.Cluster.IsHosted && await services.GetRequiredService<PracticeBenches>().IsElsewhereAsync(_session, cancellationToken)) return null;
        var duty = services.GetRequiredService<WatchDuty>();
        _renewAt = duty.NextRenewal(run.Session);
        if (await IsRelayElsewhereAsync(services.GetRequiredService<RelayHub>(), run, cancellationToken))
        {
            if (run.Session.Watcher == _node) await duty.GiveUpAsync(_session, _node, cancellationToken);
        }
        else if (await duty.TakeAsync(run.Session, _node, cancellationToken))
        {
            return IsStillValid(services, run) ? _last : await GradeAsync(services, run, cancellationToken);
        }

        (_stable, _clusterActivity, _stored) = (null, null, null);
        var stored = await services.GetRequiredService<ListEvaluations>().LatestVerdictAsync(_session, cancellationToken);
        return stored ?? _last ?? Waiting(run);
    }

    /// <summary>Whether the last verdict stands. If so, the open page still counts as use of the cluster and of the connection.</summary>
    private bool IsStillValid(IServiceProvider services, LabRun run)
    {
        if (_stable is not { } stable || _clusterActivity is not { IsCompleted: false }) return false;
        if (stable.Revision != run.Session.Revision || stable.ValidUntil <= _time.GetUtcNow()) return false;
        services.GetRequiredService<ClusterConnections>().Keep(_session);
        return services.GetRequiredService<PracticeBenches>().Touch(_session) == stable.Bench;
    }

    private async Task<LabVerdict?> GradeAsync(IServiceProvider services, LabRun run, CancellationToken cancellationToken)
    {
        var benches = services.GetRequiredService<PracticeBenches>();
        var bench = run.Cluster.IsHosted ? benches.FindAwake(_session) : null;
        foreach (var terminal in bench?.Terminals ?? []) terminal.Session.BeforeTool = _gate.WaitAsync;

        // Taken before the look, so that what happens during it causes another.
        (_stable, _clusterActivity) = (null, bench?.Bench.Machine.WhenActive);
        _stored ??= await services.GetRequiredService<ListEvaluations>().ReadStoredAsync(_session, cancellationToken);
        var grading = services.GetRequiredService<LabGrading>();
        var (verdict, validFor) = await grading.GradeAsync(run, LabEvaluationBy.Watch, _stored, cancellationToken);
        if (bench is null || verdict is null || benches.FindAwake(_session) != bench) return verdict;
        if (StableVerdict.FindExpiry(verdict, validFor, run.Answers.Values) is not { } validUntil) return verdict;
        if (_stored.RetryAt is { } retryAt && retryAt < validUntil) validUntil = retryAt;

        // What the look itself has stored, such as a finished task, changes what the next one reads.
        var stored = await services.GetRequiredService<LabSessions>().OpenAgainAsync(run, cancellationToken);
        if (ReferenceEquals(stored, run)) _stable = new StableVerdict(bench, run.Session.Revision, validUntil);
        _run = stored;
        return verdict;
    }

    private static async ValueTask<bool> IsRelayElsewhereAsync(RelayHub relays, LabRun run, CancellationToken cancellationToken) =>
        run.Cluster is RelayedCluster && relays.Find(run.Session.LearnerId) is null
            && await relays.FindOtherNodeAsync(run.Session.Id, cancellationToken) is not null;

    private LabVerdict Waiting(LabRun run) => new(_time.GetUtcNow(), null, [], 0, run.Lab.Tasks.Sum(task => task.Points));

    /// <summary>Tells the readers, where what they would see differs.</summary>
    private void Show(LabVerdict verdict)
    {
        if (ReferenceEquals(verdict, _last)) return;
        var shown = VerdictJson.Write(Timeless(verdict));
        lock (_readers)
        {
            _last = verdict;
            if (shown == _lastShown) return;
            _lastShown = shown;
            foreach (var reader in _readers) reader.Writer.TryWrite(verdict);
        }
    }

    /// <summary>The verdict without the times of its readings, which differ at every look.</summary>
    private static LabVerdict Timeless(LabVerdict verdict) => verdict with
    {
        TakenAt = default,
        Tasks = [.. verdict.Tasks.Select(task => task with { HoldLeft = null, Check = task.Check with { Source = null, Parts = [.. task.Check.Parts.Select(part => part with { Source = null, Parts = [] })] } })],
    };

    private async Task GiveUpAsync()
    {
        lock (_readers)
        {
            HasEnded = _isDisposed = true;
            Dispose();
            foreach (var reader in _readers) reader.Writer.TryComplete();
        }
        try
        {
            await using var scope = _scopes.CreateAsyncScope();
            await scope.ServiceProvider.GetRequiredService<WatchDuty>().GiveUpAsync(_session, _node, CancellationToken.None);
        }
        catch (Exception fault) when (fault is ObjectDisposedException or InvalidOperationException or System.Data.Common.DbException)
        {
            // The server stops: the duty runs out by itself.
        }
    }
}
