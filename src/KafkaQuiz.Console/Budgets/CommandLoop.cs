using System.Diagnostics;

namespace KafkaQuiz.Console.Budgets;

/// <summary>
/// Runs the commands of one lab in short turns, on at most one pool thread at a time, and charges each turn to the learner's budget.
/// A turn lasts from one await of a command to the next.
/// </summary>
internal sealed class CommandLoop(ConsoleBudget budget) : IThreadPoolWorkItem
{
    private static readonly TimeSpan TimeSlice = TimeSpan.FromMilliseconds(5);

    /// <summary>For work that cannot yield, such as one substitution of sed.</summary>
    private static readonly TimeSpan MaxTurn = TimeSpan.FromSeconds(3);

    private readonly long _createdAt = Stopwatch.GetTimestamp();

    /// <summary>Guards <see cref="_turns"/> and <see cref="_current"/>.</summary>
    private readonly Lock _lock = new();

    private readonly TurnQueue<Turn> _turns = new(turn => turn.Process.Cost);

    /// <summary>The turn that runs, or waits for a thread.</summary>
    private Turn? _current;

    private bool _isDuringPause;
    private long _queuedAt;
    private long _turnStartedAt;
    private TimeSpan _cpuAtTurnStart;
    private TimeSpan _unbooked;

    private readonly record struct Turn(CommandProcess Process, SendOrPostCallback Work, object? State);

    public bool IsSliceOver => Stopwatch.GetElapsedTime(_turnStartedAt) > TimeSlice;

    /// <summary>The wall clock is asked first, because it is far cheaper.</summary>
    public bool IsTurnTooLong => Stopwatch.GetElapsedTime(_turnStartedAt) > MaxTurn && ThreadClock.Read() - _cpuAtTurnStart > MaxTurn;

    private TimeSpan Now => Stopwatch.GetElapsedTime(_createdAt);

    public void Enqueue(CommandProcess process, SendOrPostCallback work, object? state)
    {
        lock (_lock)
        {
            _turns.Add(new Turn(process, work, state));
            ScheduleNext();
        }
    }

    void IThreadPoolWorkItem.Execute()
    {
        var turn = _current!.Value;
        _turnStartedAt = Stopwatch.GetTimestamp();
        _cpuAtTurnStart = ThreadClock.Read();
        long allocatedBefore = GC.GetAllocatedBytesForCurrentThread();
        SynchronizationContext.SetSynchronizationContext(turn.Process);
        turn.Work(turn.State);
        SynchronizationContext.SetSynchronizationContext(null);

        var used = ThreadClock.Read() - _cpuAtTurnStart;
        var load = budget.Host?.NoteThreadWait(Stopwatch.GetElapsedTime(_queuedAt, _turnStartedAt)) ?? ServerLoad.Idle;
        var cost = new TurnCost(used, GC.GetAllocatedBytesForCurrentThread() - allocatedBefore, IsServerBusy: load != ServerLoad.Idle);
        var pause = Charge(turn.Process, cost, load);
        lock (_lock)
        {
            if (_isDuringPause)
                _turns.ChargeAllowance(cost.Total, Now);
            if (pause > TimeSpan.Zero)
                _turns.IsPaused = true;
            _current = null;
            ScheduleNext();
        }

        if (pause > TimeSpan.Zero)
            _ = ResumeAfterAsync(pause);
    }

    /// <returns>How long the loop must pause.</returns>
    private TimeSpan Charge(CommandProcess process, TurnCost cost, ServerLoad load)
    {
        process.Cost += cost.Total;
        var (demand, isSpent) = budget.ChargeCpu(cost, Stopwatch.GetElapsedTime(_queuedAt));
        if (isSpent)
            process.Overdraw(cost.CpuTime);
        if (!DemandMeter.IsPaced(demand, cost.IsServerBusy) || budget.Host is not { } host)
            return TimeSpan.Zero;

        // Short turns are booked together: a request takes many of them, and must not pause after each.
        // What runs during a pause lengthens the next one.
        _unbooked += cost.Total;
        if (_unbooked < TimeSlice || _isDuringPause)
            return TimeSpan.Zero;
        var pause = host.Book(_unbooked, demand, load);
        _unbooked = TimeSpan.Zero;
        budget.Pause(pause);
        return pause;
    }

    private async Task ResumeAfterAsync(TimeSpan pause)
    {
        await Task.Delay(pause);
        lock (_lock)
        {
            _turns.IsPaused = false;
            ScheduleNext();
        }
    }

    /// <summary>Call it with the lock held. The turn goes to the end of the pool's queue, behind the requests of other learners.</summary>
    private void ScheduleNext()
    {
        if (_current is not null || !_turns.TryTake(Now, out var turn))
            return;
        (_current, _isDuringPause, _queuedAt) = (turn, _turns.IsPaused, Stopwatch.GetTimestamp());
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }
}
