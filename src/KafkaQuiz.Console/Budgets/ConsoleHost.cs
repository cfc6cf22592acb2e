using System.Diagnostics;

namespace KafkaQuiz.Console.Budgets;

/// <summary>What the commands of all learners on a server may use together, and where their failures are reported. Thread-safe.</summary>
/// <param name="memoryLimit">Bytes that running commands may hold.</param>
/// <param name="cores">Processor cores that long computations share. Short commands are never delayed.</param>
public sealed class ConsoleHost(long memoryLimit, double cores)
{
    /// <summary>Enough for ordinary commands, which must work however much other learners hold.</summary>
    private const long GuaranteedMemory = 2 * 1024 * 1024;

    /// <summary>A paused terminal must still react to Ctrl+C, and its consumers must keep their sessions.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private TimeSpan _bookedUntil = TimeSpan.MinValue;
    private long _memoryUsed;
    private int _stuckCommands;

    /// <summary>Raised when a command ignores the request to stop, or runs into a bug.</summary>
    public event Action<CommandFailure>? CommandFailed;

    /// <summary>Whether a learner who runs the given number of Kafka's tools may open another socket. By default, always.</summary>
    public Func<int, bool> AllowsConnection { get; init; } = _ => true;

    /// <summary>Whether the server is short of CPU time. Long computations then get a quarter as much. By default, never.</summary>
    public Func<bool> IsOverloaded { get; init; } = () => false;

    /// <summary>Commands that were abandoned and still run.</summary>
    public int StuckCommands => Volatile.Read(ref _stuckCommands);

    /// <summary>A learner may hold no more than remains free, so the largest users are refused first.</summary>
    internal bool HasRoom(long bytes, long learnerTotal) =>
        learnerTotal <= Math.Max(GuaranteedMemory, memoryLimit - Interlocked.Read(ref _memoryUsed) - bytes);

    internal void AddMemory(long bytes) => Interlocked.Add(ref _memoryUsed, bytes);

    /// <summary>Books CPU time that a long computation has just used.</summary>
    /// <returns>How long it must pause, so that all of them together stay within their cores.</returns>
    internal TimeSpan Book(TimeSpan used)
    {
        double available = IsOverloaded() ? cores / 4 : cores;
        lock (_lock)
        {
            var now = _clock.Elapsed;
            var start = _bookedUntil > now - used ? _bookedUntil : now - used;
            var end = start + (used / available);
            _bookedUntil = end < now + MaxPause ? end : now + MaxPause;
            return _bookedUntil - now;
        }
    }

    internal void Report(CommandFailure failure) => CommandFailed?.Invoke(failure);

    internal async Task TrackStuckAsync(Task command)
    {
        Interlocked.Increment(ref _stuckCommands);
        await command.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Interlocked.Decrement(ref _stuckCommands);
    }
}

/// <summary>A command that did not end properly.</summary>
/// <param name="Owner">The <see cref="ConsoleBudget.Owner"/> of its terminal.</param>
/// <param name="Command">The name of the command that its line started last. Arguments may hold passwords, and are left out.</param>
/// <param name="Error">Null if it did not stop when asked.</param>
public sealed record CommandFailure(string Owner, string Command, Exception? Error);
