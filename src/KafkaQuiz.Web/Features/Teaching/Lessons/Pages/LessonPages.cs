using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Labs.Watching;
using KafkaQuiz.Web.Features.Quizzes.Questions;
using KafkaQuiz.Web.Platform.Layout;

namespace KafkaQuiz.Web.Features.Teaching.Lessons.Pages;

/// <summary>The page on which a learner follows a lesson, and the panel that other pages show of it.</summary>
internal static class LessonPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var classes = ClassPages.MapGroup(site);
        classes.MapGet("{id:guid}/lesson", (HttpContext http, Guid id, ClassAccess access, ReadOwnLesson read) =>
            ShowAsync(http, id, access, read, [], refused: null));
        classes.MapPost("{id:guid}/lesson", AnswerAsync);
        classes.MapGet("{id:guid}/lesson/panel", ShowPanelAsync);
        classes.MapGet("{id:guid}/lesson/changes", FollowAsync);
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, ClassAccess access, ReadOwnLesson read, FormErrors errors, Response? refused)
    {
        var seat = await access.FindAsync(http.User, id, ClassAct.See, http.RequestAborted);
        if (seat is null) return TypedResults.NotFound();
        if (seat.IsStaff) return new SeeOther(PresentPages.Address(id));

        var own = await read.HandleAsync(http.User.UserId(), id, http.RequestAborted);
        if (own is null) return new SeeOther(ClassLink.Address(id));
        if (refused is not null && own.Poll is { Phase: PollPhase.Open } poll)
            own = own with { Poll = poll with { Item = poll.Item with { Response = refused, Sequence = 0 } } };
        return LessonPage.Render(new(seat.Class.Name, own, errors)).WithStatus(errors);
    }

    /// <summary>A whole room answers at once, so only a refusal pays for a database context.</summary>
    private static async Task<IResult> AnswerAsync(
        HttpContext http, Guid id, IFormCollection form, AnswerPoll answerPoll, Scoped<ClassAccess> classes, ReadOwnLesson read,
        CancellationToken cancellationToken)
    {
        Guid? poll = Guid.TryParse(form["poll"], out var parsed) ? parsed : null;
        var response = QuestionForm.Given(form, OwnPoll.Position);
        var answer = await answerPoll.HandleAsync(http.User.UserId(), id, poll, response, cancellationToken);
        if (http.Request.Headers.ContainsKey("X-Quiet")) return answer.ToApi();
        if (answer.IsDone) return new SeeOther(ClassLink.LessonAddress(id));
        return answer is FormErrors errors
            ? await classes.RunAsync(access => ShowAsync(http, id, access, read, errors, errors.ContainsKey("response") ? response : null))
            : TypedResults.NotFound();
    }

    private static async Task<IResult> ShowPanelAsync(HttpContext http, Guid id, ReadOwnLesson read, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User.UserId(), id, cancellationToken) is { } own
            ? await Fragment.ToResultAsync(http.RequestServices, LessonPanel.Of(own))
            : TypedResults.NotFound();

    private static async Task<IResult> FollowAsync(
        HttpContext http, Guid id, ReadOwnLesson read, LessonStreams streams, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User.UserId(), id, cancellationToken) is null ? TypedResults.NotFound() : streams.Open(http, id);
}
