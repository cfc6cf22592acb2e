using System.Diagnostics;
using static System.FormattableString;

namespace KafkaQuiz.Load.Labs;

/// <summary>
/// Opens standard labs on practice clusters, enters a command in each every 20 s, and then leaves them idle. It writes a Markdown table
/// with a row for this checkout and one for the baseline.
/// </summary>
internal sealed class LabsRun(ServerProcess server, LoadOptions options, CancellationToken cancellationToken) : IAsyncDisposable
{
    /// <summary>Versions that poll every lab run 250 practice clusters by default, and watch at most 400 labs.</summary>
    private const int MaxBaselineLabs = 200;

    private static readonly TimeSpan CommandInterval = TimeSpan.FromSeconds(20);

    /// <summary>A changed cluster is saved within a minute, which is a cost of the work and not of being idle.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(65);

    private static readonly TimeSpan IdleTime = TimeSpan.FromSeconds(30);

    private readonly List<OpenLab> _labs = [];

    /// <returns>False if a command got no tick.</returns>
    public static async Task<bool> RunAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        Console.WriteLine("| server | labs | tick p50 | p95 | max | missed ticks | cores at work | idle CPU per lab | peak memory |");
        Console.WriteLine("|---|---|---|---|---|---|---|---|---|");
        bool isComplete = await RunAsync("this checkout", null, options.Learners, options, cancellationToken);
        if (options.Baseline is { } baseline)
            isComplete &= await RunAsync("baseline", baseline, Math.Min(options.Learners, MaxBaselineLabs), options, cancellationToken);
        return isComplete;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var lab in _labs) await lab.DisposeAsync();
    }

    private static async Task<bool> RunAsync(string name, string? checkout, int count, LoadOptions options, CancellationToken cancel)
    {
        await using var server = await ServerProcess.StartAsync("", checkout, cancel);
        Console.Error.WriteLine($"server {server.Url} (pid {server.Id})");
        await using var run = new LabsRun(server, options, cancel);
        return await run.MeasureAsync(name, count);
    }

    private async Task<bool> MeasureAsync(string name, int count)
    {
        _labs.AddRange(Enumerable.Range(0, count).Select(index => new OpenLab(server.Url, LabScript.All[index % LabScript.All.Count])));
        var eightAtATime = new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(_labs, eightAtATime, async (lab, cancel) => await lab.OpenAsync(cancel));

        Console.Error.WriteLine("워밍업 / warming up");
        await WorkAsync(rounds: 1);

        Console.Error.WriteLine("명령 측정 / measuring commands");
        int rounds = (int)Math.Ceiling(options.Seconds / CommandInterval.TotalSeconds);
        var workStart = ReadClocks();
        var (ticks, missed) = await WorkAsync(rounds);
        double workingCores = CoresSince(workStart);

        Console.Error.WriteLine("유휴 상태 측정 / measuring idle labs");
        await Task.Delay(Rest, cancellationToken);
        var idleStart = ReadClocks();
        await Task.Delay(IdleTime, cancellationToken);
        double idleMilliseconds = CoresSince(idleStart) * 1000 / count;

        string latencies = Invariant($"{ticks.Percentile(0.5):0} ms | {ticks.Percentile(0.95):0} ms | {ticks.Percentile(1):0} ms");
        string costs = Invariant($"{workingCores:0.00} | {idleMilliseconds:0.000} ms/s | {server.PeakMemory / 1_000_000} MB");
        Console.WriteLine(Invariant($"| {name} | {count} | {latencies} | {missed} of {ticks.Count} | {costs} |"));
        return missed == 0;
    }

    /// <summary>The commands of a round are spread evenly over the interval. Slow ticks do not delay the commands of others.</summary>
    private async Task<(Latencies Ticks, int Missed)> WorkAsync(int rounds)
    {
        long began = Stopwatch.GetTimestamp();
        int missed = 0;
        var ticks = await Task.WhenAll(_labs.Select(async (lab, index) =>
        {
            var own = new Latencies();
            for (int round = 0; round < rounds; round++)
            {
                var wait = (CommandInterval * (round + ((double)index / _labs.Count))) - Stopwatch.GetElapsedTime(began);
                if (wait > TimeSpan.Zero) await Task.Delay(wait, cancellationToken);
                var (startedAt, endedAt, isTicked) = await lab.RunCommandAsync(cancellationToken);
                own.Add(startedAt, endedAt);
                if (!isTicked) Interlocked.Increment(ref missed);
            }

            return own;
        }));
        return (Latencies.Merge(ticks), missed);
    }

    private (TimeSpan Processor, long Timestamp) ReadClocks() => (server.ProcessorTime, Stopwatch.GetTimestamp());

    private double CoresSince((TimeSpan Processor, long Timestamp) start) =>
        (server.ProcessorTime - start.Processor) / Stopwatch.GetElapsedTime(start.Timestamp);
}
