using System.Globalization;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes.Pages;
using KafkaQuiz.Web.Features.Quizzes.Questions;

namespace KafkaQuiz.Web.Features.Insights.Levels.Pages;

/// <summary>The pages of "Check my level". A visitor who starts one becomes a guest.</summary>
internal static class LevelPages
{
    public const string Start = "/level";

    public static void Map(IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup(Start).ExcludeFromDescription();
        pages.MapGet("", ShowStartAsync);
        pages.MapPost("", StartAsync);
        var own = pages.MapGroup("").RequireAuthorization();
        own.MapGet("{id:guid}", ShowAsync);
        own.MapPost("{id:guid}", AnswerAsync);
        own.MapPost("{id:guid}/finish", FinishAsync);
    }

    public static string Address(Guid id) => $"{Start}/{id}";

    private static async Task<IResult> ShowStartAsync(
        HttpContext http, ReadLevelStatus read, ClassAccess access, CancellationToken cancellationToken)
    {
        var seats = await access.OfAsync(http.User, all: false, cancellationToken);
        var status = http.User.FindUserId() is { } learner ? await read.HandleAsync(learner, seats, cancellationToken) : LevelStatus.None;
        return LevelStartPage.Render(status);
    }

    private static async Task<IResult> StartAsync(
        HttpContext http, IFormCollection form, Guests guests, StartLevelCheck start, CancellationToken cancellationToken)
    {
        if (await guests.EnsureUserAsync(http) is not { } learner) return TypedResults.LocalRedirect($"/sign-in?returnUrl={Start}");

        Guid? round = Guid.TryParse(form["round"], out var given) ? given : null;
        var started = await start.HandleAsync(http.User, learner, round, cancellationToken);
        if (started is Guid check) return new SeeOther(Address(check));
        return started is FormErrors errors
            ? NotStarted.Render(new() { Why = errors[""] }).WithStatus(errors)
            : TypedResults.NotFound();
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid id, ReadLevelChecks checks, Scoped<ShowLevelResult> result, CancellationToken cancellationToken)
    {
        if (await checks.FindAsync(http.User.UserId(), id, cancellationToken) is not { } view) return TypedResults.NotFound();
        return view.Run.IsFinished
            ? await result.RunAsync(page => page.HandleAsync(http.User, view, cancellationToken))
            : LevelQuestionPage.Render(new() { View = view });
    }

    private static async Task<IResult> AnswerAsync(
        HttpContext http, Guid id, IFormCollection form, AnswerLevelCheck answer, ReadLevelChecks checks,
        CancellationToken cancellationToken)
    {
        if (!int.TryParse(form["position"], CultureInfo.InvariantCulture, out int position)) return TypedResults.BadRequest();

        var learner = http.User.UserId();
        var response = form["action"] == "unknown" ? null : QuestionForm.Given(form, position);
        var (outcome, problem) =
            await answer.HandleAsync(learner, id, new(position, form["version"].ToString(), response), cancellationToken);
        if (outcome == AnswerLevelCheck.Outcome.NotFound) return TypedResults.NotFound();

        var view = problem is null ? null : await checks.FindAsync(learner, id, cancellationToken);
        if (view is not { Run.IsFinished: false }) return new SeeOther(Address(id));

        bool isStale = outcome == AnswerLevelCheck.Outcome.Stale;
        return LevelQuestionPage.Render(new()
        {
            View = view,
            Given = isStale ? null : response,
            Problem = problem,
        }, isStale ? StatusCodes.Status409Conflict : StatusCodes.Status422UnprocessableEntity);
    }

    private static async Task<IResult> FinishAsync(
        HttpContext http, Guid id, AnswerLevelCheck answer, CancellationToken cancellationToken) =>
        await answer.FinishAsync(http.User.UserId(), id, cancellationToken) ? new SeeOther(Address(id)) : TypedResults.NotFound();
}
