using KafkaQuiz.Load.Targets;
using static System.FormattableString;

namespace KafkaQuiz.Load.Labs;

/// <summary>Times commands that are heavy but end, one at a time. Pacing runaways must not slow them on an idle server.</summary>
internal static class HeavyCommands
{
    private const int Runs = 3;
    private const string Target = "--bootstrap-server localhost:9092 --topic heavy";
    private const string PerfTest = $"kafka-producer-perf-test.sh {Target} --throughput -1";

    private static readonly (string Name, string Line)[] All =
    [
        ("perf test, 30,000 × 1 kB", $"{PerfTest} --num-records 30000 --record-size 1000"),
        ("perf test, 400,000 × 100 B", $"{PerfTest} --num-records 400000 --record-size 100"),
        ("300,000 lines produced", $"seq 300000 | kafka-console-producer.sh {Target}"),
    ];

    /// <summary>The head of a Markdown table's columns.</summary>
    public static string Names => string.Join(" | ", All.Select(command => command.Name));

    public static int Count => All.Length;

    /// <summary>Each run is another learner's, so that it begins with a whole budget and an empty cluster.</summary>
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
