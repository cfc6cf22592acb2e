namespace KafkaQuiz.Console.PerfTest;

/// <summary>ThroughputThrottler: delays so that a rate is not exceeded.</summary>
/// <param name="perSecond">Negative for no limit; 0 waits for ever.</param>
internal sealed class Throttle(TimeProvider time, double perSecond)
{
    /// <summary>Longer than any command runs, and short enough for a timer.</summary>
    private const int MaxSeconds = 40 * 86400;

    private readonly long _start = time.GetTimestamp();

    /// <summary>Waits after the record of this number, counted from 0.</summary>
    public Task DelayAsync(long record, CancellationToken cancel)
    {
        if (perSecond is < 0 or double.NaN)
            return Task.CompletedTask;
        if (perSecond == 0)
            return Task.Delay(System.Threading.Timeout.InfiniteTimeSpan, time, cancel);
        var ahead = TimeSpan.FromSeconds(Math.Min((record + 1) / perSecond, MaxSeconds)) - time.GetElapsedTime(_start);
        // As the tool does, short sleeps are gathered.
        return ahead > TimeSpan.FromMilliseconds(2) ? Task.Delay(ahead, time, cancel) : Task.CompletedTask;
    }
}
