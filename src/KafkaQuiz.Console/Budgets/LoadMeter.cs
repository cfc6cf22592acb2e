namespace KafkaQuiz.Console.Budgets;

/// <summary>How short of CPU time the server is.</summary>
internal enum ServerLoad
{
    Idle,

    /// <summary>Commands wait for threads, perhaps only behind each other, or other work has piled up for a moment.</summary>
    Busy,

    /// <summary>Both were true lately, so commands have been delaying other learners.</summary>
    Crowded,
}

/// <summary>
/// Judges the load by how long the turns of commands wait for a thread. Pages and gradings wait in the same queue, and a tick passes it
/// many times. Thread-safe.
/// </summary>
internal sealed class LoadMeter
{
    /// <summary>The average is over about this many turns.</summary>
    private const int Turns = 32;

    /// <summary>An idle server takes microseconds.</summary>
    private static readonly TimeSpan LongWait = TimeSpan.FromMilliseconds(5);

    /// <summary>A longer wait counts as this much, so that one pause of the garbage collector does not make the server busy.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(50);

    /// <summary>The average fades without turns too, so that a rush that is over slows nobody.</summary>
    private static readonly TimeSpan HalfLife = TimeSpan.FromSeconds(1);

    /// <summary>Pacing shortens the waits at once. If it ended with them, runaways would crowd the server again every second.</summary>
    private static readonly TimeSpan CrowdedFor = TimeSpan.FromSeconds(20);

    private readonly Lock _lock = new();
    private double _averageTicks;
    private TimeSpan _addedAt;
    private TimeSpan _crowdedUntil;

    /// <param name="wait">How long a turn has waited for its thread.</param>
    /// <param name="hasBacklog">Whether other work has piled up.</param>
    /// <param name="now">The time since any fixed moment.</param>
    public ServerLoad Add(TimeSpan wait, bool hasBacklog, TimeSpan now)
    {
        lock (_lock)
        {
            if (now > _addedAt)
            {
                _averageTicks *= Math.Pow(0.5, (now - _addedAt) / HalfLife);
                _addedAt = now;
            }

            _averageTicks += (Math.Min(wait.Ticks, MaxWait.Ticks) - _averageTicks) / Turns;
            bool hasLongWaits = _averageTicks > LongWait.Ticks;
            if (hasLongWaits && hasBacklog)
                _crowdedUntil = now + CrowdedFor;
            if (now < _crowdedUntil)
                return ServerLoad.Crowded;
            return hasLongWaits || hasBacklog ? ServerLoad.Busy : ServerLoad.Idle;
        }
    }
}
