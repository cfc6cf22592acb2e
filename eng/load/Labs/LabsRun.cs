using System.Diagnostics;
using static System.FormattableString;

namespace KafkaQuiz.Load.Labs;

/// <summary>
/// Opens standard labs on practice clusters, enters a command in each every 20 s, and then leaves them idle. It writes a Markdown table
/// with a row for this checkout and one for the baseline.
/// </summary>
internal sealed class LabsRun(ServerProcess server, LoadOptions options, CancellationToken cancellationToken)
{
    /// <summary>A changed cluster is saved within a minute, which is a cost of the work and not of being idle.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(65);

    private static readonly TimeSpan IdleTime = TimeSpan.FromSeconds(30);

    /// <returns>False if a command got no tick.</returns>
    public static async Task<bool> RunAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        Console.WriteLine(
            "| server | labs | tick p50 | p95 | max | missed ticks | cores at work | idle CPU per lab | peak memory | "
            + $"{HeavyCommands.Names} |");
        Console.WriteLine("|---|---|---|---|---|---|---|---|---|" + string.Concat(Enumerable.Repeat("---|", HeavyCommands.Count)));
        bool isComplete = await RunAsync("this checkout", null, options.Learners, options, cancellationToken);
        if (options.Baseline is { } baseline)
            isComplete &= await RunAsync("baseline", baseline, options.Learners, options, cancellationToken);
        return isComplete;
    }

    private static async Task<bool> RunAsync(string name, string? checkout, int count, LoadOptions options, CancellationToken cancel)
    {
        await using var server = await ServerProcess.StartAsync("", checkout, cancel);
        Console.Error.WriteLine($"server {server.Url} (pid {server.Id})");
        var run = new LabsRun(server, options, cancel);
        return await run.MeasureAsync(name, count);
    }

    private async Task<bool> MeasureAsync(string name, int count)
    {
        await using var hall = new LabHall(server.Url, count, cancellationToken);
        await hall.OpenAsync();

        Console.Error.WriteLine("워밍업 / warming up");
        await hall.WorkAsync(LabHall.CommandInterval);

        Console.Error.WriteLine("명령 측정 / measuring commands");
        var workStart = ReadClocks();
        var (ticks, missed) = Ticks.Merge(await hall.WorkAsync(TimeSpan.FromSeconds(options.Seconds)));
        double workingCores = CoresSince(workStart);

        Console.Error.WriteLine("유휴 상태 측정 / measuring idle labs");
        await Task.Delay(Rest, cancellationToken);
        var idleStart = ReadClocks();
        await Task.Delay(IdleTime, cancellationToken);
        double idleMilliseconds = CoresSince(idleStart) * 1000 / count;

        string latencies = Invariant($"{ticks.Percentile(0.5):0} ms | {ticks.Percentile(0.95):0} ms | {ticks.Percentile(1):0} ms");
        string costs = Invariant($"{workingCores:0.00} | {idleMilliseconds:0.000} ms/s | {server.PeakMemory / 1_000_000} MB");

        // Last, because their records would count towards the peak memory.
        Console.Error.WriteLine("무거운 명령 측정 / measuring heavy commands");
        string heavy = await HeavyCommands.MeasureAsync(hall.Labs, cancellationToken);
        Console.WriteLine(Invariant($"| {name} | {count} | {latencies} | {missed} of {ticks.Count} | {costs} | {heavy} |"));
        return missed == 0;
    }

    private (TimeSpan Processor, long Timestamp) ReadClocks() => (server.ProcessorTime, Stopwatch.GetTimestamp());

    private double CoresSince((TimeSpan Processor, long Timestamp) start) =>
        (server.ProcessorTime - start.Processor) / Stopwatch.GetElapsedTime(start.Timestamp);
}
