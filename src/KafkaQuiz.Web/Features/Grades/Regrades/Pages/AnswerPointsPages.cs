using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Classes.Pages;
using KafkaQuiz.Web.Features.Quizzes.Questions;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Pages;

/// <summary>The page on which the staff change the points of one answer.</summary>
internal static class AnswerPointsPages
{
    public const string Route = "/answers/{attempt:guid}/{position:int}";

    public static void Map(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet(Route, ShowAsync);
        regrades.MapPost(Route, SaveAsync);
    }

    public static string Address(Guid attempt, int position) => $"{RegradePages.Address}/answers/{attempt}/{position}";

    public static string AttemptAddress(AnswerPointsView view) =>
        $"{ClassPages.Address(view.Seat.Class.Id)}/attempts/{view.Assigned.AttemptId}#{QuestionForm.CardId(view.Item.Position)}";

    private static async Task<IResult> ShowAsync(
        HttpContext http, Guid attempt, int position, SetAnswerPoints points, CancellationToken cancellationToken) =>
        Render(http, await points.FindAsync(http.User, attempt, position, cancellationToken), new(null, null), []);

    private static async Task<IResult> SaveAsync(
        HttpContext http, Guid attempt, int position, IFormCollection form, SetAnswerPoints points, CancellationToken cancellationToken)
    {
        var typed = new AnswerPointsForm(form["points"], form["why"]);
        var saved = form["withdraw"] == "1"
            ? await points.WithdrawAsync(http.User, attempt, position, cancellationToken)
            : await points.HandleAsync(http.User, attempt, position, typed, cancellationToken);
        return saved switch
        {
            AnswerPointsView view => new SeeOther(AttemptAddress(view)),
            FormErrors errors => Render(http, await points.FindAsync(http.User, attempt, position, cancellationToken), typed, errors),
            Missing => TypedResults.NotFound(),
        };
    }

    private static IResult Render(HttpContext http, AnswerPointsView? view, AnswerPointsForm form, FormErrors errors)
    {
        if (view is null) return TypedResults.NotFound();
        http.Shows(view.Seat.Class.Id, view.Assigned.MemberId);
        return AnswerPointsPage.Render(new(view, form, errors)).WithStatus(errors);
    }
}
