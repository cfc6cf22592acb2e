using KafkaQuiz.Web.Features.Classes.Pages;

namespace KafkaQuiz.Web.Features.Insights.Levels.Pages;

/// <summary>The page on which the staff assign the level checks of a class and read their results.</summary>
internal static class ClassLevelPages
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var classes = ClassPages.MapGroup(site);
        classes.MapGet("{id:guid}/level-checks", ShowAsync);
        classes.MapPost("{id:guid}/level-checks", AssignAsync);
    }

    public static string Address(Guid classId) => ClassPages.Address(classId) + "/level-checks";

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, ReadClassLevels read, CancellationToken cancellationToken) =>
        RenderAsync(http, id, read, null, [], cancellationToken);

    private static async Task<IResult> AssignAsync(
        HttpContext http, Guid id, IFormCollection form, AssignLevelChecks assign, ReadClassLevels read,
        CancellationToken cancellationToken)
    {
        var typed = new LevelDatesForm(form["beforeFrom"], form["beforeUntil"], form["afterFrom"], form["afterUntil"]);
        var answer = await assign.HandleAsync(http.User, id, typed, cancellationToken);
        if (answer.IsDone) return new SeeOther(Address(id));
        return answer is FormErrors errors ? await RenderAsync(http, id, read, typed, errors, cancellationToken) : TypedResults.NotFound();
    }

    private static async Task<IResult> RenderAsync(
        HttpContext http, Guid id, ReadClassLevels read, LevelDatesForm? typed, FormErrors errors, CancellationToken cancellationToken) =>
        await read.HandleAsync(http.User, id, cancellationToken) is { } levels
            ? ClassLevelsPage.Render(new(levels, typed ?? levels.Dates, errors))
                .WithStatus(errors)
            : TypedResults.NotFound();
}
