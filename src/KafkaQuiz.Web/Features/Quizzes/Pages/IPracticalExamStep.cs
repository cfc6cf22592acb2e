using System.Security.Claims;
using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Quizzes.Pages;

/// <summary>Leads back to a running practical exam, which comes before any other recommendation.</summary>
internal interface IPracticalExamStep
{
    /// <returns>Null if the user is not taking a practical exam.</returns>
    Task<Recommendation?> FindAsync(ClaimsPrincipal user, CourseContent content, CancellationToken cancellationToken);
}
