using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes;

/// <summary>A member's timed work on a quiz or a practical exam.</summary>
/// <param name="Member">Id of the member.</param>
/// <param name="Attempt">Id of the quiz attempt; null in a practical exam.</param>
/// <param name="StartedAt">When the member's clock started.</param>
/// <param name="EndsAt">When their time is up, extra time included.</param>
public sealed record RunningExam(Assignment Exam, Guid Member, Guid? Attempt, DateTimeOffset StartedAt, DateTimeOffset EndsAt);

/// <summary>Finds the work in all classes for which minutes count.</summary>
public static class RunningExams
{
    /// <summary>An attempt without a time limit needs its minutes too if it closes this soon.</summary>
    private static readonly TimeSpan Soon = TimeSpan.FromHours(3);

    /// <summary>The work that is not handed in and whose time was not up at <paramref name="since"/>.</summary>
    public static async ValueTask<List<RunningExam>> ReadAsync(IReadTransaction database, DateTimeOffset since) =>
        [.. await ReadQuizzesAsync(database, since), .. await ReadPracticalExamsAsync(database, since)];

    /// <summary>Adds an outage's minutes to one attempt. <see cref="AssignmentSchedule.UpdateAsync"/> then moves its end.</summary>
    public static ValueTask AddMinutesAsync(IWriteTransaction database, Guid attempt, int minutes) =>
        TimeGrantWriter.DelayAttemptAsync(database, attempt, minutes, isOutage: true);

    /// <summary>How often the member has been given time in this exam because of an outage.</summary>
    public static async ValueTask<int> CountOutageExtensionsAsync(IReadTransaction database, RunningExam attempt)
    {
        var entries = await database.QueryAsync(
            """SELECT 1 FROM "GradeChanges" WHERE "AssignmentId" = @p1 AND "MemberId" = @p2 AND "Kind" = @p3""",
            _ => true,
            attempt.Exam.Id, attempt.Member, (int)GradeChangeKind.Downtime);
        return entries.Count;
    }

    private static async ValueTask<List<RunningExam>> ReadQuizzesAsync(IReadTransaction database, DateTimeOffset since)
    {
        var attempts = await database.QueryAsync(
            """
            SELECT assigned."AssignmentId", assigned."MemberId", assigned."AttemptId", attempt."StartedAt", assigned."ClosesAt"
            FROM "AssignedAttempts" AS assigned
            JOIN "Assignments" AS assignment ON assignment."Id" = assigned."AssignmentId"
            JOIN "Attempts" AS attempt ON attempt."Id" = assigned."AttemptId"
            WHERE assigned."HandedInAt" IS NULL AND assigned."ClosesAt" > @p1 AND (assignment."Minutes" > 0 OR assigned."ClosesAt" <= @p2)
            """,
            row => (Exam: row.GetGuid(0), Member: row.GetGuid(1), Id: row.GetGuid(2), Start: row.GetInstant(3), End: row.GetInstant(4)),
            since,
            since + Soon);
        var running = new List<RunningExam>();
        foreach (var group in attempts.GroupBy(attempt => attempt.Exam))
        {
            if (await ResultRows.AssignmentAsync(database, group.Key) is not { } exam) continue;
            running.AddRange(group.Select(attempt => new RunningExam(exam, attempt.Member, attempt.Id, attempt.Start, attempt.End)));
        }

        return running;
    }

    private static async ValueTask<List<RunningExam>> ReadPracticalExamsAsync(IReadTransaction database, DateTimeOffset since)
    {
        // Only an extension keeps a member's clock running after the exam has closed. Lab work in an archived class does not count.
        var exams = await ClassRows.Assignments.ReadAsync(
            database,
            """
            AS exam WHERE "Kind" = 1 AND "Minutes" > 0 AND "ClassId" IN (SELECT "Id" FROM "Classes" WHERE "ArchivedAt" IS NULL)
                AND ("ClosesAt" IS NULL OR "ClosesAt" > @p1 OR EXISTS (
                    SELECT 1 FROM "AssignmentStandings" AS standing
                    WHERE standing."AssignmentId" = exam."Id" AND (standing."ClosesAt" > @p1 OR standing."MoreMinutes" > 0)))
            """,
            since);
        var running = new List<RunningExam>();
        foreach (var exam in exams)
        {
            var roll = await ExamRoll.ReadAsync(database, exam);
            running.AddRange(
                from attempt in roll.GetRunning(since)
                select new RunningExam(exam, attempt.MemberId, null, attempt.StartedAt, attempt.EndsAt!.Value));
        }

        return running;
    }
}
