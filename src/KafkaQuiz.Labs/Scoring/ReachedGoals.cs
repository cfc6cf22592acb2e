using KafkaQuiz.Content;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>
/// The default scheme: an open task earns the share of its goals that the learner has reached. Its other checks are conditions, such as
/// preconditions, rules and whatever held at the start. They earn nothing, and while one of them fails, neither does the task.
/// </summary>
/// <remarks>It uses only the evidence and the baseline, so the score does not depend on when the snapshots were taken.</remarks>
internal sealed class ReachedGoals(Lab lab, Scene now) : IWorkMeasure
{
    private readonly Scene? _start = FindStart(lab, now.Baseline);

    public Award? Measure(LabTask task, TaskVerdict verdict)
    {
        if (verdict is not { State: TaskState.Open, Check.Credit: > 0 } || task.Mode == TaskMode.Always) return null;
        return Measure(task, task.Check, verdict.Check) is { IsBlocked: false, Share: { } share }
            ? new Award(Math.Min(SignificantDigits.ToDecimal(share), LabScorer.MaxShareOfOpenTask), Reason: null)
            : null;
    }

    /// <summary>The lab's start as if it were now. It has no answers, because an answer is work whenever it was given.</summary>
    /// <returns>Null if it was not seen before any work: the learner starts the servers, or an early version took the baseline.</returns>
    public static Scene? FindStart(Lab lab, ClusterEvidence? baseline) =>
        baseline is null || lab.Definition.Cluster.Machine || baseline.Form < 3
            ? null
            : new Scene(baseline with { Answers = new Dictionary<string, AnswerSeen>() }, baseline);

    private Progress Measure(LabTask task, Check check, CheckVerdict verdict) => check switch
    {
        AllOf all => MeasureAll(task, all, verdict),

        // The journal shows how the work was done. A result that was reached by a shortcut is not the task's result.
        { NeedsJournal: true } or { IsLooserElsewhere: true } => Progress.ForCondition(verdict),
        AnyOf any => MeasureAny(task, any, verdict),
        _ => MeasureSingle(task, check, verdict),
    };

    private Progress MeasureAll(LabTask task, AllOf check, CheckVerdict verdict)
    {
        var parts = check.Parts.Zip(verdict.Parts, (part, seen) => Measure(task, part, seen)).ToList();
        return new Progress(parts.Average(part => part.Share), parts.Exists(part => part.IsBlocked));
    }

    /// <summary>Half of an alternative earns nothing: alternatives often list cases, and one half only says which case applies.</summary>
    private Progress MeasureAny(LabTask task, AnyOf check, CheckVerdict verdict)
    {
        var alternatives = check.Parts.Zip(verdict.Parts, (part, seen) => (seen.Outcome, Measure(task, part, seen).Share)).ToList();
        if (verdict.Outcome != CheckOutcome.Holds)
            return alternatives.Exists(part => part.Share is not null) ? Progress.ForGoal(0) : Progress.ForCondition(verdict);

        bool holdsWithoutWork = alternatives.Exists(part => part is { Outcome: CheckOutcome.Holds, Share: null });
        return holdsWithoutWork ? Progress.ForCondition(verdict) : Progress.ForGoal(1);
    }

    private Progress MeasureSingle(LabTask task, Check check, CheckVerdict verdict)
    {
        if (!TaskGoals.IsGoal(check, task)) return Progress.ForCondition(verdict);
        double atStart = _start is null ? 0 : CheckGrading.Evaluate(check, _start).Credit;
        if (atStart >= 1) return Progress.ForCondition(verdict);

        if (verdict.Credit > 0 && (MayComeFromEarlierTask(task, check) || HoldsByDefault(check, now)))
            return verdict.Outcome == CheckOutcome.Holds ? Progress.ForCondition(verdict) : Progress.ForGoal(0);
        if (verdict.Credit > 0 && IsPartOfWrongResult(task, check)) return Progress.ForGoal(0);
        return Progress.ForGoal(Math.Max(0, (verdict.Credit - atStart) / (1 - atStart)));
    }

    /// <summary>While an earlier task's check of the same thing still holds, the evidence cannot show which task's work this is.</summary>
    private bool MayComeFromEarlierTask(LabTask task, Check check)
    {
        bool countsSinceTask = check.Marks.Count > 0;
        return !countsSinceTask && LabGrader.InOrder(lab.Tasks).TakeWhile(earlier => earlier.Id != task.Id)
            .SelectMany(earlier => earlier.Check.Everything())
            .Where(earlier => CheckSubject.MayFollowFrom(check, earlier))
            .Any(earlier => CheckGrading.Evaluate(earlier, now).Outcome != CheckOutcome.Fails);
    }

    /// <summary>The right number of records is no achievement if they are the wrong records.</summary>
    private bool IsPartOfWrongResult(LabTask task, Check check) => task.Check.Everything()
        .Where(other => other != check && CheckSubject.AreOfOneResult(check, other))
        .Any(other => TaskGoals.IsGoal(other, task) && CheckGrading.Evaluate(other, now).Outcome == CheckOutcome.Fails);

    /// <summary>Kafka's default for a setting is there as soon as the topic or broker is.</summary>
    public static bool HoldsByDefault(Check check, Scene scene)
    {
        Check? byDefault = check switch
        {
            TopicConfig { Source: null } config => config with { Source = ConfigSource.Default },
            BrokerConfig { Source: null } config => config with { Source = ConfigSource.Default },
            _ => null,
        };
        return byDefault is not null && CheckGrading.Evaluate(byDefault, scene).Outcome == CheckOutcome.Holds;
    }

    /// <param name="Share">Of the goals within a check, from 0 to 1; null if it has none.</param>
    /// <param name="IsBlocked">A condition within it fails.</param>
    private readonly record struct Progress(double? Share, bool IsBlocked)
    {
        public static Progress ForGoal(double share) => new(share, false);

        /// <summary>A condition that could not be observed takes nothing away.</summary>
        public static Progress ForCondition(CheckVerdict verdict) => new(null, verdict.Outcome == CheckOutcome.Fails);
    }
}
