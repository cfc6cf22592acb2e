using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Scoring;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>Recognises a mistake that is still in force. Its harm may come later, as with a retention of 7 ms.</summary>
public static class Slips
{
    /// <summary>Whether the cluster shows a known mistake in an unfinished task, or a state for which the lab limits the score.</summary>
    /// <param name="lab">The graded lab.</param>
    /// <param name="verdict">Of the snapshot.</param>
    /// <param name="baseline">Of the session.</param>
    /// <param name="memory">As grading the snapshot has left it.</param>
    /// <param name="evidence">The snapshot.</param>
    public static bool AreOnCluster(Lab lab, LabVerdict verdict, ClusterEvidence? baseline, LabMemory memory, ClusterEvidence evidence)
    {
        var conditions = new ConditionCache(new Scene(evidence, baseline, memory.Marks));
        return lab.Tasks.Zip(verdict.Tasks).Any(pair => IsSlip(pair.First, pair.Second, conditions));
    }

    private static bool IsSlip(LabTask task, TaskVerdict verdict, ConditionCache conditions)
    {
        if (verdict.LabCap is not null) return true;
        if (verdict.State == TaskState.Done || verdict.Check.Outcome != CheckOutcome.Fails) return false;

        // The hints of a task that waits may describe a state that is right for now. Only where data is at stake is that worth the doubt.
        if (verdict.State == TaskState.Waiting && task.Scheme?.Cap is null) return false;
        var hint = task.Scheme?.HintShares.FirstOrDefault(candidate => conditions.Holds(candidate.When));
        return hint?.Share is not null && !hint.When.NeedsAnswer();
    }
}
