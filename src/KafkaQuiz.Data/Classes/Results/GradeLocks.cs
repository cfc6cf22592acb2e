using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;

namespace KafkaQuiz.Data.Classes.Results;

/// <summary>The lock of a finalised or archived class. Whatever writes a grade asks here, in its own transaction.</summary>
public static class GradeLocks
{
    /// <summary><see cref="Classroom.GradesLocked"/> in a statement about the table of classes.</summary>
    internal const string IsLockedSql = """("FinalisedAt" IS NOT NULL OR "ArchivedAt" IS NOT NULL)""";

    /// <exception cref="GradesLockedException">The grades of the class are locked.</exception>
    public static async ValueTask EnsureUnlockedAsync(IReadTransaction database, Guid classId)
    {
        var classroom = await ResultRows.ClassAsync(database, classId);
        if (classroom.GradesLocked) throw new GradesLockedException(classroom);
    }

    /// <summary>The locked class that an attempt counts in; null if its grades may change.</summary>
    public static async ValueTask<Classroom?> FindLockAsync(IReadTransaction database, Guid attemptId)
    {
        const string Where = $"""WHERE "Id" = (SELECT "ClassId" {DecisionReads.AssignmentOfAttempt}) AND {IsLockedSql}""";
        return (await ClassRows.Classes.ReadAsync(database, Where, attemptId)).SingleOrDefault();
    }

    internal static async ValueTask<bool> IsAssignmentLockedAsync(IReadTransaction database, Guid assignmentId)
    {
        var locked = await database.QueryAsync(
            $"""SELECT 1 FROM "Classes" WHERE "Id" = (SELECT "ClassId" FROM "Assignments" WHERE "Id" = @p1) AND {IsLockedSql}""",
            _ => true,
            assignmentId);
        return locked.Count > 0;
    }
}
