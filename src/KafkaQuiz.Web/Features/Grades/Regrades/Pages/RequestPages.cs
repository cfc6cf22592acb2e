using System.Globalization;
using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Grades.Regrades.Requests;
using KafkaQuiz.Web.Features.Quizzes.Pages;
using KafkaQuiz.Web.Features.Quizzes.Questions;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Pages;

/// <summary>The pages on which learners ask for a regrade and the staff of their class answers.</summary>
internal static class RequestPages
{
    public const string Address = RegradePages.Address + "/requests";

    public static void Map(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet("/requests", ListAsync);
        regrades.MapPost("/requests", AskAsync);
        regrades.MapGet("/requests/new", ShowFormAsync);
        regrades.MapGet("/requests/{id:guid}", ShowAsync);
        regrades.MapPost("/requests/{id:guid}", AnswerAsync);
    }

    public static string ClassAddress(Guid classId) => $"{Address}?class={classId}";

    /// <summary>Where a learner asks about a question.</summary>
    public static string Ask(Guid attempt, int position) => $"{Address}/new?attempt={attempt}&position={position}";

    private static async Task<IResult> ListAsync(HttpContext http, string? @class, ReadRequests requests, CurrentCourse course, CancellationToken cancellationToken)
    {
        var list = RegradePages.Id(@class) is { } id ? await requests.OfClassAsync(http.User, id, cancellationToken) : await requests.OwnAsync(http.User, cancellationToken);
        if (list?.Seat is { } seat) http.Shows(seat.Class.Id);
        return list is null ? TypedResults.NotFound() : RequestListPage.Render(new(list, course.Content));
    }

    private static Task<IResult> ShowFormAsync(HttpContext http, string? attempt, int? position, AskForRegrade ask, CancellationToken cancellationToken) =>
        FormAsync(http, new(RegradePages.Id(attempt) ?? default, position ?? 0, null), [], ask, cancellationToken);

    private static async Task<IResult> FormAsync(HttpContext http, RequestForm form, FormErrors errors, AskForRegrade ask, CancellationToken cancellationToken) =>
        await ask.FindAsync(http.User, form.Attempt, form.Position, cancellationToken) is (var run, var item)
            ? AskPage.Render(new() { Run = run, Item = item, Errors = errors, Why = form.Why }).WithStatus(errors)
            : TypedResults.NotFound();

    private static async Task<IResult> AskAsync(HttpContext http, IFormCollection form, AskForRegrade ask, CancellationToken cancellationToken)
    {
        var typed = new RequestForm(
            RegradePages.Id(form["attempt"]) ?? default, int.TryParse(form["position"].ToString(), CultureInfo.InvariantCulture, out int position) ? position : 0, form["why"]);
        return await ask.HandleAsync(http.User, typed, cancellationToken) switch
        {
            Data.Regrades.RegradeRequest request => new SeeOther($"{AttemptPages.Address(request.AttemptId)}#{QuestionForm.CardId(request.Position)}"),
            FormErrors errors => await FormAsync(http, typed, errors, ask, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
    }

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, ReadRequests requests, CurrentCourse course, CancellationToken cancellationToken) =>
        PageAsync(http, id, new(null, null), [], requests, course, cancellationToken);

    private static async Task<IResult> PageAsync(
        HttpContext http, Guid id, RequestAnswerForm form, FormErrors errors, ReadRequests requests, CurrentCourse course, CancellationToken cancellationToken)
    {
        if (await requests.FindAsync(http.User, id, cancellationToken) is not { } view) return TypedResults.NotFound();
        http.Shows(view.Seat.Class.Id, view.Assigned.MemberId);
        return RequestPage.Render(new(view, form, errors, course.Content)).WithStatus(errors);
    }

    private static async Task<IResult> AnswerAsync(
        HttpContext http, Guid id, IFormCollection form, AnswerRequest answer, ReadRequests requests, CurrentCourse course, CancellationToken cancellationToken)
    {
        var typed = new RequestAnswerForm(form["points"], form["why"]);
        return await answer.HandleAsync(http.User, id, typed, cancellationToken) switch
        {
            Data.Regrades.RegradeRequest => new SeeOther($"{Address}/{id}"),
            FormErrors errors => await PageAsync(http, id, typed, errors, requests, course, cancellationToken),
            Missing => TypedResults.NotFound(),
        };
    }
}
