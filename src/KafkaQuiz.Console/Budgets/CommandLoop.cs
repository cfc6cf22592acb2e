using System.Collections.Concurrent;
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

    private readonly ConcurrentQueue<(CommandProcess Process, SendOrPostCallback Work, object? State)> _turns = new();
    private int _waiting;
    private long _queuedAt;
    private long _turnStartedAt;
    private TimeSpan _cpuAtTurnStart;
    private TimeSpan _unbooked;

    public bool IsSliceOver => Stopwatch.GetElapsedTime(_turnStartedAt) > TimeSlice;

    /// <summary>The wall clock is asked first, because it is far cheaper.</summary>
    public bool IsTurnTooLong => Stopwatch.GetElapsedTime(_turnStartedAt) > MaxTurn && ThreadClock.Read() - _cpuAtTurnStart > MaxTurn;

    public void Enqueue(CommandProcess process, SendOrPostCallback work, object? state)
    {
        _turns.Enqueue((process, work, state));
        if (Interlocked.Increment(ref _waiting) == 1)
            Schedule();
    }

    void IThreadPoolWorkItem.Execute()
    {
        _turns.TryDequeue(out var turn);
        _turnStartedAt = Stopwatch.GetTimestamp();
        _cpuAtTurnStart = ThreadClock.Read();
        SynchronizationContext.SetSynchronizationContext(turn.Process);
        turn.Work(turn.State);
        SynchronizationContext.SetSynchronizationContext(null);

        var pause = Charge(turn.Process, ThreadClock.Read() - _cpuAtTurnStart);
        if (pause > TimeSpan.Zero)
            _ = ContinueAfterAsync(pause);
        else
            Continue();
    }

    /// <returns>How long the loop must pause.</returns>
    private TimeSpan Charge(CommandProcess process, TimeSpan used)
    {
        var (isPaced, isSpent) = budget.ChargeCpu(used, Stopwatch.GetElapsedTime(_queuedAt));
        if (isSpent)
            process.Overdraw(used);
        if (!isPaced || budget.Host is not { } host)
            return TimeSpan.Zero;

        // Short turns are booked together: a request takes many of them, and must not pause after each.
        _unbooked += used;
        if (_unbooked < TimeSlice)
            return TimeSpan.Zero;
        var pause = host.Book(_unbooked);
        _unbooked = TimeSpan.Zero;
        budget.Pause(pause);
        return pause;
    }

    private async Task ContinueAfterAsync(TimeSpan pause)
    {
        await Task.Delay(pause);
        Continue();
    }

    /// <summary>The next turn goes to the end of the pool's queue, behind the requests of other learners.</summary>
    private void Continue()
    {
        if (Interlocked.Decrement(ref _waiting) > 0)
            Schedule();
    }

    private void Schedule()
    {
        _queuedAt = Stopwatch.GetTimestamp();
        ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }
}
