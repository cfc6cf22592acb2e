namespace KafkaQuiz.TestReport;

/// <summary>The end of a run's output. A broken project counts as one failed test.</summary>
internal static class Summary
{
    private const int LongestReason = 400;

    /// <summary>Returns whether tests passed and none failed.</summary>
    public static bool Print(IReadOnlyList<TestRun> runs)
    {
        var passed = runs.SelectMany(run => run.Tests.Where(test => test.Passed)).ToList();
        var failed = runs.SelectMany(run => run.Tests.Where(test => test.Failed)).ToList();
        var unexpected = runs.Where(run => run.IsStrict).SelectMany(run => run.UnexpectedSkips()).ToList();
        var skipped = runs.SelectMany(run => run.Tests.Where(test => test.Skipped && !IsBenchmark(test))).Except(unexpected).ToList();
        var broken = runs.SelectMany(run => run.BrokenProjects).ToList();

        PrintStarts(runs);
        PrintList("Skipped:", skipped.Select(Describe));
        PrintList("Passed with a warning:", passed.Where(test => test.Reason != "").Select(Describe));
        PrintList("Failed, because eng/tests/expected-skips.txt does not allow this skip or this many:", unexpected.Select(Describe));
        PrintList("Failed:", failed.Select(Describe).Concat(broken));

        int failures = failed.Count + unexpected.Count + broken.Count;
        Console.WriteLine($"\n{passed.Count} passed, {failures} failed, {skipped.Count} skipped");
        return failures == 0 && passed.Count > 0;
    }

    /// <summary>Measurements and trials use the test runner, but one that nobody asked for is no gap in the tests.</summary>
    private static bool IsBenchmark(TestResult test) =>
        test.Reason.Contains("set KAFKAQUIZ_MEASURE=", StringComparison.Ordinal)
        || test.Reason.Contains("set KAFKAQUIZ_TRIAL_SEEDS=", StringComparison.Ordinal);

    private static void PrintStarts(IReadOnlyList<TestRun> runs)
    {
        var files = runs.SelectMany(run => Directory.GetFiles(run.Folder, "*.starts", SearchOption.AllDirectories));
        var starts = files.SelectMany(File.ReadLines).ToLookup(kind => kind);
        if (starts.Count == 0) return;
        Console.WriteLine($"Started {starts["hosts"].Count()} web hosts in test processes and {starts["servers"].Count()} servers.");
    }

    private static string Describe(TestResult test)
    {
        string reason = test.Reason.ReplaceLineEndings(" ");
        return $"{test.Name}: {(reason.Length > LongestReason ? $"{reason[..LongestReason]}..." : reason)}";
    }

    private static void PrintList(string heading, IEnumerable<string> lines)
    {
        var sorted = lines.Order(StringComparer.Ordinal).ToList();
        if (sorted.Count > 0) Console.WriteLine($"\n{heading}\n  {string.Join("\n  ", sorted)}");
    }
}
