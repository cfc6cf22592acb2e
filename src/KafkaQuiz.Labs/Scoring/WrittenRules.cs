using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Programs;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Scoring;

/// <summary>Applies the <see cref="MarkingScheme"/> that a lab writes for a task: the highest share that applies counts.</summary>
/// <param name="lab">The graded lab.</param>
/// <param name="evidence">The snapshot.</param>
/// <param name="conditions">Of that snapshot.</param>
/// <param name="verdicts">By task id. Earlier tasks are already marked.</param>
/// <param name="memory">By task id. Shares that are to be kept are written to it.</param>
internal sealed class WrittenRules(
    Lab lab,
    ClusterEvidence evidence,
    ConditionCache conditions,
    IReadOnlyDictionary<string, TaskVerdict> verdicts,
    Dictionary<string, TaskMemory> memory)
{
    private FollowThroughJudge FollowThroughs => field ??= new(lab, conditions);

    /// <summary>Each has a memory of its own, because only what holds now may be kept.</summary>
    private List<WrittenRules> BeforeCorrections => field ??=
        [.. Corrections.Undo(lab, conditions).Select(earlier => new WrittenRules(lab, earlier.Scene.Now, earlier, verdicts, []))];

    /// <returns>Null if the scheme says nothing, so that the task keeps the points that it has.</returns>
    public Award? Mark(LabTask task, TaskVerdict verdict)
    {
        if (task.Scheme is not { } scheme) return null;
        var best = Mark(task, scheme, verdict);
        foreach (var earlier in BeforeCorrections.Select(rules => rules.MarkAgain(task, scheme, verdict)))
        {
            if (earlier?.Share > (best?.Share ?? verdict.Points / task.Points)) best = earlier;
        }

        return best;
    }

    /// <summary>Whether the scheme of a waiting task says that what it has reached earns nothing.</summary>
    public bool WithholdsOwnWork(LabTask task, TaskVerdict verdict)
    {
        if (verdict.State != TaskState.Waiting || task.Scheme is not { } scheme) return false;

        // An answer leaves no trace of work, so the task's own condition says when it is more than a guess.
        if (task.Check.NeedsAnswer() && scheme.Independent is { } condition && !IsMet(condition, verdict)) return true;
        return verdict.Check.Outcome == CheckOutcome.Fails && FindHintShare(scheme, conditions) == 0;
    }

    /// <summary>Whether the task's scheme says what it earns if its check holds while it waits for another.</summary>
    public static bool CoversFinishedWork(LabTask task) =>
        task.Scheme is { } scheme && (scheme.Independent is not null || scheme.Rules.Any(rule => rule.Condition.NeedsOwnCheck));

    private Award? MarkAgain(LabTask task, MarkingScheme scheme, TaskVerdict verdict)
    {
        bool awaitsAnswer = verdict.Check.Fault?.Cause == NotGradableCause.AnswerWaits;
        return Mark(task, scheme, awaitsAnswer ? verdict with { Check = CheckGrading.Evaluate(task.Check, conditions.Scene) } : verdict);
    }

    private Award? Mark(LabTask task, MarkingScheme scheme, TaskVerdict verdict)
    {
        bool isIndependent = verdict.State == TaskState.Waiting && scheme.Independent is { } independent && IsMet(independent, verdict);
        bool hasFailed = verdict.Check.Outcome == CheckOutcome.Fails && (isIndependent || verdict.State != TaskState.Waiting);
        var best = hasFailed && FindHintShare(scheme, conditions) is { } share ? new Award(share) : null;

        // The rules of an invariant reward having kept it.
        if (verdict.State == TaskState.Broken) return best;
        if (isIndependent && verdict.Check.Outcome == CheckOutcome.Holds) best = new Award(1, CreditReason.Independent);
        if (scheme.Rules.Count == 0) return best;

        decimal kept = UpdateKeptShare(task.Id, scheme, verdict);
        if (best is null || kept > best.Share) best = new Award(kept);
        var better = scheme.Rules.FirstOrDefault(rule => !rule.IsKept && rule.Share > best.Share && IsMet(rule.Condition, verdict));
        if (better is null) return best;
        return new Award(better.Share, better.Condition.Follows.Count > 0 ? CreditReason.FollowThrough : CreditReason.Partial);
    }

    /// <summary>The share that the first matching hint states, if it states one.</summary>
    public static decimal? FindHintShare(MarkingScheme? scheme, ConditionCache conditions) =>
        scheme?.HintShares.FirstOrDefault(hint => conditions.Holds(hint.When))?.Share;

    private decimal UpdateKeptShare(string taskId, MarkingScheme scheme, TaskVerdict verdict)
    {
        var remembered = memory.GetValueOrDefault(taskId);

        // After a regrade, the scheme may no longer have the rule that awarded it.
        decimal kept = Math.Min(remembered?.KeptShare ?? 0, scheme.Rules.FirstOrDefault(rule => rule.IsKept)?.Share ?? 0);
        var better = scheme.Rules.FirstOrDefault(rule => rule.IsKept && rule.Share > kept && IsMet(rule.Condition, verdict));
        if (better is null) return kept;

        memory[taskId] = (remembered ?? new TaskMemory(null, null)) with { KeptShare = better.Share };
        return better.Share;
    }

    /// <summary>The cheap parts come first, so that a task that the learner has not reached costs almost nothing.</summary>
    private bool IsMet(CreditCondition condition, TaskVerdict verdict) =>
        (!condition.NeedsOwnCheck || verdict.Check.Outcome == CheckOutcome.Holds)
        && condition.Done.All(id => verdicts[id].State == TaskState.Done)
        && condition.Earned.All(id => verdicts[id].Points > 0)
        && condition.Follows.All(followThrough => FollowThroughs.Holds(followThrough))
        && (condition.CutShort is null || IsMet(condition.CutShort, verdict))
        && (condition.When is null || conditions.Holds(condition.When));

    private bool IsMet(CutShortRun wanted, TaskVerdict verdict)
    {
        if (evidence.Program?.Value is not { State: RunState.Finished, Ending: not RunEnding.Completed } run) return false;
        bool HasDone(RunEventKind kind) => run.Events.Any(entry => entry.Kind == kind && entry.Actor == RunActor.Program);

        return run.Round >= wanted.Round
            && (!wanted.IsUnviolated || verdict.Check.CounterExample is null)
            && HasDone(RunEventKind.Written)
            && (!wanted.HasCommitted || HasDone(RunEventKind.Committed));
    }
}
