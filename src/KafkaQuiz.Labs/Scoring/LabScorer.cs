using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Misnamed;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>
/// Gives all tasks of a lab their points, once their states are known. It never changes a state. A task earns what the lab's
/// <see cref="IWorkMeasure"/> finds, unless its <see cref="WrittenRules"/> say otherwise.
/// </summary>
/// <param name="lab">The graded lab.</param>
/// <param name="conditions">Of the snapshot.</param>
/// <param name="verdicts">By task id. Their points are set.</param>
/// <param name="memory">By task id. What must be kept for later snapshots is written to it.</param>
internal sealed class LabScorer(
    Lab lab, ConditionCache conditions, Dictionary<string, TaskVerdict> verdicts, Dictionary<string, TaskMemory> memory)
{
    /// <summary>The full points are for a task that is done.</summary>
    public const decimal MaxShareOfOpenTask = 0.99m;

    private WrittenRules Rules => field ??= new(lab, conditions.Scene.Now, conditions, verdicts, memory);

    /// <returns>The value of <see cref="LabVerdict.LossCap"/>.</returns>
    public decimal? Score(MisnamedWork? misnamed, DataLosses losses)
    {
        var measure = WorkMeasures.Choose(lab, conditions.Scene, verdicts, memory);
        bool isPassed = verdicts.Values.All(verdict => verdict.State == TaskState.Done);
        foreach (var task in lab.TasksInMarkingOrder)
        {
            var measured = measure.Measure(task, verdicts[task.Id]);
            if (!isPassed) verdicts[task.Id] = Mark(task, verdicts[task.Id], measured);
        }

        if (!isPassed) WithholdFullMarks();
        misnamed?.AddCredit(verdicts);
        return new ScoreCaps(lab, conditions.Scene.Now, conditions, losses, verdicts).Apply(measure);
    }

    public static decimal RoundDown(decimal points) => Math.Round(points, 2, MidpointRounding.ToZero);

    private static TaskVerdict Grant(TaskVerdict verdict, Award award) => verdict with
    {
        Points = RoundDown(verdict.MaxPoints * award.Share),
        CreditReason = award.Share > 0 && verdict.State != TaskState.Done ? award.Reason : null,
    };

    private TaskVerdict Mark(LabTask task, TaskVerdict verdict, Award? measured)
    {
        if (verdict.State == TaskState.Done) return measured is null ? verdict : Grant(verdict, measured);

        if (lab.Definition.EarnsForOwnWork && SweepingChanges.Affect(task, conditions.Scene)) return verdict;

        if (Rules.WithholdsOwnWork(task, verdict)) measured = null;

        // Credit rules say what a part of their task earns, so they replace the default scheme.
        if (measured is not null && task.Scheme is not { Rules.Count: > 0 }) verdict = Grant(verdict, measured);
        if (Rules.Mark(task, verdict) is not { } written) return verdict;

        // The learner has finished this task, which only waits for a slip in another. Rules for a part of the work do not lower that.
        bool isFinished = measured is { Reason: CreditReason.Independent } && verdict.Check.Outcome == CheckOutcome.Holds;
        if (isFinished && !WrittenRules.CoversFinishedWork(task)) return Grant(verdict, measured!);

        bool isKnownMistake = verdict.Hint is not null && WrittenRules.FindHintShare(task.Scheme, conditions) is not null;
        return Grant(verdict, written) with { IsKnownMistake = isKnownMistake };
    }

    /// <summary>Full marks mean a pass, whatever the shares add up to.</summary>
    private void WithholdFullMarks()
    {
        if (verdicts.Values.Any(verdict => verdict.Points < verdict.MaxPoints)) return;
        var first = lab.TasksInMarkingOrder.First(task => verdicts[task.Id].State != TaskState.Done);
        verdicts[first.Id] = verdicts[first.Id] with { Points = RoundDown(first.Points * MaxShareOfOpenTask) };
    }
}
