using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Classes.Results;

/// <summary>
/// Practice is private. A learner who took a chapter quiz outside its assignment may offer that attempt, and only then do the staff see it.
/// </summary>
public static class PracticeOffers
{
    /// <summary>Whether practice may stand in for the assignment. It never does for one that is taken under exam conditions.</summary>
    public static bool AcceptsPractice(this Assignment assignment) =>
        assignment is { Kind: AssignmentKind.ChapterQuiz, Minutes: 0, AccessCode: "", IsClosedBook: false, AllowedNetworks: "" };

    /// <summary>Replaces the member's offer; null withdraws it. No result changes. The caller has checked the attempt.</summary>
    public static async ValueTask SetAsync(IWriteTransaction database, Guid assignmentId, Guid memberId, Guid? attemptId)
    {
        var standing = await ResultRows.StandingAsync(database, assignmentId, memberId);
        if (standing?.OfferedAttemptId == attemptId) return;
        standing ??= new AssignmentStanding { AssignmentId = assignmentId, MemberId = memberId };
        standing.OfferedAttemptId = attemptId;
        await ResultRows.SaveAsync(database, standing);
    }

    /// <summary>Makes offered practice the member's first attempt, in place of a manual grade. Later attempts count as usual.</summary>
    /// <returns>False if the offer, the assignment or the member's work has changed since <paramref name="work"/> was listed.</returns>
    public static async ValueTask<bool> CountAsync(
        IWriteTransaction database, ResultWriter results, Assignment assignment, UncountedWork work, ResultEdit edit)
    {
        var memberId = work.Member.Id;
        var standing = await ResultRows.StandingAsync(database, assignment.Id, memberId);
        if (!assignment.AcceptsPractice() || standing?.OfferedAttemptId is not { } attemptId) return false;
        if (attemptId != work.Standing?.OfferedAttemptId || standing.DecidedAt != work.Standing.DecidedAt) return false;

        const string Conflicting = """WHERE "AttemptId" = @p1 OR ("AssignmentId" = @p2 AND "MemberId" = @p3)""";
        if ((await ClassRows.Attempts.ReadAsync(database, Conflicting, attemptId, assignment.Id, memberId)).Count > 0) return false;

        var link = new AssignedAttempt { AttemptId = attemptId, AssignmentId = assignment.Id, MemberId = memberId, HandedInAt = work.DoneAt };
        await AssignmentWrites.BeginAsync(database, link);
        await results.ApplyAsync(database, assignment, [memberId], Accept, edit);
        return true;

        static void Accept(AssignmentStanding accepted)
        {
            accepted.OfferedAttemptId = null;
            accepted.Given = null;
        }
    }
}
