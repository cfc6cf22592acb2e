using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Data.Classes;

/// <summary>
/// What uses an instructor's lab, bank or note. Whatever deletes such content or hands it over asks here, so a new kind of use needs
/// to be added only here.
/// </summary>
public static class ContentUses
{
    /// <summary>The assignments of all classes that have the lab as any of their parts.</summary>
    public static IQueryable<Assignment> AssignmentsWithLab(this KafkaQuizDbContext database, string lab) =>
        database.Set<Assignment>().WithLab(lab);

    /// <summary>The assignments of all classes that draw from the bank, or ask one of its questions.</summary>
    public static IQueryable<Assignment> AssignmentsWithBank(this KafkaQuizDbContext database, string key) =>
        database.Set<Assignment>().Where(assignment => assignment.Questions.Contains(key));

    public static Task<bool> IsLabUsedAsync(this KafkaQuizDbContext database, string lab, CancellationToken cancellationToken) =>
        database.AssignmentsWithLab(lab).AnyAsync(cancellationToken);

    public static async Task<bool> IsBankUsedAsync(this KafkaQuizDbContext database, string key, CancellationToken cancellationToken) =>
        await database.AssignmentsWithBank(key).AnyAsync(cancellationToken)
        || await database.ClassesWithNotes(key).AnyAsync(cancellationToken);

    public static async Task<bool> IsNoteUsedAsync(
        this KafkaQuizDbContext database, string bankKey, string note, CancellationToken cancellationToken)
    {
        var classes = await database.ReadNotesAsync(database.ClassesWithNotes(bankKey), cancellationToken);
        return classes.Exists(notes => notes.Ids.Contains(note));
    }

    /// <summary>Whether an assignment shows anything that an instructor or a company wrote: a lab, questions or rules.</summary>
    public static bool HasOwnContent(this Assignment assignment) =>
        assignment.CompanyRules.Length > 0
        || assignment.GetLabs().Any(Content.Labs.OwnLab.IsOwn)
        || (assignment.Kind == AssignmentKind.Quiz && QuizPlan.Read(assignment.Questions).GetBankReferences().Any());
}
