namespace KafkaQuiz.Console.Budgets;

/// <summary>
/// How long the turns of commands have lately waited for a thread. Pages and gradings wait in the same queue, and a tick passes it about
/// a hundred times. Thread-safe.
/// </summary>
internal sealed class ThreadWaits
{
    /// <summary>The average is over about this many turns, so that one pause of the garbage collector does not count.</summary>
    private const int Turns = 32;

    /// <summary>An idle server takes microseconds.</summary>
    private static readonly TimeSpan LongWait = TimeSpan.FromMilliseconds(5);

    /// <summary>The average fades without turns too, so that a rush that is over slows nobody.</summary>
    private static readonly TimeSpan HalfLife = TimeSpan.FromSeconds(1);

    private readonly Lock _lock = new();
    private double _averageTicks;
    private TimeSpan _addedAt;

    /// <returns>Whether the waits are long.</returns>
    public bool Add(TimeSpan wait, TimeSpan now)
    {
        lock (_lock)
        {
            if (now > _addedAt)
            {
                _averageTicks *= Math.Pow(0.5, (now - _addedAt) / HalfLife);
                _addedAt = now;
            }

            _averageTicks += (wait.Ticks - _averageTicks) / Turns;
            return _averageTicks > LongWait.Ticks;
        }
    }
}
