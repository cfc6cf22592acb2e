using System.Diagnostics;

namespace KafkaQuiz.Console.Budgets;

/// <summary>What the commands of all learners on a server may use together, and where their failures are reported. Thread-safe.</summary>
/// <param name="memoryLimit">Bytes that running commands may hold.</param>
/// <param name="cores">Processor cores that long computations share. Short commands are never paced.</param>
public sealed class ConsoleHost(long memoryLimit, double cores)
{
    /// <summary>Enough for ordinary commands, which must work however much other learners hold.</summary>
    private const long GuaranteedMemory = 2 * 1024 * 1024;

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly LoadMeter _load = new();
    private readonly CpuShare _sustained = new();

    /// <summary>Apart from <see cref="_sustained"/>, so that a command of a tenth of a second does not queue behind runaways.</summary>
    private readonly CpuShare _bursts = new();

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

    /// <summary>Notes how long a turn has waited for its thread.</summary>
    internal ServerLoad NoteThreadWait(TimeSpan wait) => _load.Add(wait, IsOverloaded(), _clock.Elapsed);

    /// <summary>Books what a computation has just cost.</summary>
    /// <returns>How long it must pause, so that all of its kind together stay within their cores.</returns>
    internal TimeSpan Book(TimeSpan cost, CpuDemand demand, ServerLoad load) => demand == CpuDemand.Sustained
        ? _sustained.Book(cost, load == ServerLoad.Idle ? cores : cores / 4, _clock.Elapsed)
        : _bursts.Book(cost, load == ServerLoad.Crowded ? cores / 4 : cores, _clock.Elapsed);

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
