using System.Globalization;
using System.Security.Claims;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Home.Reviews;
using KafkaQuiz.Web.Features.Quizzes.Pages;

namespace KafkaQuiz.Web.Features.Home;

/// <summary>A chapter with the reader's progress. Classes are read only for an account, so a visitor needs no database context.</summary>
internal sealed class ReadChapterPage(
    CurrentCourse course, ProgressReader reader, Scoped<ReadOwnClasses> classes, Scoped<FindAssignedWork> assigned)
{
    public async Task<IResult> HandleAsync(ClaimsPrincipal user, int number, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var all = await reader.OfAsync(content, user.FindUserId(), cancellationToken);
        var found = all.Course.AllChapters.FirstOrDefault(chapter => chapter.Chapter.Number == number);
        if (found is null) return TypedResults.NotFound();
        return ChapterPage.Render(new()
        {
            Content = content,
            Chapter = found,
            Progress = all.Course,
            PassedLabs = all.PassedLabs,
            Next = FindStepInChapter(content, all, found),
            Plans = !user.HasAccount() ? [] : (await classes.RunAsync(read => read.HandleAsync(user, cancellationToken))).Plans,
            Assigned = !user.HasAccount() ? [] : await assigned.RunAsync(find =>
                find.HandleAsync(user, AssignmentKind.ChapterQuiz, number.ToString(CultureInfo.InvariantCulture), cancellationToken)),
        });
    }

    private static Recommendation? FindStepInChapter(CourseContent content, LearnerProgress progress, ChapterProgress chapter)
    {
        var item = CourseWalk.FindInChapter(content, progress.Course, chapter, progress.PassedLabs);
        bool continuesHere = ReadQueue.FindUnfinished(progress) is { } work
            && work.Scope.Split('.')[0] == $"{chapter.Chapter.Number}"
            && StudyQueue.ComesBefore(work, item);
        return continuesHere ? QueueTexts.Describe(progress.Open!) : item is null ? null : QueueTexts.Describe(item, content);
    }
}
