namespace KafkaQuiz.Labs.Relay;

/// <summary>
/// Tells a silent cluster from a silent relay. Some checks take a missing response as evidence, such as that no controller is left, so
/// a snapshot during which the learner's network stalled must not be graded.
/// </summary>
internal static class RelayMonitor
{
    /// <summary>A snapshot that takes less than this has not waited for any timeout.</summary>
    private static readonly TimeSpan FirstPingAfter = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan BetweenPings = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// A ping gets this share of a request's timeout. With the pauses above, it fails in any stall that a request can fail in.
    /// </summary>
    private const double PingShare = 0.625;

    /// <summary>Waits for <paramref name="work"/>, without throwing its exception.</summary>
    /// <returns>Whether the relay was connected and responsive all the while. True without a relay.</returns>
    public static async Task<bool> WasResponsiveAsync(RelayLink? relay, Task work, CancellationToken cancel)
    {
        bool isResponsive = true;
        for (var pause = FirstPingAfter; relay is not null && isResponsive; pause = BetweenPings)
        {
            await work.WaitAsync(pause, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (work.IsCompleted || cancel.IsCancellationRequested) break;
            var ping = relay.PingAsync(relay.Policy.Timeouts.Request * PingShare, CancellationToken.None);
            // A ping that was still on its way when the work ended is not late, and waiting for it would delay every verdict.
            isResponsive = (await Task.WhenAny(work, ping) == work && !ping.IsCompleted) || await ping;
        }

        await work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return isResponsive && relay is not { Closed.IsCompleted: true };
    }
}
