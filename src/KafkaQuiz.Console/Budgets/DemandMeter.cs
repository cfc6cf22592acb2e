namespace KafkaQuiz.Console.Budgets;

/// <summary>Sums up what one learner's commands cost, and lets the sum drain while they are idle. Not thread-safe.</summary>
internal sealed class DemandMeter
{
    /// <summary>A sum up to this is <see cref="CpuDemand.Low"/>. Kafka's tools need a few milliseconds.</summary>
    public static readonly TimeSpan ShortCommand = TimeSpan.FromMilliseconds(50);

    /// <summary>A sum above this is <see cref="CpuDemand.Sustained"/>.</summary>
    private static readonly TimeSpan Burst = TimeSpan.FromMilliseconds(300);

    /// <summary>
    /// Waiting for a broker counts as idle, and takes long on a busy server. At the usual rate, an endless producer would never be paced
    /// there.
    /// </summary>
    private const double BusyDrainRate = ConsoleBudget.RefillRate / 5;

    private TimeSpan _sum;

    /// <param name="turn">The turn that has just ended.</param>
    /// <param name="idle">The time since the one before it in which no command was queued or paused.</param>
    /// <param name="max">The sum grows no further, so that it can drain in a bounded time.</param>
    public CpuDemand Add(TurnCost turn, TimeSpan idle, TimeSpan max)
    {
        var drained = idle * (turn.IsServerBusy ? BusyDrainRate : ConsoleBudget.RefillRate);
        var sum = (_sum > drained ? _sum - drained : TimeSpan.Zero) + turn.Total;
        _sum = sum < max ? sum : max;
        return sum > Burst ? CpuDemand.Sustained : sum > ShortCommand ? CpuDemand.Burst : CpuDemand.Low;
    }

    public static bool IsPaced(CpuDemand demand, bool isServerBusy) =>
        demand == CpuDemand.Sustained || (demand == CpuDemand.Burst && isServerBusy);
}
