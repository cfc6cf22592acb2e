using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The verdict of a programming lab for a terminal. Hints stay on the page, where the learner chooses to open them.</summary>
internal static class VerdictText
{
    public static string Write(LabRun run, LabVerdict verdict, string page)
    {
        List<string> lines = [""];
        if (FindInterruption(verdict) is { } interruption) lines.Add(interruption.Text.Shown());
        foreach (var task in verdict.Tasks)
            lines.AddRange(Describe(task, run.Told(run.Lab.Tasks.First(asked => asked.Id == task.Id).Ask)));

        string points = DonePanel.Points(verdict.Points);
        string max = DonePanel.Points(verdict.MaxPoints);
        lines.Add("");
        lines.Add(NameOutcome(verdict) + T($": {points} / {max}점", $": {points} of {max} points"));
        if (run.Exam is { IsRunning: false })
            lines.Add(T("시험이 끝났으므로 이 실행은 성적에 반영되지 않습니다.", "The exam is over, so this run does not count towards it."));

        if (ModelSolution.IsShown(run, verdict)) lines.Add($"{T("모범 답안:", "Model solution:")} {page}#solution");
        else if (verdict.Tasks.Any(task => task.Hint is not null)) lines.Add($"{T("힌트와 전체 기록:", "Hints and the full history:")} {page}");
        else lines.Add($"{T("전체 기록:", "The full history:")} {page}");
        return string.Join('\n', lines);
    }

    public static IEnumerable<string> ListRecords(CounterExample example) =>
        (example.Records ?? []).Select(record => $"{record.Label.Shown()}: {record.Text.Shown()}");

    public static RunInterruption? FindInterruption(LabVerdict verdict) =>
        verdict.Tasks.Select(task => task.Check.Interruption).FirstOrDefault(found => found is not null);

    /// <summary>The time ran out, and no rule had been broken until then.</summary>
    public static bool IsOnlyTooSlow(LabVerdict verdict) =>
        FindInterruption(verdict) is { IsTooSlow: true } && verdict.Tasks.All(task => task.Check.CounterExample is null);

    private static string NameOutcome(LabVerdict verdict)
    {
        if (verdict.IsComplete) return T("통과", "PASSED");
        return IsOnlyTooSlow(verdict) ? T("시간 초과", "TOO SLOW") : T("실패", "FAILED");
    }

    private static IEnumerable<string> Describe(TaskVerdict task, string ask)
    {
        var example = task.Check.CounterExample;
        string label = task.State == TaskState.Done ? T("완료", "done") : example is null ? T("미확인", "unconfirmed") : T("실패", "failed");
        yield return $"[{label}] {ask} ({DonePanel.Points(task.Points)}/{DonePanel.Points(task.MaxPoints)})";
        if (task.State != TaskState.Done) yield return $"    {task.Check.Observed.Shown()}";
        if (task.LabCap is { } cap)
        {
            yield return "    " + T(
                $"이 조건을 충족하기 전에는 만점의 {cap * 100:0.#}%까지만 받을 수 있습니다.",
                $"Until this requirement is met, your score is at most {cap * 100:0.#}%.");
        }

        if (example is null) yield break;

        yield return $"    {T("추정 원인:", "Likely cause:")} {example.Cause.Shown()}";
        foreach (string record in ListRecords(example)) yield return $"    {record}";
        foreach (var entry in example.Timeline)
        {
            string time = RunNarration.Seconds(entry.At) + T("초", " s");
            string marker = entry.IsViolation ? T("  <-- 위반 지점", "  <-- violated here") : "";
            yield return $"    {time,9}  {RunNarration.Name(entry.Actor).Shown()}: {entry.Text.Shown()}{marker}";
        }
    }
}
