using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Labs;

/// <summary>
/// The time between a change of a practice cluster and its grading is the server's, and must not cost the learner anything. If a due date,
/// the end of an exam or a close falls into that time, the evaluation counts from the change.
/// </summary>
internal static class DelayedGrading
{
    /// <summary>The time at which an evaluation counts.</summary>
    /// <param name="database">The transaction that stores it.</param>
    /// <param name="assigned">The learner's assignments of the lab.</param>
    /// <param name="changedAt">When the cluster first changed after its previous snapshot.</param>
    /// <param name="takenAt">When the evidence was taken.</param>
    public static async ValueTask<DateTimeOffset> FindTimeAsync(
        IReadTransaction database,
        LabSession session,
        IReadOnlyList<(Guid Assignment, Guid Member)> assigned,
        DateTimeOffset changedAt,
        DateTimeOffset takenAt)
    {
        if (changedAt >= takenAt) return takenAt;
        foreach (var (assignmentId, member) in assigned)
        {
            var (assignment, standing) = await database.BatchAsync(
                () => ResultRows.AssignmentAsync(database, assignmentId),
                () => ResultRows.StandingAsync(database, assignmentId, member));
            bool isAttempt = assignment?.HasSession(member, session.Id) == true;
            DateTimeOffset? examStart = isAttempt ? session.StartedAt : null;
            if (assignment is null || !HasDeadlineBetween(assignment, standing, examStart, changedAt, takenAt)) continue;

            // Evaluations stay in the order of their evidence, and the learner may have had one made meanwhile.
            var newest = await NewestEvaluation.FindAsync(database, session);
            var earliest = StoredTime.After(newest?.TakenAt, changedAt);
            if (HasDeadlineBetween(assignment, standing, examStart, earliest, takenAt)) return earliest;
        }

        return takenAt;
    }

    /// <summary>Whether work counts for more at <paramref name="earlier"/> than at <paramref name="later"/>.</summary>
    /// <param name="assignment">A lab.</param>
    /// <param name="standing">The member's own times; null if they have none.</param>
    /// <param name="examStart">The start of the member's attempt at a practical exam; null for any other session.</param>
    /// <param name="earlier">When the work was done.</param>
    /// <param name="later">When it was graded.</param>
    public static bool HasDeadlineBetween(
        Assignment assignment, AssignmentStanding? standing, DateTimeOffset? examStart, DateTimeOffset earlier, DateTimeOffset later)
    {
        if (earlier >= later || (assignment.IsPracticalExam() && examStart is null)) return false;

        // The staff can hand an exam in for its learner, and no grading precedes that.
        if (standing?.ExamHandedInAt is { } handedInAt) return earlier <= handedInAt && handedInAt < later;

        var times = AssignmentTimes.Of(assignment, standing);
        var end = examStart is { } start ? times.ClosingOf(start) : times.EndsAt;
        if (earlier >= end) return false;
        return later >= end || assignment.CreditAt(standing, later) < assignment.CreditAt(standing, earlier);
    }
}
