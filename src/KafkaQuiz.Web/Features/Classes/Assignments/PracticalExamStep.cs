using System.Security.Claims;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes.Pages;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Classes.Assignments;

/// <inheritdoc cref="IPracticalExamStep"/>
internal sealed class PracticalExamStep(ClassAccess access, AssignedWorks assigned) : IPracticalExamStep
{
    /// <summary>The same for a page that has read the learner's assignments already.</summary>
    public static Recommendation? Of(IEnumerable<AssignedWork> works, CourseContent content) =>
        works.FirstOrDefault(work => work.IsPracticalExamRunning)?.Assignment is { } exam
            ? new($"/labs/{exam.Scope}", T("이어서 풀기", "Continue"), AssignmentTexts.Title(exam, content), Reason: "", Step: null)
            : null;

    public async Task<Recommendation?> FindAsync(ClaimsPrincipal user, CourseContent content, CancellationToken cancellationToken)
    {
        if (!user.HasAccount()) return null;
        var seats = await access.OfAsync(user, all: false, cancellationToken);
        return Of(await assigned.OfLearnerAsync(seats, cancellationToken), content);
    }
}
