namespace KafkaQuiz.Labs.Verdicts;

/// <summary>Foresees the look that would follow one which remembered something, on a cluster that stays as it is.</summary>
public static class RepeatedLook
{
    /// <summary>Whether that look would collect the same evidence, give the same verdict and remember nothing new.</summary>
    /// <param name="lab">With the learner's variables filled in.</param>
    /// <param name="baseline">Of both looks.</param>
    /// <param name="before">The memory that the first look was collected with.</param>
    /// <param name="after">The memory that it left.</param>
    /// <param name="evidence">Of the first look.</param>
    /// <param name="verdict">Of the first look.</param>
    public static bool IsSame(
        Lab lab, ClusterEvidence? baseline, LabMemory before, LabMemory after, ClusterEvidence evidence, LabVerdict verdict)
    {
        if (!CollectsAlike(before, after, evidence)) return false;
        var (again, memory) = LabGrader.Grade(lab, baseline, after, evidence with { Earlier = null });
        return ReferenceEquals(memory, after) && VerdictJson.Write(again) == VerdictJson.Write(verdict);
    }

    /// <summary>Of the memory, collectors use only the marks: records are counted from them, and the journal is cut at them.</summary>
    private static bool CollectsAlike(LabMemory before, LabMemory after, ClusterEvidence evidence) =>
        evidence.Misnamed is null
        && ListMarks(before).SetEquals(ListMarks(after))
        && ListCuts(before).SetEquals(ListCuts(after));

    private static HashSet<(string Task, DateTimeOffset At)> ListMarks(LabMemory memory) =>
        [.. memory.Marks.Select(mark => (mark.Key, mark.Value.TakenAt))];

    private static HashSet<long> ListCuts(LabMemory memory) => [.. memory.ListJournalPositions()];
}
