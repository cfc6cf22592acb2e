using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Replays.Practice;

namespace KafkaQuiz.Authoring.Mistakes;

/// <summary>Tells an author at which step, task and check correct work fails.</summary>
internal static class SolutionFailures
{
    private const int MaxChecksOfTask = 3;

    /// <returns>Empty if the attempt passed.</returns>
    public static IReadOnlyList<LocalizedText> Find(AttemptTrace trace)
    {
        var tasks = DescribeOpenTasks(trace.Lab, trace.End.Verdict);
        return trace.Failures is [var failure, ..] ? [SolutionCheck.DescribeFailedStep(failure.Message), .. tasks.Take(1)] : tasks;
    }

    /// <summary>Where the replay of a solution was when its time ran out.</summary>
    public static IReadOnlyList<LocalizedText> DescribeProgress(AttemptTrace trace)
    {
        if (trace.Latest is not { } verdict) return [new("클러스터를 준비하는 중이었습니다.", "The cluster was still being prepared.")];
        var task = DescribeOpenTasks(trace.Lab, verdict).Take(1);
        int index = trace.Failures is [var failure, ..] ? failure.Index : trace.StepDurations.Count;
        if (index >= trace.Lab.Solution.Count) return [.. task];

        string step = Mutants.DescribeStep(trace.Lab, index).Replace('`', '\'');
        return [new($"풀이의 {index + 1}번째 작업을 실행하는 중이었습니다: `{step}`", $"It was at step {index + 1}: `{step}`"), .. task];
    }

    private static IReadOnlyList<LocalizedText> DescribeOpenTasks(Lab lab, LabVerdict verdict)
    {
        var tasks = lab.Tasks.Zip(verdict.Tasks, (task, graded) => graded with { Check = Summarize(task.Check, graded.Check) });
        return SolutionCheck.DescribeOpenTasks(verdict with { Tasks = [.. tasks] });
    }

    /// <summary>A recorded task has many checks, and the author must find the one to untick.</summary>
    private static CheckVerdict Summarize(Check check, CheckVerdict verdict)
    {
        var unmet = ListParts(check, verdict).Where(part => part.Outcome != CheckOutcome.Holds).Take(MaxChecksOfTask)
            .DefaultIfEmpty(verdict).ToList();
        return verdict with { Expected = Join(unmet.Select(part => part.Expected)), Observed = Join(unmet.Select(part => part.Observed)) };
    }

    private static IEnumerable<CheckVerdict> ListParts(Check check, CheckVerdict verdict) =>
        check is AllOf all ? all.Parts.Zip(verdict.Parts, ListParts).SelectMany(parts => parts) : [verdict];

    private static LocalizedText Join(IEnumerable<LocalizedText> sentences) => Words.Join(sentences);
}
