namespace KafkaQuiz.Console.Budgets;

/// <summary>What one turn of a command has cost the server.</summary>
/// <param name="CpuTime">Of the thread that ran it.</param>
/// <param name="AllocatedBytes">By that thread.</param>
/// <param name="IsServerBusy">Whether others are waiting for the cores.</param>
internal readonly record struct TurnCost(TimeSpan CpuTime, long AllocatedBytes = 0, bool IsServerBusy = false)
{
    /// <summary>About what the garbage collector and the broker's copy of records take on a server with a thousand labs.</summary>
    private static readonly TimeSpan PerMegabyte = TimeSpan.FromMilliseconds(1);

    /// <summary>
    /// The time by which commands are paced. A producer causes more work on other threads than it does on its own, so on a busy server
    /// its allocations count too. They never count towards the limit that ends a command.
    /// </summary>
    public TimeSpan Total => IsServerBusy ? CpuTime + (PerMegabyte * (AllocatedBytes / 1e6)) : CpuTime;
}
