using KafkaQuiz.Load.Exams;
using static System.FormattableString;

namespace KafkaQuiz.Load.Targets;

/// <summary>
/// Measures what a large exam has to achieve, and writes a Markdown table row by row. A ratio compares the medians of this checkout and
/// the baseline, which take turns so that a change in the machine's speed affects both.
/// </summary>
internal sealed class TargetsRun(LoadOptions options, PostgreSqlServer? postgres, CancellationToken cancellationToken)
{
    public static readonly string[] AllRows = ["exam", "attempts", "thinking", "sign-in", "hall"];

    public static readonly string[] AllEngines = ["sqlite", PostgreSql];

    private const string PostgreSql = "postgresql";
    private const int QuizLearners = 8;
    private const int ClassLearners = 300;
    private const int HallFactor = 5;

    /// <summary>A new server needs about 20 s of quizzes to reach its speed.</summary>
    private const int WarmUpTurns = 5;

    /// <summary>Short turns, because the machine's speed changes within a minute.</summary>
    private const int TurnsPerRound = 3;

    private bool isFlawless = true;

    /// <returns>Whether no learner of this checkout saw an error or lost an answer. A missed target shows in the table only.</returns>
    public static async Task<bool> RunAsync(LoadOptions options, CancellationToken cancellationToken)
    {
        bool needsPostgres = options.Engines.Contains(PostgreSql) || options.Rows.Contains("thinking");
        await using var postgres = needsPostgres ? await PostgreSqlServer.StartAsync(syncs: true, cancellationToken) : null;
        var run = new TargetsRun(options, postgres, cancellationToken);
        Console.WriteLine("| | measured | target |\n|---|---|---|");
        foreach (string engine in options.Engines)
        {
            if (options.Rows.Contains("exam")) await run.CompareExamsAsync(engine);
            if (options.Rows.Contains("attempts")) await run.CompareAttemptsAsync(engine);
        }

        if (options.Rows.Contains("thinking")) await run.CountRoundTripsAsync();
        if (options.Rows.Contains("sign-in")) await run.SignInAsync(options.Engines[0]);
        if (options.Rows.Contains("hall")) await run.FillHallAsync(options.Engines[0]);
        return run.isFlawless;
    }

    private static void Row(string what, string measured, string target) => Console.WriteLine($"| {what} | {measured} | {target} |");

    public static double Median(IEnumerable<double> values)
    {
        double[] sorted = [.. values.Order()];
        return (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
    }

    private static string Compare<T>(List<T> runs, List<T> baseline, Func<T, double> figure, string unit)
    {
        double current = Median(runs.Select(figure));
        string each = string.Join(", ", runs.Select(run => Invariant($"{figure(run):0.#}")));
        if (baseline.Count == 0) return Invariant($"{current:0.#} {unit} (runs: {each}); no ratio without `--baseline`");
        double before = Median(baseline.Select(figure));
        return Invariant($"{current / before:0.00} ({current:0.#} against {before:0.#} {unit}; runs: {each})");
    }

    private static string Outcome(ExamRun exam) =>
        Invariant($"{exam.Errors.Count} errors, {exam.Lost} lost, page p95 {exam.Pages.Percentile(0.95):N0} ms");

    private async Task CompareExamsAsync(string engine)
    {
        var exam = options with { Scenarios = [Scenario.Exam], UsesLms = false };
        List<ExamRun> runs = [], baseline = [];
        for (int round = 0; round < options.Rounds; round++)
        {
            runs.Add(await HoldAsync(exam with { Baseline = null }, engine));
            if (options.Baseline is not null) baseline.Add(await HoldAsync(exam, engine));
        }

        string what = Invariant($"`exam`, {options.Learners:N0} learners, {engine}{(options.IsCold ? ", cold" : "")}");
        Row($"{what}: server CPU time", Compare(runs, baseline, run => run.ServerCpu, "s"), "0.6");
        Row($"{what}: page p95", Compare(runs, baseline, run => run.Pages.Percentile(0.95), "ms"), "0.3");
        string before = baseline.Count == 0 ? "" : $" (baseline {JitShare(baseline)})";
        Row($"{what}: JIT time per CPU time, first 13 s", JitShare(runs) + before, "under 5 %");

        static string JitShare(List<ExamRun> exams) => Invariant($"{100 * Median(exams.Select(run => run.JitShare)):0.0} %");
    }

    private async Task CompareAttemptsAsync(string engine)
    {
        var quizzes = options with { Learners = QuizLearners, Seconds = Math.Max(1, options.Seconds / 12) };
        await using var current = await ServerProcess.StartAsync(await DatabaseAsync(engine), cancellationToken);
        await using var other = options.Baseline is null
            ? null
            : await ServerProcess.StartAsync(await DatabaseAsync(engine), options.Baseline, cancellationToken);
        List<LoadRun> runs = [], baseline = [];
        for (int turn = 0; turn < WarmUpTurns + (TurnsPerRound * options.Rounds); turn++)
        {
            runs.Add(await LoadRun.TakeAsync(Scenario.OnePage, current.Url, quizzes, current, cancellationToken));
            if (other is not null) baseline.Add(await LoadRun.TakeAsync(Scenario.OnePage, other.Url, quizzes, other, cancellationToken));
        }

        string measured = Compare(
            [.. runs.Skip(WarmUpTurns)], [.. baseline.Skip(WarmUpTurns)], (LoadRun run) => run.AttemptsPerSecond, "a second");
        Row($"attempts, 20 answers in one save, {engine}", measured, "1.4");
    }

    private async Task CountRoundTripsAsync()
    {
        int learners = Math.Min(options.Learners, ClassLearners);
        var thinking = options with { Scenarios = [Scenario.Exam], Learners = learners, Baseline = null };
        var (idle, busy) = await ThinkingRun.RunAsync(thinking, postgres!, cancellationToken);
        Row(
            "database round trips a minute of a learner who is only thinking",
            Invariant($"{(busy - idle) / learners:0.00} (the server makes {busy:0} with {learners} learners, and {idle:0} with none)"),
            "at most 1");
    }

    /// <summary>The sign-ins alone show what a hash costs. With the exam that follows, they show what its learners notice.</summary>
    private async Task SignInAsync(string engine)
    {
        int learners = Math.Min(options.Learners, ClassLearners);
        var hall = options with { Scenarios = [Scenario.Hall], Learners = learners, SignsIn = true, UsesLms = false, KeepsLimits = true };
        string what = Invariant($"{learners} password sign-ins from one address within {hall.Rush.TotalSeconds:0} s, {engine}");

        var (runs, baseline) = await RunBothAsync(
            hall, async side => await SignInRun.RunAsync(side with { Database = await DatabaseAsync(engine) }, cancellationToken));
        Row($"{what}: server CPU time", Compare(runs, baseline, run => run.ServerCpu, "s"), "0.2");
        Row($"{what}: page p95", Compare(runs, baseline, run => run.Pages.Percentile(0.95), "ms"), "");
        Row($"{what}: peak memory", Compare(runs, baseline, run => run.PeakMegabytes, "MB"), "");

        const string WithExam = "the same, and their exam";
        var (exams, baselineExams) = await RunBothAsync(hall, side => HoldAsync(side, engine));
        Row(WithExam, Outcome(exams[0]), "no error");
        Row($"{WithExam}: server CPU time", Compare(exams, baselineExams, exam => exam.ServerCpu, "s"), "");
        Row($"{WithExam}: page p95", Compare(exams, baselineExams, exam => exam.Pages.Percentile(0.95), "ms"), "");
        Row($"{WithExam}: peak memory", Compare(exams, baselineExams, exam => exam.PeakMegabytes, "MB"), "");
    }

    /// <summary>One run of this checkout, and one of the baseline if there is one.</summary>
    private static async Task<(List<T> Runs, List<T> Baseline)> RunBothAsync<T>(LoadOptions both, Func<LoadOptions, Task<T>> run)
    {
        var current = await run(both with { Baseline = null });
        return ([current], both.Baseline is null ? [] : [await run(both)]);
    }

    private async Task FillHallAsync(string engine)
    {
        int learners = Math.Min(HallFactor * options.Learners, LoadOptions.MaxLearners);
        var hall = options with { Scenarios = [Scenario.Hall], Learners = learners, Seconds = 10 * options.Seconds, Baseline = null };
        var exam = await HoldAsync(hall, engine);
        Row(
            Invariant($"`hall`, {learners:N0} learners start within {hall.Rush.TotalSeconds:0} s, {engine}"),
            Invariant($"{Outcome(exam)}, {exam.PeakMegabytes:N0} MB, {1000 * exam.ServerCpu / learners:0} ms of CPU a learner"),
            "no error, under 2 GB, page p95 500 ms");
    }

    private async Task<ExamRun> HoldAsync(LoadOptions exam, string engine)
    {
        var run = await ExamRun.RunAsync(exam with { Database = await DatabaseAsync(engine) }, cancellationToken);
        Console.Error.WriteLine(Report.Text(run));
        isFlawless &= run.IsFlawless || exam.Baseline is not null;
        return run;
    }

    private async Task<string> DatabaseAsync(string engine) =>
        engine == PostgreSql ? await postgres!.CreateDatabaseAsync(cancellationToken) : "";
}
