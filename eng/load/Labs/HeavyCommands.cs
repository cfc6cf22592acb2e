using KafkaQuiz.Load.Targets;
using static System.FormattableString;

namespace KafkaQuiz.Load.Labs;

/// <summary>Times commands that are heavy but end, to show what the pacing of runaways costs other learners.</summary>
internal static class HeavyCommands
{
    private const int Runs = 3;
    private const string Target = "--bootstrap-server localhost:9092 --topic heavy";
    private const string PerfTest = $"kafka-producer-perf-test.sh {Target} --throughput -1";

    /// <summary>The perf test that the course's labs ask for most often.</summary>
    private const string PerfTestOfLabs = $"{PerfTest} --num-records 24000 --record-size 1024";

    private static readonly (string Name, string Line)[] All =
    [
        ("perf test, 30,000 × 1 kB", $"{PerfTest} --num-records 30000 --record-size 1000"),
        ("perf test, 400,000 × 100 B", $"{PerfTest} --num-records 400000 --record-size 100"),
        ("300,000 lines produced", $"seq 300000 | kafka-console-producer.sh {Target}"),
    ];

    /// <summary>The head of a Markdown table's columns.</summary>
    public static string Names => string.Join(" | ", All.Select(command => command.Name));

    public static int Count => All.Length;

    /// <summary>Three learners each start a lab's perf test, after a quarter, half and three quarters of the other work.</summary>
    /// <returns>The time of each, as a cell of a Markdown table.</returns>
    public static async Task<string> MeasureDuringAsync(TimeSpan work, IEnumerable<OpenLab> labs, CancellationToken cancellationToken)
    {
        string[] times = await Task.WhenAll(labs.Take(Runs).Select(async (lab, index) =>
        {
            await Task.Delay(work * (index + 1) / (Runs + 1), cancellationToken);
            try
            {
                var time = await lab.RunInSecondTerminalAsync(PerfTestOfLabs, cancellationToken);
                return Invariant($"{time.TotalSeconds:0.0} s");
            }
            catch (Exception error) when (error is TimeoutException or InvalidOperationException)
            {
                return error is TimeoutException ? "over a minute" : "failed";
            }
        }));
        return string.Join(", ", times);
    }

    /// <summary>On an idle server. Each run is another learner's, so that it begins with a whole budget and an empty cluster.</summary>
    /// <returns>The median time of each command, as the cells of a Markdown table.</returns>
    public static async Task<string> MeasureAsync(IReadOnlyList<OpenLab> labs, CancellationToken cancellationToken)
    {
        if (labs.Count < Runs * Count) return string.Join(" | ", All.Select(_ => Invariant($"needs {Runs * Count} labs")));
        var unused = new Queue<OpenLab>(labs);
        var cells = new List<string>();
        foreach (var (_, line) in All)
        {
            var times = new List<double>();
            for (int run = 0; run < Runs; run++)
                times.Add((await unused.Dequeue().RunInSecondTerminalAsync(line, cancellationToken)).TotalMilliseconds);
            cells.Add(Invariant($"{TargetsRun.Median(times):0} ms"));
        }

        return string.Join(" | ", cells);
    }
}
