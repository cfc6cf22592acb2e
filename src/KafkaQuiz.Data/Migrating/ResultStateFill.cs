namespace KafkaQuiz.Data.Migrating;

/// <summary>
/// What the migration "ResultStates" copies from the grade history into its new columns. The numbers are those of
/// <see cref="Classes.GradeChangeKind"/>. No grade and no history entry changes. SQL that every engine reads.
/// </summary>
public static class ResultStateFill
{
    private const string OwnEntries =
        """
        FROM "GradeChanges" AS entry
        WHERE entry."AssignmentId" = "AssignmentStandings"."AssignmentId" AND entry."MemberId" = "AssignmentStandings"."MemberId"
        """;

    /// <summary>The statements, in order.</summary>
    public static readonly IReadOnlyList<string> Statements =
    [
        // A hand-in or a kept result could exist without a grade record.
        """
        INSERT INTO "AssignmentStandings" ("AssignmentId", "MemberId", "MoreAttempts", "IsLate", "Excused", "Comment")
        SELECT DISTINCT entry."AssignmentId", entry."MemberId", 0, FALSE, FALSE, '' FROM "GradeChanges" AS entry
        WHERE (entry."Kind" = 10 OR (entry."Kind" = 12 AND entry."Earned" IS NULL)) AND NOT EXISTS (
            SELECT 1 FROM "AssignmentStandings" AS standing
            WHERE standing."AssignmentId" = entry."AssignmentId" AND standing."MemberId" = entry."MemberId");
        """,

        $"""
        UPDATE "AssignmentStandings" SET "ExamHandedInAt" = (
            SELECT entry."At" {OwnEntries} AND entry."Kind" = 10 ORDER BY entry."At" LIMIT 1)
        WHERE EXISTS (SELECT 1 {OwnEntries} AND entry."Kind" = 10);
        """,

        // A hold was in force only while the result was still the one in its entry.
        $"""
        UPDATE "AssignmentStandings" SET "IsKept" = TRUE
        WHERE EXISTS (
            SELECT 1 {OwnEntries} AND entry."Kind" = 12 AND COALESCE(entry."Earned", -1) = COALESCE("AssignmentStandings"."Earned", -1));
        """,

        // Every entry repeats the grade in force, so the decision is the first entry after the last one with another grade.
        $"""
        UPDATE "AssignmentStandings" SET "DecidedAt" = (
            SELECT entry."At" {OwnEntries} AND entry."Kind" <> 11 AND NOT EXISTS (
                SELECT 1 FROM "GradeChanges" AS later
                WHERE later."AssignmentId" = entry."AssignmentId" AND later."MemberId" = entry."MemberId" AND later."Kind" <> 11
                    AND (later."At" > entry."At" OR later."Id" = entry."Id")
                    AND (COALESCE(later."Given", -1) <> COALESCE("AssignmentStandings"."Given", -1)
                        OR later."Excused" <> "AssignmentStandings"."Excused"))
            ORDER BY entry."At" LIMIT 1)
        WHERE "Given" IS NOT NULL OR "Excused";
        """,

        """
        UPDATE "Assignments" SET "ErasedAttemptStartedAt" = (
            SELECT entry."At" FROM "GradeChanges" AS entry
            WHERE entry."AssignmentId" = "Assignments"."Id" AND entry."Kind" = 11 ORDER BY entry."At" LIMIT 1);
        """,

        // An entry does not name its attempt, and only one in progress needs the time.
        """
        UPDATE "AssignedAttempts" SET "ReopenedAt" = (
            SELECT entry."At" FROM "GradeChanges" AS entry
            WHERE entry."AssignmentId" = "AssignedAttempts"."AssignmentId" AND entry."MemberId" = "AssignedAttempts"."MemberId"
                AND entry."Kind" = 6
            ORDER BY entry."At" DESC LIMIT 1)
        WHERE "HandedInAt" IS NULL;
        """,
    ];
}
