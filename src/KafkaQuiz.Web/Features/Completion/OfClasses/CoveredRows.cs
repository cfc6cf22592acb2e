using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Grades;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>Limits queries to the members that a <see cref="ClassGrades"/> covers, so that a few learners cost less than a class.</summary>
internal static class CoveredRows
{
    public static IQueryable<ClassMember> MembersOf(this KafkaQuizDbContext database, ClassGrades grades)
    {
        var classId = grades.Class.Id;
        if (grades.IsWholeClass) return database.Set<ClassMember>().Where(member => member.ClassId == classId);

        var ids = grades.Entries.Select(entry => entry.Member.Id).ToList();
        return database.Set<ClassMember>().Where(member => ids.Contains(member.Id));
    }

    /// <summary>Their completions of this class, revoked ones too.</summary>
    public static IQueryable<CompletedCourse> CompletionsOf(this KafkaQuizDbContext database, ClassGrades grades)
    {
        var classId = grades.Class.Id;
        var completions = database.Set<CompletedCourse>().Where(completed => completed.ClassId == classId);
        if (grades.IsWholeClass) return completions;

        var accounts = grades.Entries.Select(entry => entry.Member.UserId).OfType<Guid>().ToList();
        return completions.Where(completed => accounts.Contains(completed.LearnerId));
    }
}
