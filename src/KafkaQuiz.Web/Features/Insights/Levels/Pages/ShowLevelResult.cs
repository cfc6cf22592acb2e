using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes.Pages;

namespace KafkaQuiz.Web.Features.Insights.Levels.Pages;

/// <summary>The page of a finished level check, with where the learner goes on.</summary>
internal sealed class ShowLevelResult(
    CurrentCourse course, ProgressReader progresses, ClassAccess access, AssignedWorks works, FirstStep firstStep)
{
    public async Task<IResult> HandleAsync(ClaimsPrincipal user, LevelView view, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var progress = await progresses.OfAsync(content, user.UserId(), cancellationToken);
        var own = await works.OfLearnerAsync(await access.OfAsync(user, all: false, cancellationToken), cancellationToken);
        var assigned = own.Where(work => work.Assignment.Kind == AssignmentKind.ChapterQuiz).Select(work => work.Assignment.Scope);
        var first = await firstStep.FindAsync(user, progress, scope: "", cancellationToken);
        return LevelResultPage.Render(new()
        {
            View = view,
            Content = content,
            Progress = progress.Course,
            First = first,
            AssignedQuizzes = assigned.ToList(),
        });
    }
}
