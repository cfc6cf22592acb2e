using System.Diagnostics;
using KafkaQuiz.Load.Exams;
using static System.FormattableString;

namespace KafkaQuiz.Load.Labs;

/// <summary>
/// An exam on a server that is full of labs. Of 1,000 open labs, 300 have a running consumer and 20 a runaway command, and 300 other
/// learners take the exam. Other sizes keep these shares. It writes a Markdown table with a row for this checkout and one
/// for the baseline.
/// </summary>
internal static class CrowdedRun
{
    /// <summary>1.5 GiB in hexadecimal: the heap that .NET gives itself in a container of 2 GiB.</summary>
    private const string HeapLimit = "60000000";

    private const string Server = "--bootstrap-server localhost:9092";
    private const string PerfTest = $"kafka-producer-perf-test.sh {Server} --topic t --num-records 1000000 --throughput -1";
    private const string Forever = "for i in {1..9999}; do";

    private const string Consumer = $"kafka-topics.sh {Server} --create --topic feed --partitions 3; "
        + $"kafka-console-consumer.sh {Server} --topic feed --group onlookers";

    private static readonly string[] Runaways =
    [
        $"{Forever} {PerfTest} --record-size 2000000; done 2> /dev/null",
        $"{Forever} seq 1000000; done | sort",
        $"for job in {{1..8}}; do {Forever} seq 1000000; done > /dev/null & done; wait",
        $"{Forever} {PerfTest} --record-size 1000 --command-property batch.size=1000000; done 2> /dev/null",
    ];

    /// <returns>False if a command of this checkout got no tick, or its exam had an error.</returns>
    public static async Task<bool> RunAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        // The servers inherit it.
        Environment.SetEnvironmentVariable("DOTNET_GCHeapHardLimit", HeapLimit);
        Console.WriteLine(
            "| server | labs | consumers | runaways | examinees | tick | missed ticks | tick beside a runaway | missed beside a runaway "
            + "| perf test of a lab | save | lost answers | cores | peak memory |");
        Console.WriteLine("|---|---|---|---|---|---|---|---|---|---|---|---|---|---|");
        bool isFlawless = await MeasureAsync("this checkout", options with { Baseline = null }, cancellationToken);
        if (options.Baseline is not null) await MeasureAsync("baseline", options, cancellationToken);
        return isFlawless;
    }

    private static async Task<bool> MeasureAsync(string name, LoadOptions options, CancellationToken cancellationToken)
    {
        int consumers = options.Learners * 3 / 10;
        int runaways = Math.Max(1, options.Learners / 50);
        var examOptions = options with { Scenarios = [Scenario.Exam], Learners = Math.Max(1, consumers) };

        await using var servers = await ExamServers.StartAsync(examOptions, cancellationToken);
        await using var hall = new LabHall(servers.Address, options.Learners, cancellationToken);
        Task<Ticks[]>? work = null;
        Task<string>? perfTests = null;
        var exam = await ExamRun.HoldAsync(examOptions, servers, BeginLabsAsync, cancellationToken);
        var labs = await work!;
        string perfTestTimes = await perfTests!;
        var (all, besideRunaway) = (Ticks.Merge(labs), Ticks.Merge(labs[^runaways..]));

        Console.WriteLine(
            Invariant($"| {name} | {options.Learners} | {consumers} | {runaways} | {exam.Learners} | {Describe(all)} | ")
            + Invariant($"{Describe(besideRunaway)} | {perfTestTimes} | {Describe(exam.Saves)} | {exam.Lost} | ")
            + Invariant($"{exam.ServerCpu / exam.Seconds:0.00} | {servers.PeakMemory / 1e6:0} MB |"));
        foreach (string error in exam.Errors.Distinct()) Console.Error.WriteLine(error);
        return all.Missed == 0 && exam.IsFlawless;

        async Task BeginLabsAsync()
        {
            var clock = Stopwatch.StartNew();
            await hall.OpenAsync();
            foreach (var lab in hall.Labs.Take(consumers)) await lab.EnterInSecondTerminalAsync(Consumer, cancellationToken);
            Console.Error.WriteLine(Invariant($"워밍업 / warming up, after {clock.Elapsed.TotalSeconds:0} s of opening labs"));
            await hall.WorkAsync(LabHall.CommandInterval);

            foreach (var (index, lab) in hall.Labs.TakeLast(runaways).Index())
            {
                // Typed ahead many times, so that the next one starts when a budget has ended the last.
                string lines = string.Join('\n', Enumerable.Repeat(Runaways[index % Runaways.Length], 50));
                await lab.EnterInSecondTerminalAsync(lines, cancellationToken);
            }

            var duration = TimeSpan.FromSeconds(options.Seconds);
            work = hall.WorkAsync(duration);
            perfTests = HeavyCommands.MeasureDuringAsync(duration, hall.Labs.Skip(consumers).SkipLast(runaways), cancellationToken);
        }
    }

    private static string Describe(Ticks ticks) => Invariant($"{Describe(ticks.Times)} | {ticks.Missed} of {ticks.Times.Count}");

    private static string Describe(Latencies times) =>
        Invariant($"p50 {times.Percentile(0.5):0}, p95 {times.Percentile(0.95):0}, max {times.Percentile(1):0} ms");
}
