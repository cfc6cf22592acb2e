using KafkaQuiz.Content.Labs.Programs;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Scoring;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Programs.Credit;

/// <summary>
/// The partial credit of a programming lab with <c>teaches</c>, as a function of its finished run. Each unfinished task earns what the run
/// has shown of its rule, and the lab as a whole earns no more than what was learnt of its lesson.
/// </summary>
/// <param name="lab">A programming lab.</param>
/// <param name="run">A finished run.</param>
/// <param name="verdicts">By task id.</param>
/// <param name="otherTasks">Measures the tasks that check something else than a rule.</param>
internal sealed class ProgramCredit(Lab lab, ProgramRun run, IReadOnlyDictionary<string, TaskVerdict> verdicts, IWorkMeasure otherTasks)
    : IWorkMeasure
{
    /// <summary>What the whole lab earns at most while nothing of the lesson is learnt, as with the unchanged starter.</summary>
    private const decimal WithoutLesson = 0.08m;

    private const decimal MaxOfBrokenRule = 0.85m;
    private const decimal MaxOfUnconfirmedRule = 0.9m;

    /// <summary>A supporting rule that a run ended too early to test earns this part of the work that was done under it.</summary>
    private const decimal Untested = 0.75m;

    /// <summary>Exact points would tell a learner which hidden results a change has put right.</summary>
    private const decimal StepOfHiddenResults = 0.15m;

    private readonly Dictionary<string, decimal> _shares = new(StringComparer.Ordinal);

    private RuleCredit Rules => field ??= new RuleCredit(lab.Program!, run);

    public Award? Measure(LabTask task, TaskVerdict verdict)
    {
        if (task.Check is not ProgramRuleCheck) return otherTasks.Measure(task, verdict);
        return verdict.State == TaskState.Open ? new Award(FindShare(task)) : null;
    }

    public decimal? FindCap(LabTask task)
    {
        if (task.Check is not ProgramRuleCheck check || verdicts[task.Id].State != TaskState.Open) return null;
        if (FindTaught(check.Rule) is null)
        {
            bool isBroken = verdicts[task.Id].Check.CounterExample is not null;
            return isBroken ? Interpolate(FindLowestCap(check.Rule), MaxOfBrokenRule, FindShare(task)) : null;
        }

        var lessons = lab.Tasks.Where(other => other.Check is ProgramRuleCheck rule && FindTaught(rule.Rule) is not null).ToList();
        decimal learnt = lessons.Sum(lesson => lesson.Points * FindShare(lesson)) / lessons.Sum(lesson => lesson.Points);
        return Interpolate(WithoutLesson, 1, learnt);
    }

    /// <summary>What a program earns at most if it has learnt the lesson but ignores this rule. Lost data weighs most.</summary>
    private decimal FindLowestCap(ProgramRule rule) => rule switch
    {
        ProgramRule.SameResults => 0.3m,
        ProgramRule.SafeCommits => Interpolate(0.45m, 0.67m, 1 - EarlyCommitHarm.Measure(new RunHistory(run))),
        ProgramRule.Complete => 0.6m,
        _ => 0.7m,
    };

    private static decimal Interpolate(decimal lowest, decimal highest, decimal share) => Math.Round(lowest + ((highest - lowest) * share), 2);

    private TaughtRule? FindTaught(ProgramRule rule) => lab.Program!.Teaches.FirstOrDefault(taught => taught.Rule == rule);

    private decimal FindShare(LabTask task)
    {
        var verdict = verdicts[task.Id];
        if (verdict.State == TaskState.Done) return 1;
        if (!_shares.TryGetValue(task.Id, out decimal share))
            _shares[task.Id] = share = MeasureRule(((ProgramRuleCheck)task.Check).Rule, verdict.Check);
        return share;
    }

    private decimal MeasureRule(ProgramRule rule, CheckVerdict verdict)
    {
        if (verdict.Outcome == CheckOutcome.NotGradable) return 0;
        bool isBroken = verdict.CounterExample is not null;
        decimal share = Rules.Measure(rule);
        if (FindTaught(rule) is { } taught)
            share = Math.Max(0, share - taught.StarterKeeps) / (1 - taught.StarterKeeps);
        else if (!isBroken)
            share = Math.Max(share, Untested * Rules.MeasureWork(rule));

        share *= isBroken ? MaxOfBrokenRule : MaxOfUnconfirmedRule;
        bool concernsHidden = run.Exercise?.Differences.Any(difference => difference.IsHidden) == true;
        return concernsHidden ? Math.Round(share / StepOfHiddenResults) * StepOfHiddenResults : share;
    }
}
