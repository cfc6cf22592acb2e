using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Marking;

/// <summary>The statements about essays that are part of reading and grading an attempt. SQL that every engine reads.</summary>
public static class EssayMarks
{
    internal static readonly Rows<EssayMark> Marks = new("EssayMarks");

    /// <summary>The marks of an attempt's essays.</summary>
    public static ValueTask<List<EssayMark>> ReadAsync(IReadTransaction database, Guid attempt) =>
        Marks.ReadAsync(database, """WHERE "AttemptId" = @p1""", attempt);

    /// <summary>Carries a mark over to a resubmission of the same text.</summary>
    public static async ValueTask CarryOverAsync(IWriteTransaction database, Grade resubmitted) => await database.ExecuteAsync(
        """UPDATE "EssayMarks" SET "Sequence" = @p3 WHERE "AttemptId" = @p1 AND "Position" = @p2""",
        resubmitted.AttemptId, resubmitted.Position, resubmitted.Sequence);

    /// <summary>Records whether an attempt waits for a marker.</summary>
    /// <returns>False if it is not a learner's work for an assignment: nobody marks a trial or an attempt of the staff.</returns>
    internal static async ValueTask<bool> SetAwaitsMarkingAsync(IWriteTransaction database, Guid attempt, bool awaitsMarking)
    {
        int changed = await database.ExecuteAsync(
            """
            UPDATE "AssignedAttempts" SET "AwaitsMarking" = @p2 WHERE "AttemptId" = @p1 AND EXISTS (
                SELECT 1 FROM "ClassMembers" AS member WHERE member."Id" = "AssignedAttempts"."MemberId" AND member."Role" = 0)
            """,
            attempt,
            awaitsMarking);
        return changed == 1;
    }
}
