namespace KafkaQuiz.Console.Budgets;

/// <summary>A share of the server's cores that the commands of several learners take turns at. Thread-safe.</summary>
internal sealed class CpuShare
{
    /// <summary>A paused terminal must still react to Ctrl+C, and its consumers must keep their sessions.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private TimeSpan _bookedUntil = TimeSpan.MinValue;

    /// <summary>Books CPU time that a command has just used.</summary>
    /// <returns>How long it must pause, so that all together stay within the cores.</returns>
    public TimeSpan Book(TimeSpan used, double cores, TimeSpan now)
    {
        lock (_lock)
        {
            var start = _bookedUntil > now - used ? _bookedUntil : now - used;
            var end = start + (used / cores);
            _bookedUntil = end < now + MaxPause ? end : now + MaxPause;
            return _bookedUntil - now;
        }
    }
}
