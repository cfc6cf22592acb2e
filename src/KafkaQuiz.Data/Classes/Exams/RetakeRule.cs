using KafkaQuiz.Assessment.Assignments;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Reading;

namespace KafkaQuiz.Data.Classes.Exams;

/// <summary>When a learner may take an exam again without the staff: after failing it, or to renew a completion.</summary>
internal static class RetakeRule
{
    /// <summary>
    /// Whether the exam has retakes and the result is below its mark. A grade or an excuse from the staff would stay in force whatever a
    /// retake earns, so it allows none.
    /// </summary>
    public static bool IsFailed(Assignment exam, AssignmentStanding? standing) =>
        exam.RetakeAfterDays > 0
        && standing is null or { Given: null, Excused: false, AwaitsMarking: false }
        && (standing?.Earned ?? 0) < exam.RetakeBelow * (AssignmentStanding.Whole / 100);

    /// <summary>From when a member may take the exam again. It would tell them that they failed, so it waits for the release.</summary>
    /// <returns>Null if they have no retake, or can start without one.</returns>
    public static async ValueTask<DateTimeOffset?> FindOpeningAsync(
        IReadTransaction database, Assignment exam, AssignmentStanding? standing, ClassMember member, DateTimeOffset now)
    {
        if (exam.RetakeAfterDays == 0 || exam.HoldsResults(now) || member.Role != ClassRole.Learner || !exam.IsFor(member)) return null;

        var renewalFrom = standing is { AwaitsMarking: true } ? null : await RenewalExams.FindOpenPeriodAsync(database, exam, member, now);
        if (renewalFrom is null && !IsFailed(exam, standing)) return null;

        var attempts = await ExamAttempts.ReadOfMemberAsync(database, exam, standing, member.Id);
        bool isUnfinished = attempts.Exists(attempt => exam.IsPracticalExam() ? attempt.IsRunning(now) : attempt.HandedInAt is null);
        var decision = StartRule.Decide(exam.StartFacts(standing, attempts.Count), now);
        if (isUnfinished || decision is not (StartDecision.Closed or StartDecision.NoAttemptsLeft)) return null;

        var endedAt = attempts.Max(attempt => attempt.HandedInAt ?? attempt.EndsAt);
        if (exam.IsPracticalExam()) endedAt ??= await FindEarlierEndAsync(database, exam, member);

        // The first attempt at a renewal follows no failure, so it has no wait.
        return renewalFrom is not null && !(endedAt >= renewalFrom) ? renewalFrom : endedAt?.AddDays(exam.RetakeAfterDays);
    }

    /// <summary>A retake that found no cluster has already moved the earlier attempt, and must not be lost.</summary>
    private static async ValueTask<DateTimeOffset?> FindEarlierEndAsync(IReadTransaction database, Assignment exam, ClassMember member)
    {
        var ends = await database.QueryAsync(
            """SELECT "CountsUntil" FROM "LabSessions" WHERE "LearnerId" = @p1 AND "LabId" = @p2 AND "ExamId" = @p3""",
            row => row.GetInstantOrNull(0),
            member.UserId,
            exam.Scope,
            exam.Id);
        return ends.Max();
    }
}
