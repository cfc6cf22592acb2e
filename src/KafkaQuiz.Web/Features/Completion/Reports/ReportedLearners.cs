using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Completion;

namespace KafkaQuiz.Web.Features.Completion.Reports;

/// <summary>
/// Whom the completion reports cover: the learners of a class, and those who completed it and were removed since. A training record
/// outlasts the employment, so they stay until their data is erased.
/// </summary>
internal static class ReportedLearners
{
    public static IQueryable<ClassMember> Query(KafkaQuizDbContext database)
    {
        var completions = database.Set<CompletedCourse>();
        return database.Set<ClassMember>()
            .Where(member => member.Role == ClassRole.Learner)
            .Where(member => member.RemovedAt == null || (member.ErasedAt == null && (member.HadCompleted
                || completions.Any(completed => completed.ClassId == member.ClassId && completed.LearnerId == member.UserId))));
    }
}
