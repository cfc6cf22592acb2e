using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Operations;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Exams.Outages;

/// <summary>A longer gap between heartbeats is an outage even if nothing failed: the process or its database was frozen.</summary>
internal sealed record HeartbeatTolerance(TimeSpan MaxGap)
{
    public static HeartbeatTolerance Default { get; } = new(TimeSpan.FromSeconds(15));
}

/// <summary>
/// Gives exams back the time in which answers could not be saved. All nodes advance one heartbeat in the database, through the writer
/// that saves answers, so any outage leaves a gap in it. The transaction that closes the gap also extends the attempts, which therefore
/// happens once.
/// </summary>
internal sealed class LostTime(
    IDatabaseEngine engine,
    Scoped<ExtendExams> extensions,
    IDatabaseReader reader,
    IDurableWriter writer,
    HeartbeatTolerance tolerance,
    JobFailures jobs,
    TimeProvider time,
    ILogger<LostTime> log) : BackgroundService
{
    private const string HeartbeatRow = "heartbeat";

    /// <summary>Earlier versions wrote this one, and only while a quiz ran. It is read at the first start after an upgrade.</summary>
    private const string QuizHeartbeatRow = "exam-clock";

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly Lock _gate = new();
    private Task _beat = Task.CompletedTask;
    private Task _check = Task.CompletedTask;
    private DateTimeOffset? _lastBeatAt;
    private bool _isInterrupted;
    private bool _wasDiskFull;

    // The web server starts after all other services, so this comes before the first request.
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        lock (_gate) (_isInterrupted, _wasDiskFull) = (true, false);
        await TryBeatAsync(logsFailure: true, cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    /// <summary>A request has met an outage, perhaps before the heartbeat did.</summary>
    public void ReportFailure(StorageFault fault)
    {
        lock (_gate)
        {
            _isInterrupted = true;
            _wasDiskFull |= fault == StorageFault.Full;
        }
    }

    /// <summary>
    /// Call it before acting on an exam's deadline. It costs nothing unless there was an outage. While one lasts beyond somebody's
    /// deadline, it throws the database's error.
    /// </summary>
    public Task EnsureGivenBackAsync()
    {
        lock (_gate)
        {
            bool wasPaused = time.GetUtcNow() - _lastBeatAt > tolerance.MaxGap;
            if (!_isInterrupted && !wasPaused) return Task.CompletedTask;
            return _check.IsCompleted ? _check = Task.Run(BeatIfDeadlineIsNearAsync) : _check;
        }
    }

    /// <summary>Advances the heartbeat, and gives back the time of a gap. Concurrent callers share one run.</summary>
    public Task BeatAsync()
    {
        lock (_gate) return _beat.IsCompleted ? _beat = Task.Run(BeatOnceAsync) : _beat;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval, time);
        bool wasSaved = true;
        while (await timer.WaitForNextTickAsync(stoppingToken)) wasSaved = await TryBeatAsync(logsFailure: wasSaved, stoppingToken);
    }

    private async Task<bool> TryBeatAsync(bool logsFailure, CancellationToken cancellationToken)
    {
        try
        {
            await jobs.WatchAsync("database-heartbeat", BeatAsync);
            return true;
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            if (logsFailure && !cancellationToken.IsCancellationRequested)
                log.LogWarning(engine.Traced(fault), "The heartbeat cannot be saved; exams will get this time back: {Fault}", fault.Reason());
            return false;
        }
    }

    private async Task BeatIfDeadlineIsNearAsync()
    {
        var now = time.GetUtcNow();
        var (_, running) = await reader.ReadAsync(state => ReadInterruptedAsync(state, now), CancellationToken.None);
        // Later deadlines can wait for the timer, so pages stay readable while nothing can be written.
        if (running.Exists(attempt => attempt.EndsAt <= now + (2 * Interval))) await BeatAsync();
    }

    private async Task BeatOnceAsync()
    {
        bool isInterrupted, wasDiskFull;
        lock (_gate) (isInterrupted, wasDiskFull) = (_isInterrupted, _wasDiskFull);
        var startedAt = time.GetUtcNow();
        try
        {
            var maxGap = isInterrupted ? await GetMaxGapAfterFailureAsync() : tolerance.MaxGap;
            // A full disk may still take the heartbeat, which needs no new page, so a refused request counts without a gap.
            if (wasDiskFull) await CloseGapAsync(TimeSpan.MinValue);
            else if (!await TryAdvanceAsync(maxGap)) await CloseGapAsync(maxGap);
        }
        catch
        {
            lock (_gate) _isInterrupted = true;
            throw;
        }

        lock (_gate)
        {
            _lastBeatAt = startedAt;
            if (isInterrupted) _isInterrupted = false;
            if (wasDiskFull) _wasDiskFull = false;
        }
    }

    /// <summary>A lone node's failure or restart is an outage, however short. Among several, a recent heartbeat is another node's.</summary>
    private async Task<TimeSpan> GetMaxGapAfterFailureAsync()
    {
        var nodes = await reader.ReadAsync(state => WebNodeStatements.ListAsync(state), CancellationToken.None);
        return nodes.Count > 1 ? Interval + TimeSpan.FromSeconds(1) : TimeSpan.Zero;
    }

    private Task<bool> TryAdvanceAsync(TimeSpan maxGap) => writer.WriteReadCommittedAsync(
        database => DutyStatements.TryAdvanceAsync(database, HeartbeatRow, time.GetUtcNow(), maxGap), CancellationToken.None);

    private async Task CloseGapAsync(TimeSpan maxGap)
    {
        var (extended, since) = await extensions.RunAsync(extend => writer.WriteAsync(
            async database =>
            {
                var now = time.GetUtcNow();
                var (last, running) = await ReadInterruptedAsync(database, now);
                await DutyStatements.SetAsync(database, HeartbeatRow, now);
                // Another node may have been quicker.
                if (now - last <= maxGap) return (0, last);
                return (await extend.HandleAsync(database, running, last, now), last);
            },
            CancellationToken.None));
        if (extended > 0) log.LogInformation("{Count} running attempts got back the time of an outage that began at {Since}", extended, since);
    }

    /// <summary>The last heartbeat, and the attempts that have been running since.</summary>
    private static async ValueTask<(DateTimeOffset Last, List<RunningExam> Running)> ReadInterruptedAsync(
        IReadTransaction database, DateTimeOffset now)
    {
        var heartbeat = await DutyStatements.HeldUntilAsync(database, HeartbeatRow);
        var known = heartbeat ?? await DutyStatements.HeldUntilAsync(database, QuizHeartbeatRow);
        if (known is not { } last || now - last > Outage.MaxLength) return (now, []);

        var running = await RunningExams.ReadAsync(database, last);
        if (heartbeat is null) running.RemoveAll(attempt => attempt.Exam.IsPracticalExam());
        return (last, running);
    }
}
