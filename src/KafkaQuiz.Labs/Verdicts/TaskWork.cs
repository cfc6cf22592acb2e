using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Verdicts;

/// <summary>A task's work is the part of its check that needs no answer. With <c>answers-later</c>, it is graded ahead of the rest.</summary>
internal static class TaskWork
{
    private static readonly Phrase SeenEarlier = new("앞서 확인했습니다.", "This was seen earlier.");

    public static bool WasSeen(LabTask task, TaskMemory? memory) => task.AnswersLater && memory?.WasWorkSeen == true;

    public static bool IsDone(Check check, CheckVerdict verdict)
    {
        if (!check.NeedsAnswer()) return verdict.Outcome == CheckOutcome.Holds;
        return check is not AllOf all || all.Parts.Zip(verdict.Parts).All(part => IsDone(part.First, part.Second));
    }

    /// <summary>The verdict in which only the answers decide, for work that was seen and that later tasks may have undone.</summary>
    public static CheckVerdict AsDone(Check check, CheckVerdict verdict)
    {
        if (check is AllOf all) return CombinedChecks.Conjoin([.. all.Parts.Zip(verdict.Parts, AsDone)]);
        return check.NeedsAnswer() || verdict.Outcome == CheckOutcome.Holds
            ? verdict
            : verdict with
            {
                Outcome = CheckOutcome.Holds,
                Credit = 1,
                Report = SeenEarlier,
                Measurements = [.. verdict.Measurements.Select(measurement => measurement with { IsMet = true })],
                QuotedParts = null,
                Fault = null,
            };
    }
}
