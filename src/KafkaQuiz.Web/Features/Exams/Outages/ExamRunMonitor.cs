using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Programs;

namespace KafkaQuiz.Web.Features.Exams.Outages;

/// <summary>
/// Extends a practical exam when an outage interrupts its program. It does not wait to see whether the run is voided, because the exam
/// could end first. It also keeps the <see cref="ExamRunMarkers"/>, with which another process does the same if this one dies.
/// </summary>
internal sealed class ExamRunMonitor(
    PracticeBenches benches,
    OutageCounter outages,
    IDurableWriter writer,
    Scoped<ExtendExams> extensions,
    IDatabaseEngine engine,
    IHostApplicationLifetime lifetime,
    TimeProvider time,
    ILogger<ExamRunMonitor> log) : BackgroundService
{
    /// <summary>Pages stay readable while nothing can be written.</summary>
    private static readonly TimeSpan MaxRequestDelay = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();

    /// <summary>By run, oldest first: a session's next run replaces the marker of the one before.</summary>
    private readonly OrderedDictionary<Guid, TrackedRun> _runs = [];

    private Task _update = Task.CompletedTask;
    private DateTimeOffset _observedAt = time.GetUtcNow();
    private DateTimeOffset? _nodeLostAt;
    private long _observedOutages;
    private long _savedOutages;
    private bool _isFailing;

    /// <summary>Call it before acting on an exam's deadline. It costs nothing unless there has just been an outage.</summary>
    public async Task EnsureGivenBackAsync()
    {
        if (_runs.Count == 0 || outages.Read() == Volatile.Read(ref _savedOutages)) return;
        await UpdateAsync().WaitAsync(MaxRequestDelay, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>Takes account of everything that happened before the call. What cannot be saved is tried again next time.</summary>
    public async Task UpdateAsync()
    {
        await Volatile.Read(ref _update);
        await JoinUpdateAsync();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(OutageProbe.Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken)) await UpdateAsync();
    }

    private Task JoinUpdateAsync()
    {
        lock (_gate) return _update.IsCompleted ? _update = Task.Run(UpdateOnceAsync) : _update;
    }

    private async Task UpdateOnceAsync()
    {
        // A shutdown ends the runs, and their markers must outlive it.
        if (lifetime.ApplicationStopping.IsCancellationRequested) return;
        try
        {
            Observe();
            await SaveAsync();
            Volatile.Write(ref _savedOutages, _observedOutages);
            _isFailing = false;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            if (!_isFailing) log.LogWarning(engine.Traced(fault), "Runs in practical exams cannot be recorded: {Fault}", fault.Reason());
            _isFailing = true;
        }
    }

    /// <summary>Changes are dated to the previous observation, so that a stall across the end of an exam falls within the exam.</summary>
    private void Observe()
    {
        var now = time.GetUtcNow();
        long outageCount = outages.Read();
        var present = new HashSet<Guid>();
        foreach (var bench in benches.Awake.Where(bench => PracticalExams.MayBeSessionId(bench.Session)))
        {
            var (id, state) = bench.Bench.ProgramRuns.Latest;
            bool isVoided = state is RunState.Outage or RunState.ConnectionRefused;
            if (state != RunState.Running && !isVoided) continue;

            present.Add(id);
            if (!_runs.TryGetValue(id, out var run)) _runs[id] = run = new TrackedRun(bench.Session, _observedAt);
            if (isVoided) run.InterruptedAt ??= _observedAt;
        }

        foreach (var (id, run) in _runs.Where(entry => !entry.Value.IsOver))
        {
            if (outageCount != _observedOutages) run.InterruptedAt ??= _observedAt;
            run.IsOver = !present.Contains(id);
        }

        _nodeLostAt ??= outages.TakeNodeLoss();
        (_observedAt, _observedOutages) = (now, outageCount);
    }

    private async Task SaveAsync()
    {
        var changed = _runs.Values.Where(run => !run.IsSettled && (!run.WasMarked || run.CanBeSettled)).ToList();
        if (changed.Count > 0 || _nodeLostAt is not null)
        {
            int extended = await extensions.RunAsync(extend => writer.WriteAsync(
                async database => await extend.HandleRunsAsync(database, await WriteMarkersAsync(database, changed), time.GetUtcNow()),
                CancellationToken.None));
            if (extended > 0) log.LogInformation("{Count} practical exams got time to repeat a run that an outage interrupted", extended);
        }

        _nodeLostAt = null;
        foreach (var run in changed) (run.WasMarked, run.IsSettled) = (true, run.CanBeSettled);
        foreach (var (id, _) in _runs.Where(entry => entry.Value.IsOver).ToList()) _runs.Remove(id);
    }

    /// <returns>By session, when an outage reached a run for which nobody has added time yet.</returns>
    private async ValueTask<Dictionary<Guid, DateTimeOffset>> WriteMarkersAsync(IWriteTransaction database, List<TrackedRun> changed)
    {
        // The lost node may have played any of the runs, or relayed its connections.
        var interrupted = _nodeLostAt is { } since ? await ExamRunMarkers.InterruptAllAsync(database, since) : [];
        foreach (var run in changed)
        {
            if (!run.WasMarked) await ExamRunMarkers.SetAsync(database, run.Session, run.StartedAt);
            if (!run.CanBeSettled) continue;

            bool isRemoved = await ExamRunMarkers.TryRemoveAsync(database, run.Session, run.StartedAt);
            if (isRemoved && run.InterruptedAt is { } at) interrupted.TryAdd(run.Session, at);
        }

        return interrupted;
    }

    private sealed record TrackedRun(Guid Session, DateTimeOffset StartedAt)
    {
        public DateTimeOffset? InterruptedAt { get; set; }

        public bool IsOver { get; set; }

        public bool WasMarked { get; set; }

        /// <summary>Its marker is removed, and any time that was due is added.</summary>
        public bool IsSettled { get; set; }

        public bool CanBeSettled => IsOver || InterruptedAt is not null;
    }
}
