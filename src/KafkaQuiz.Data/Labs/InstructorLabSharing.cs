using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Labs;

/// <summary>Who may open an instructor's lab, and who owns it. A method that writes is part of its caller's transaction.</summary>
public static class InstructorLabSharing
{
    /// <summary>The labs whose source a user may read, and which they may assign.</summary>
    public static IQueryable<InstructorLab> LabsReadableBy(this KafkaQuizDbContext database, Guid user) =>
        OwnedOrShared(database, user, SharesInForce(database, user));

    /// <summary>The labs that a user may edit, try and publish.</summary>
    public static IQueryable<InstructorLab> LabsEditableBy(this KafkaQuizDbContext database, Guid user) =>
        OwnedOrShared(database, user, SharesInForce(database, user).Where(share => share.CanEdit));

    /// <returns>False if there is no such lab, or its owner is no longer <paramref name="oldOwner"/>.</returns>
    public static async Task<bool> TransferAsync(
        KafkaQuizDbContext database, string id, Guid oldOwner, Guid newOwner, CancellationToken cancellationToken)
    {
        int changed = await database.Set<InstructorLab>().Where(lab => lab.Id == id && lab.OwnerId == oldOwner)
            .ExecuteUpdateAsync(set => set.SetProperty(lab => lab.OwnerId, newOwner), cancellationToken);
        if (changed == 0) return false;
        await database.Set<InstructorLabShare>().Where(share => share.LabId == id && share.UserId == newOwner)
            .ExecuteDeleteAsync(cancellationToken);
        return true;
    }

    /// <summary>Who gets the lab when its owner's account is deleted: an editor, a reader, or a co-instructor who uses it.</summary>
    internal static async Task<Guid?> FindSuccessorAsync(
        KafkaQuizDbContext database, string id, Guid owner, CancellationToken cancellationToken)
    {
        var colleague = await database.Set<InstructorLabShare>().Where(share => share.LabId == id)
            .OrderByDescending(share => share.CanEdit).ThenBy(share => share.UserId)
            .Select(share => (Guid?)share.UserId).FirstOrDefaultAsync(cancellationToken);
        var assignments = database.AssignmentsWithLab(id);
        return colleague ?? await Banks.BankOwnership.FindCoInstructorAsync(database, assignments, owner, cancellationToken);
    }

    private static IQueryable<InstructorLab> OwnedOrShared(KafkaQuizDbContext database, Guid user, IQueryable<InstructorLabShare> shares) =>
        database.Set<InstructorLab>().AsNoTracking().Where(lab => lab.OwnerId == user || shares.Any(share => share.LabId == lab.Id));

    /// <summary>The source holds the solution, so a share is suspended while the colleague has the lab as a practical exam.</summary>
    private static IQueryable<InstructorLabShare> SharesInForce(KafkaQuizDbContext database, Guid user)
    {
        var examined =
            from member in database.EnrolledMembers()
            where member.UserId == user && member.Role == ClassRole.Learner
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            where classroom.ArchivedAt == null && classroom.FinalisedAt == null
            join assignment in database.Set<Assignment>() on classroom.Id equals assignment.ClassId
            where assignment.Minutes > 0
            select assignment;
        return database.Set<InstructorLabShare>().Where(share => share.UserId == user
            && !examined.Any(exam => exam.Scope == share.LabId || exam.Parts.Contains(ExamParts.LabPrefix + share.LabId + "\"")));
    }
}
