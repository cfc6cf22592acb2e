using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;

namespace KafkaQuiz.Load.Exams;

/// <summary>Follows an exam page's time as js/clock-feed.js does. Pages of older versions name no stream, and poll.</summary>
internal sealed class PageClock(SiteBrowser browser, Random random)
{
    private static readonly TimeSpan FirstRetrySpread = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxRetrySpread = TimeSpan.FromMinutes(2);

    /// <summary>The server's last answer sets it.</summary>
    private TimeSpan pollInterval = TimeSpan.FromSeconds(4);

    /// <summary>When a lost stream worked again.</summary>
    public ConcurrentQueue<long> Reconnects { get; } = new();

    /// <param name="stream">Address of the page's stream; null if it has none.</param>
    /// <param name="poll">The API path to poll.</param>
    /// <param name="hear">Gets each state.</param>
    /// <param name="left">The learner has left the page.</param>
    public async Task FollowAsync(string? stream, string poll, Action<JsonElement> hear, CancellationToken left)
    {
        if (stream is null)
        {
            await PollAsync(poll, hear, left);
            return;
        }

        int failures = 0;
        for (bool isRetry = false; !left.IsCancellationRequested; isRetry = true)
        {
            bool hasWorked = await ListenAsync(stream, hear, isRetry, left);
            if (hasWorked) failures = 0;
            double spread = Math.Min(FirstRetrySpread.TotalSeconds * Math.Pow(2, failures++), MaxRetrySpread.TotalSeconds);
            using var retry = CancellationTokenSource.CreateLinkedTokenSource(left);
            retry.CancelAfter(TimeSpan.FromSeconds(1 + (random.NextDouble() * spread)));
            if (hasWorked) await Task.Delay(Timeout.Infinite, retry.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            else await PollAsync(poll, hear, retry.Token);
        }
    }

    /// <returns>Whether an event came before the stream ended.</returns>
    private async Task<bool> ListenAsync(string stream, Action<JsonElement> hear, bool isRetry, CancellationToken left)
    {
        const string Data = "data: ";
        bool hasWorked = false;
        try
        {
            await foreach (string line in browser.FollowAsync(stream, left))
            {
                // A heartbeat holds a string.
                if (!line.StartsWith(Data + "{", StringComparison.Ordinal)) continue;
                if (isRetry && !hasWorked) Reconnects.Enqueue(Stopwatch.GetTimestamp());
                hasWorked = true;
                hear(JsonSerializer.Deserialize<JsonElement>(line.AsSpan(Data.Length)));
            }
        }
        catch (Exception fault) when (fault is HttpRequestException or IOException or OperationCanceledException)
        {
            // The server went away, or the learner did.
        }

        return hasWorked;
    }

    private async Task PollAsync(string poll, Action<JsonElement> hear, CancellationToken until)
    {
        while (!until.IsCancellationRequested)
        {
            try
            {
                await Task.Delay(pollInterval, until);
                var clock = await browser.CallAsync(HttpMethod.Get, poll, null, until);
                if (clock.TryGetProperty("pollAfterSeconds", out var seconds)) pollInterval = TimeSpan.FromSeconds(seconds.GetInt32());
                hear(clock);
            }
            catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException)
            {
                // The next one may come through.
            }
        }
    }
}
