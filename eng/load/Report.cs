using System.Globalization;
using System.Text.Json;
using KafkaQuiz.Load.Analyses;
using KafkaQuiz.Load.Exams;
using KafkaQuiz.Load.Gradebooks;
using KafkaQuiz.Load.Rosters;

namespace KafkaQuiz.Load;

/// <summary>Writes what was measured.</summary>
internal static class Report
{
    private static readonly JsonSerializerOptions json = new() { PropertyNamingPolicy = JsonNamingPolicy.CamelCase, WriteIndented = true };

    public static string Text(IEnumerable<LoadRun> runs)
    {
        var lines = new List<string>();
        foreach (var run in runs)
        {
            string name = (run.Engine.Length > 0 ? run.Engine + ", " : "")
                + (run.Scenario == Scenario.OnePage ? "20개 답을 한 번에 저장 / 20 answers in one save" : "답을 하나씩 저장 / one answer at a time");
            lines.Add(string.Create(CultureInfo.InvariantCulture,
                $"{name}: 학습자 {run.Learners}명 / learners, {run.Seconds:0.0} s, {run.Attempts} attempts, {run.AttemptsPerSecond:0.0} attempts/s{(run.ServerCpuMs is { } cpu ? $", server CPU {cpu:0.00} ms/attempt" : "")}, client CPU {run.ClientCpuMs:0.00} ms/attempt"));
            lines.AddRange(Kinds(run).Select(Line));
        }

        return string.Join('\n', lines);
    }

    public static string Json(IEnumerable<LoadRun> runs) => JsonSerializer.Serialize(
        runs.Select(run => new
        {
            Scenario = run.Scenario == Scenario.OnePage ? "page" : "one",
            run.Engine,
            run.Learners,
            run.Seconds,
            run.Attempts,
            run.AttemptsPerSecond,
            run.ServerCpuMs,
            run.ClientCpuMs,
            Latencies = Kinds(run).ToDictionary(kind => kind.Name, kind => Figures(kind.Latencies)),
        }),
        json);

    public static string Text(IEnumerable<HomeRun> runs) => string.Join('\n', runs.Select(run => string.Create(
        CultureInfo.InvariantCulture,
        $"퀴즈 {run.Quizzes}번 뒤의 홈 화면 / home page after {run.Quizzes} quizzes: p50 {run.Home.Percentile(0.5):0.00} ms, p95 {run.Home.Percentile(0.95):0.00} ms")));

    public static string Json(IEnumerable<HomeRun> runs) =>
        JsonSerializer.Serialize(runs.Select(run => new { run.Quizzes, P50 = run.Home.Percentile(0.5), P95 = run.Home.Percentile(0.95) }), json);

    public static string Text(IEnumerable<GradebookRun> runs) => string.Join('\n', runs.Select(run => string.Create(
        CultureInfo.InvariantCulture,
        $"{run.What,-10} p50 {run.Looks.Percentile(0.5),6:0.0} ms   p95 {run.Looks.Percentile(0.95),6:0.0} ms   처음 / first {run.First.Percentile(1),6:0.0} ms   {run.Characters / 1000:#,##0} k")));

    public static string Json(IEnumerable<GradebookRun> runs) => JsonSerializer.Serialize(
        runs.Select(run => new { run.What, P50 = run.Looks.Percentile(0.5), P95 = run.Looks.Percentile(0.95), First = run.First.Percentile(1), run.Characters }), json);

    public static string Text(IEnumerable<RosterRun> runs) => string.Join('\n', runs.Select(run => string.Create(
        CultureInfo.InvariantCulture,
        $"{run.What,-10} p50 {run.Later.Percentile(0.5),6:0} ms   p95 {run.Later.Percentile(0.95),6:0} ms   처음 / first {run.First.Percentile(1),6:0} ms")));

    public static string Json(IEnumerable<RosterRun> runs) =>
        JsonSerializer.Serialize(runs.Select(run => new { run.What, Later = Figures(run.Later), First = run.First.Percentile(1) }), json);

    public static string Text(IEnumerable<AnalysisRun> runs) => string.Join('\n', runs.Select(run => string.Create(
        CultureInfo.InvariantCulture,
        $"{run.What,-10} 처음 / first {run.First.Percentile(1),7:0} ms   다음 / next p50 {run.Next.Percentile(0.5),5:0} ms, p95 {run.Next.Percentile(0.95),5:0} ms   새 답 100명분 뒤 / after 100 new attempts p50 {run.AfterNew.Percentile(0.5),5:0} ms, p95 {run.AfterNew.Percentile(0.95),5:0} ms")));

    public static string Json(IEnumerable<AnalysisRun> runs) => JsonSerializer.Serialize(
        runs.Select(run => new { run.What, First = run.First.Percentile(1), Next = Figures(run.Next), AfterNew = Figures(run.AfterNew) }), json);

    public static string Text(ExamRun exam)
    {
        List<string> lines =
        [
            string.Create(CultureInfo.InvariantCulture, $"시험 / exam: 학습자 {exam.Learners}명 / learners, {exam.Seconds:0.0} s, 서버 강제 종료 {exam.Kills}번 / kills"),
            .. Kinds(exam).Select(Line),
            .. exam.Live is null ? (string[])[] :
            [
                "  live: 답한 때부터 강사의 화면에 보일 때까지 / from an answer to the instructor's page that shows it",
                "  clock: 5분을 더 준 때부터 학습자의 시계에 더해질 때까지 / from 5 minutes that are given to the learner's clock that has them",
            ],
            string.Create(CultureInfo.InvariantCulture, $"  저장된 답 {exam.Acknowledged}개 가운데 잃은 답 {exam.Lost}개, 다시 로그인한 학습자 {exam.SignedInAgain}명, 학습자가 본 오류 {exam.Errors.Count}건"),
            string.Create(CultureInfo.InvariantCulture, $"  {exam.Acknowledged} answers acknowledged, {exam.Lost} lost, {exam.SignedInAgain} learners signed in again, {exam.Errors.Count} errors seen"),
            string.Create(CultureInfo.InvariantCulture, $"  server CPU {exam.ServerCpu:0.0} s, client CPU {exam.ClientCpu:0.0} s"),
            FormattableString.Invariant($"  server peak memory {exam.PeakMegabytes:0} MB, JIT {100 * exam.JitShare:0.0} % of the first 13 s"),
            FormattableString.Invariant($"  {exam.Reconnects} streams reconnected, at most {exam.MaxReconnectsPerSecond} in a second"),
        ];
        lines.AddRange(exam.Errors.GroupBy(error => error, (error, same) => $"  {same.Count()} x {error}").Take(10));
        return string.Join('\n', lines);
    }

    public static string Json(ExamRun exam) => JsonSerializer.Serialize(
        new
        {
            Scenario = exam.Live is null ? "exam" : "live",
            exam.Learners,
            exam.Seconds,
            exam.Kills,
            exam.Acknowledged,
            exam.Lost,
            exam.SignedInAgain,
            exam.Errors,
            exam.ServerCpu,
            exam.ClientCpu,
            exam.PeakMegabytes,
            exam.JitShare,
            exam.Reconnects,
            exam.MaxReconnectsPerSecond,
            Latencies = Kinds(exam).ToDictionary(kind => kind.Name, kind => Figures(kind.Latencies)),
        },
        json);

    private static string Line((string Name, Latencies Latencies) kind) => string.Create(
        CultureInfo.InvariantCulture,
        $"  {kind.Name,-7} n={kind.Latencies.Count,-8} p50 {kind.Latencies.Percentile(0.5),7:0.00} ms   p95 {kind.Latencies.Percentile(0.95),7:0.00} ms   p99 {kind.Latencies.Percentile(0.99),7:0.00} ms   max {kind.Latencies.Percentile(1),7:0.00} ms");

    private static object Figures(Latencies latencies) =>
        new { latencies.Count, P50 = latencies.Percentile(0.5), P95 = latencies.Percentile(0.95), P99 = latencies.Percentile(0.99) };

    private static IEnumerable<(string Name, Latencies Latencies)> Kinds(ExamRun exam)
    {
        yield return ("page", exam.Pages);
        yield return ("save", exam.Saves);
        if (exam.Live is { } live) yield return ("live", live);
        if (exam.Clock is { } clock) yield return ("clock", clock);
    }

    private static IEnumerable<(string Name, Latencies Latencies)> Kinds(LoadRun run) => [("start", run.Start), ("save", run.Save), ("submit", run.Submit)];
}
