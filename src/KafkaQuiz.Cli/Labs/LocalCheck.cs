using KafkaQuiz.Cli.Server;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Labs.Collecting;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Setup;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Cli.Labs;

/// <summary><c>lab check</c> without a server: the same grading, with the lab's start, its memory and the answers kept in a file of the user's own.</summary>
internal static class LocalCheck
{
    public static async Task<int> RunAsync(Speech say, LabDefinition definition, LabCheckCommand.Wish wish, CancellationToken cancel)
    {
        var lab = definition.For(wish.Seed);
        if (CheckedCluster.Find(say, wish.Servers, lab) is not { } target) return 2;
        var kept = wish.Restart ? LocalLab.Begin(definition) : Resume(say, definition, wish.Seed);
        if (Answered(say, lab, kept, wish.Answers) is not { } answered) return 2;
        kept = answered;
        if (kept.Baseline is null) await CheckedCluster.WarnOfProblemsAsync(say, target, lab, cancel);
        if (wish.Prepare)
        {
            if (await LabSetup.RunAsync(lab, target, CheckedCluster.Policy, cancel) is { Done: false, Problem: { } refused }) return LabCheckCommand.Refuse(say.Of(refused));
            kept = kept with { Baseline = null, Memory = LabMemory.Empty };
        }
        await using var connection = await ClusterConnection.OpenAsync(target, CheckedCluster.Policy, TimeProvider.System, cancel);
        var needs = EvidenceNeeds.Of(lab);
        var first = await connection.CollectAsync(needs, null, null, cancel);
        if (first.Cluster.Value?.ClusterId is { } id && kept.Baseline?.Cluster.Value?.ClusterId is { } before && id != before && !definition.Cluster.Machine)
            kept = kept with { Baseline = null, Memory = LabMemory.Empty };
        var isStart = kept.Baseline is null && (wish.Prepare || !LabStart.IsKnown(lab));
        if (kept.Baseline is null)
        {
            if ((isStart ? first : LabStart.Of(lab, first)) is not { } start)
            {
                return LabCheckCommand.Refuse(say.Of(
                    $"실습 준비가 되어 있지 않습니다. 먼저 {ServerProgram.Typed} lab check {definition.Id} --prepare를 실행하세요.",
                    $"The lab is not prepared. Run {ServerProgram.Typed} lab check {definition.Id} --prepare first."));
            }
            kept = kept with { Baseline = start };
        }
        var verdict = await LookAsync();
        while (!verdict.IsComplete && (wish.Watch || verdict.Tasks.Any(task => task.HoldLeft > TimeSpan.Zero)) && !cancel.IsCancellationRequested)
        {
            await Task.Delay(CheckedCluster.Between, cancel).ContinueWith(_ => { }, TaskScheduler.Default);
            if (!cancel.IsCancellationRequested) verdict = await LookAsync();
        }
        kept.Save(definition, wish.Seed);
        Show(say, lab, verdict);
        if (isStart && !verdict.IsComplete)
            Console.WriteLine(say.Of("현재 상태를 실습의 시작 상태로 기록했습니다. 단계를 진행한 뒤 다시 실행하세요.", "Recorded the lab's initial state. Do the tasks, then run this again."));
        if (!verdict.IsComplete && !wish.Watch) CheckedCluster.AdviseWatching(say, definition);
        return verdict.IsComplete ? 0 : 1;

        async Task<LabVerdict> LookAsync()
        {
            var evidence = await connection.CollectAsync(needs, kept.Baseline, kept.Memory, cancel) with { Answers = kept.Answers };
            kept = kept with { Baseline = LabStart.After(kept.Baseline, evidence) };
            var (seen, memory) = LabGrader.Grade(lab, kept.Baseline, kept.Memory, evidence);
            kept = kept with { Memory = memory };
            return seen;
        }
    }

    private static LocalLab Resume(Speech say, LabDefinition definition, ulong seed)
    {
        var saved = LocalLab.Read(definition, seed);
        if (saved?.LabHash == definition.ContentHash) return saved;
        if (saved is not null)
        {
            Console.Error.WriteLine(say.Of(
                "지난 검사 이후 실습이 바뀌어 처음부터 다시 시작합니다. 이전에 입력한 답은 다시 입력하세요.",
                "The lab has changed since your last check, so it starts again. Enter your earlier answers again."));
        }

        return LocalLab.Begin(definition);
    }

    /// <summary>What is remembered with the answers that were given now; null with a word on why one cannot be read.</summary>
    private static LocalLab? Answered(Speech say, Lab lab, LocalLab kept, IReadOnlyList<string> given)
    {
        var answers = new Dictionary<string, AnswerSeen>(kept.Answers, StringComparer.Ordinal);
        foreach (var pair in given)
        {
            var at = pair.IndexOf('=', StringComparison.Ordinal);
            if (lab.Answers.FirstOrDefault(answer => at > 0 && answer.Id == pair[..at].Trim()) is not { } asked)
            {
                LabCheckCommand.Refuse(say.Of(
                    $"'{pair}'은(는) 이 실습의 답이 아닙니다. {string.Join(", ", lab.Answers.Select(answer => $"{answer.Id}=…"))} 형식으로 쓰세요.",
                    $"'{pair}' is not an answer in this lab. Use {string.Join(", ", lab.Answers.Select(answer => $"{answer.Id}=…"))}."));
                return null;
            }
            if (TypedAnswer.Read(asked, pair[(at + 1)..], TimeProvider.System.GetUtcNow(), out var answer) is { } problem)
            {
                LabCheckCommand.Refuse(say.Of(problem));
                return null;
            }
            if (answer is null) answers.Remove(asked.Id);
            else answers[asked.Id] = answer;
        }
        return kept with { Answers = answers };
    }

    private static void Show(Speech say, Lab lab, LabVerdict verdict)
    {
        if (verdict.Fault is { } fault)
        {
            Console.WriteLine(say.Of(fault.Message));
            return;
        }
        foreach (var task in verdict.Tasks)
            CheckedCluster.Write(say, lab, task.Id, task.State == TaskState.Done, say.Of(task.Check.Observed), task.Hint is { } hint ? say.Of(hint) : null);
        var open = lab.Answers.Where(answer => verdict.Tasks.Any(task => task.State != TaskState.Done && lab.Tasks.First(one => one.Id == task.Id).Check.Everything().Any(check => check.Answers.Contains(answer.Id))));
        foreach (var answer in open) Console.WriteLine($"--answer {answer.Id}=…  {say.Of(answer.Ask).ReplaceLineEndings(" ")}");
        Console.WriteLine(say.Of($"점수 {verdict.Points:0.##}/{verdict.MaxPoints:0.##}", $"{verdict.Points:0.##} of {verdict.MaxPoints:0.##} points"));
    }
}
