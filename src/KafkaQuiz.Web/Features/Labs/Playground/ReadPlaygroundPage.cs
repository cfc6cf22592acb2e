using KafkaQuiz.Content.Scenes;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Playground;

/// <summary>The running playground, unless another scene is wanted; otherwise the page that offers to start one.</summary>
internal sealed class ReadPlaygroundPage(
    PlaygroundSessions playgrounds, PracticeBenches benches, ProgressReader progress, CurrentCourse course)
{
    public async Task<IResult> HandleAsync(
        HttpContext http, PlaygroundScene? wanted, string? problem, CancellationToken cancellationToken)
    {
        int status = problem is null ? StatusCodes.Status200OK : StatusCodes.Status422UnprocessableEntity;
        var current = http.User.FindUserId() is { } user ? await playgrounds.FindCurrentAsync(user, cancellationToken) : null;
        bool isKept = current is not null && await benches.HasAsync(current.Id, cancellationToken);
        if (current is not null && isKept && (wanted is null || wanted.Id == current.Scene?.Id))
        {
            if (await benches.FindAsync(current.Id, makesRoom: true, cancellationToken) is { } bench)
            {
                if (current.Scene?.Level is { } level)
                {
                    var form = problem is not null && http.Request.HasFormContentType
                        ? await http.Request.ReadFormAsync(cancellationToken)
                        : FormCollection.Empty;
                    var played = await LevelView.ReadAsync(current, level, bench.Bench, hasFailed: problem is not null, form["line"]);
                    var read = await progress.OfAsync(course.Content, http.User.UserId(), cancellationToken);
                    return LevelPage.Render(new() { View = played, Progress = read, Problem = problem }, status);
                }

                var view = new PlaygroundView(current, bench, await bench.LookAsync());
                return current.Note is null
                    ? PlaygroundPage.Render(new() { View = view, Problem = problem }, status)
                    : NotePlaygroundPage.Render(new() { View = view, Problem = problem }, status);
            }

            isKept = !benches.IsDamaged(current.Id);
            problem ??= (isKept ? StartPlayground.NoRoom : StartPlayground.Damaged).Shown();
        }

        // Somebody who goes from one level to another has never heard of a playground, and loses nothing.
        bool isBetweenLevels = wanted?.Level is not null && current?.Scene?.Level is not null;
        bool warns = isKept && !isBetweenLevels;
        var own = await progress.OfAsync(course.Content, http.User.FindUserId(), cancellationToken);
        return PlaygroundStart.Render(new() { Scene = wanted, HasPlayground = warns, Progress = own.Course, Problem = problem }, status);
    }
}
