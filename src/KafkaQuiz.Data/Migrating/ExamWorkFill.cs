namespace KafkaQuiz.Data.Migrating;

/// <summary>What the migration "ExamWork" writes into its new columns. SQL that every engine reads.</summary>
public static class ExamWorkFill
{
    private const string Exams =
        """
        SELECT exam."Id" FROM "ClassMembers" AS member
        JOIN "Assignments" AS exam ON exam."ClassId" = member."ClassId" AND exam."Kind" = 1 AND exam."Minutes" > 0
        WHERE member."UserId" = "LabSessions"."LearnerId"
            AND (exam."Scope" = "LabSessions"."LabId" OR exam."Parts" LIKE ('%"lab":"' || "LabSessions"."LabId" || '"%'))
        """;

    public static readonly IReadOnlyList<string> Statements =
    [
        // A current attempt has an id of version 8, a hash of exam and member that SQL cannot compute. Of several exams on its lab, it
        // is the one whose result rests on it, or else the newest that had opened.
        $"""
        UPDATE "LabSessions" SET "ExamId" = COALESCE(
            ({Exams} AND EXISTS (
                SELECT 1 FROM "AssignmentStandings" AS standing JOIN "LabEvaluations" AS evaluation ON evaluation."Id" = standing."WorkId"
                WHERE standing."AssignmentId" = exam."Id" AND standing."MemberId" = member."Id"
                    AND evaluation."SessionId" = "LabSessions"."Id") LIMIT 1),
            ({Exams} AND COALESCE(exam."OpensAt", exam."CreatedAt") <= "LabSessions"."StartedAt"
                ORDER BY COALESCE(exam."OpensAt", exam."CreatedAt") DESC LIMIT 1),
            ({Exams} LIMIT 1))
        WHERE "ExamId" IS NULL AND SUBSTR(CAST("Id" AS TEXT), 15, 1) = '8';
        """,
        // Before format 24, only the record of a make-up named the attempt that it replaced.
        $"""
        UPDATE "LabSessions" SET "ExamId" =
            ({Exams} AND exam."Sittings" LIKE ('%' || LOWER(CAST("LabSessions"."Id" AS TEXT)) || '%') LIMIT 1)
        WHERE "ExamId" IS NULL AND "LabId" IN (SELECT "Scope" FROM "Assignments" WHERE "Sittings" LIKE '%sessionId%');
        """,
        """UPDATE "BankNotes" SET "PublishedTitle" = "Title", "PublishedSection" = "Section" WHERE "Published" IS NOT NULL;""",
    ];
}
