using System.Diagnostics;

namespace KafkaQuiz.Console.Budgets;

/// <summary>The memory and CPU time that one learner's terminals and jobs share. Thread-safe.</summary>
public sealed class ConsoleBudget
{
    /// <summary>Each of Kafka's tools holds connections, which count towards the server's open files.</summary>
    internal const int MaxTools = 24;

    /// <summary>Used CPU time is given back at this share of the real time in which no command runs, is queued or is paused.</summary>
    internal const double RefillRate = 0.05;

    /// <summary>What small commands may hold beyond what the host has granted, so that they work beside a runaway that holds much.</summary>
    internal const long SmallReserve = 256 * 1024;

    private readonly Lock _lock = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly DemandMeter _demand = new();
    private TimeSpan _cpuUsed;
    private TimeSpan _refillFrom;
    private long _memoryUsed;
    private long _memoryGranted;
    private int _tools;
    private int _hostRefusals;

    /// <summary>Bytes that running commands may hold in pipes, buffers and expanded words. Default 64 MiB.</summary>
    public long Memory { get; init; } = 64 * 1024 * 1024;

    /// <summary>CPU time that commands may use in a row; three seconds are given back every idle minute. Default 30 seconds.</summary>
    public TimeSpan CpuTime { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Further limits, shared with other learners. Without a host nothing is paced, and a command's bug is thrown.</summary>
    public ConsoleHost? Host { get; init; }

    /// <summary>Identifies the learner in the host's log.</summary>
    public string Owner { get; init; } = "";

    /// <summary>Bytes held now.</summary>
    public long MemoryUsed => Interlocked.Read(ref _memoryUsed);

    /// <summary>How often the host had no memory or socket for a command that was within this budget.</summary>
    public int HostRefusals => Volatile.Read(ref _hostRefusals);

    internal bool AllowsConnection()
    {
        if (Host is null || Host.AllowsConnection(Volatile.Read(ref _tools)))
            return true;
        Interlocked.Increment(ref _hostRefusals);
        return false;
    }

    /// <param name="bytes">Negative to give memory back.</param>
    /// <param name="isSmall">Whether the command may use the <see cref="SmallReserve"/>.</param>
    /// <exception cref="BudgetExceededException">There is no room, and nothing was added.</exception>
    internal void AddMemory(long bytes, bool isSmall = false)
    {
        lock (_lock)
        {
            long total = _memoryUsed + bytes;
            if (bytes > 0 && total > Memory)
                throw BudgetExceededException.ForMemory(Memory);
            if (bytes <= 0)
            {
                _memoryGranted = Math.Min(_memoryGranted, total);
            }
            else if (Host?.HasRoom(bytes, total) != false)
            {
                _memoryGranted = total;
            }
            else if (!isSmall || total > _memoryGranted + SmallReserve)
            {
                Interlocked.Increment(ref _hostRefusals);
                throw BudgetExceededException.ForServerMemory();
            }

            _memoryUsed = total;
            Host?.AddMemory(bytes);
        }
    }

    /// <param name="turn">What a turn has cost.</param>
    /// <param name="sinceQueued">
    /// The time since that turn began to wait for a thread, for which nothing is given back. Otherwise runaway commands would never be
    /// paced on a busy server, where they wait far longer than they run.
    /// </param>
    /// <returns>The learner's demand, and whether the whole budget is used up.</returns>
    internal (CpuDemand Demand, bool IsSpent) ChargeCpu(TurnCost turn, TimeSpan sinceQueued = default)
    {
        lock (_lock)
        {
            var now = _clock.Elapsed;
            var idle = now - sinceQueued > _refillFrom ? now - sinceQueued - _refillFrom : TimeSpan.Zero;
            if (now > _refillFrom)
                _refillFrom = now;

            var refill = idle * RefillRate;
            var total = (_cpuUsed > refill ? _cpuUsed - refill : TimeSpan.Zero) + turn.CpuTime;
            _cpuUsed = total < CpuTime ? total : CpuTime;
            return (_demand.Add(turn, idle, CpuTime), total >= CpuTime);
        }
    }

    /// <summary>
    /// Gives nothing back during a pause that begins now. Otherwise each of many runaway commands would regain its burst while it waits,
    /// and together they would use several times the cores that the host allows.
    /// </summary>
    internal void Pause(TimeSpan pause)
    {
        lock (_lock)
            _refillFrom = _clock.Elapsed + pause;
    }

    /// <exception cref="BudgetExceededException">Too many tools run already.</exception>
    internal void StartTool()
    {
        if (Interlocked.Increment(ref _tools) <= MaxTools)
            return;
        EndTool();
        throw BudgetExceededException.ForTools();
    }

    internal void EndTool() => Interlocked.Decrement(ref _tools);
}
