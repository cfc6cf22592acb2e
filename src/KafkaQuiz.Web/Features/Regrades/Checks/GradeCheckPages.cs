using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Privacy.Accesses;
using KafkaQuiz.Web.Features.Regrades.Pages;
using KafkaQuiz.Web.Host;
using Microsoft.AspNetCore.Http.HttpResults;

namespace KafkaQuiz.Web.Features.Regrades.Checks;

/// <summary>The page that lists the outdated grades of a class and applies them.</summary>
internal static class GradeCheckPages
{
    public const string Route = "/check/{id:guid}";

    public static void Map(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet(Route, ShowAsync);
        regrades.MapPost(Route, ApplyAsync);
    }

    public static string Address(Guid classId) => $"{RegradePages.Address}/check/{classId}";

    private static async Task<IResult> ShowAsync(HttpContext http, Guid id, CheckGrades checks, CancellationToken cancellationToken) =>
        Render(http, await checks.HandleAsync(http.User, id, cancellationToken), []);

    private static async Task<IResult> ApplyAsync(
        HttpContext http, Guid id, IFormCollection form, ApplyGradeCheck apply, CheckGrades checks, CancellationToken cancellationToken) =>
        await apply.HandleAsync(http.User, id, ReadIds(form, "entry"), ReadIds(form, "decline"), cancellationToken) switch
        {
            { IsDone: true } => new SeeOther(Address(id)),
            { Errors: { } errors } => Render(http, await checks.HandleAsync(http.User, id, cancellationToken), errors),
            _ => TypedResults.NotFound(),
        };

    /// <summary>A button for a whole table sends all of its ids as one value.</summary>
    private static HashSet<string> ReadIds(IFormCollection form, string name) =>
        [.. form[name].OfType<string>().SelectMany(value => value.Split(' '))];

    private static IResult Render(HttpContext http, GradeCheck? check, FormErrors errors)
    {
        if (check is null) return TypedResults.NotFound();
        http.Shows(check.Seat.Class.Id);
        return new RazorComponentResult<GradeCheckPage>(new { Check = check, Errors = errors }).WithStatus(errors);
    }
}
