using System.Diagnostics;

namespace KafkaQuiz.Load.Labs;

/// <summary>Guests with standard labs open, who each enter a command every 20 s.</summary>
internal sealed class LabHall(Uri server, int count, CancellationToken cancellationToken) : IAsyncDisposable
{
    public static readonly TimeSpan CommandInterval = TimeSpan.FromSeconds(20);

    public IReadOnlyList<OpenLab> Labs { get; } =
        [.. Enumerable.Range(0, count).Select(index => new OpenLab(server, LabScript.All[index % LabScript.All.Count]))];

    public Task OpenAsync()
    {
        var eightAtATime = new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = cancellationToken };
        return Parallel.ForEachAsync(Labs, eightAtATime, async (lab, cancel) => await lab.OpenAsync(cancel));
    }

    /// <summary>The commands of a round are spread evenly over the interval. Slow ticks do not delay the commands of others.</summary>
    /// <returns>The ticks of each of the <see cref="Labs"/>.</returns>
    public Task<Ticks[]> WorkAsync(TimeSpan duration)
    {
        int rounds = (int)Math.Ceiling(duration / CommandInterval);
        long began = Stopwatch.GetTimestamp();
        return Task.WhenAll(Labs.Select(async (lab, index) =>
        {
            var own = new Latencies();
            int missed = 0;
            for (int round = 0; round < rounds; round++)
            {
                var wait = (CommandInterval * (round + ((double)index / Labs.Count))) - Stopwatch.GetElapsedTime(began);
                if (wait > TimeSpan.Zero) await Task.Delay(wait, cancellationToken);
                var (startedAt, endedAt, isTicked) = await lab.RunCommandAsync(cancellationToken);
                own.Add(startedAt, endedAt);
                if (!isTicked) missed++;
            }

            return new Ticks(own, missed);
        }));
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var lab in Labs) await lab.DisposeAsync();
    }
}
