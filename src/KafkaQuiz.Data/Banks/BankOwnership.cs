using KafkaQuiz.Data.Classes;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Banks;

/// <summary>Changes the owner of banks. Each method is part of its caller's transaction.</summary>
public static class BankOwnership
{
    /// <returns>False if there is no such bank, or its owner is no longer <paramref name="oldOwner"/>.</returns>
    public static async Task<bool> TransferAsync(
        KafkaQuizDbContext database, string key, Guid? oldOwner, Guid newOwner, CancellationToken cancellationToken)
    {
        int changed = await database.Set<QuestionBank>().Where(bank => bank.Key == key && bank.OwnerId == oldOwner)
            .ExecuteUpdateAsync(set => set.SetProperty(bank => bank.OwnerId, newOwner), cancellationToken);
        if (changed == 0) return false;
        await database.Set<BankShare>().Where(share => share.BankKey == key && share.UserId == newOwner)
            .ExecuteDeleteAsync(cancellationToken);
        return true;
    }

    /// <summary>Who gets the bank when its owner's account is deleted: an editor, a reader, or a co-instructor who uses it.</summary>
    internal static async Task<Guid?> FindSuccessorAsync(
        KafkaQuizDbContext database, string key, Guid owner, CancellationToken cancellationToken)
    {
        var colleague = await database.Set<BankShare>().Where(share => share.BankKey == key)
            .OrderByDescending(share => share.CanEdit).ThenBy(share => share.UserId)
            .Select(share => (Guid?)share.UserId).FirstOrDefaultAsync(cancellationToken);
        var assignments = database.AssignmentsWithBank(key);
        var withNotes = database.ClassesWithNotes(key).Select(classroom => classroom.Id);
        return colleague
            ?? await FindCoInstructorAsync(database, assignments, owner, cancellationToken)
            ?? await FindCoInstructorOfAsync(database, withNotes, owner, cancellationToken);
    }

    /// <summary>The longest-serving other instructor of the owner's classes that have one of the assignments.</summary>
    internal static Task<Guid?> FindCoInstructorAsync(
        KafkaQuizDbContext database, IQueryable<Assignment> assignments, Guid owner, CancellationToken cancellationToken) =>
        FindCoInstructorOfAsync(database, assignments.Select(assignment => assignment.ClassId), owner, cancellationToken);

    private static async Task<Guid?> FindCoInstructorOfAsync(
        KafkaQuizDbContext database, IQueryable<Guid> classes, Guid owner, CancellationToken cancellationToken)
    {
        var instructors = database.EnrolledMembers()
            .Where(member => member.Role == ClassRole.Instructor && member.UserId != null);
        return await instructors
            .Where(member => member.UserId != owner && instructors.Any(own => own.ClassId == member.ClassId && own.UserId == owner))
            .Where(member => classes.Contains(member.ClassId))
            .OrderBy(member => member.AddedAt).Select(member => member.UserId).FirstOrDefaultAsync(cancellationToken);
    }
}
