using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Assignments.Pages;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Features.Classes.Pages;

namespace KafkaQuiz.Web.Features.Assignments.Rules;

/// <summary>The rules to attach.</summary>
/// <param name="Rules">The id of published company rules; omit it to take the rules off.</param>
internal sealed record RulesChoice(string? Rules);

/// <summary>The page and the API with which an instructor attaches company rules to an assignment.</summary>
internal static class AttachRulesEndpoints
{
    private const string Route = "/{id:guid}/assignments/{assignment:guid}/rules";

    public static string Address(Assignment assignment) => AssignmentPages.Address(assignment) + "/rules";

    public static void MapPages(IEndpointRouteBuilder site)
    {
        var classes = ClassPages.MapGroup(site);
        classes.MapGet(Route, ShowAsync);
        classes.MapPost(Route, SubmitAsync).PreviewLosses();
    }

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var classes = ClassApi.MapGroup(api);
        classes.MapGet(Route, GetAsync).WithSummary("Get the company rules of a lab assignment, and which of yours its labs can meet");
        classes.MapPost(Route, AttachAsync).ReportLosses()
            .WithSummary("Attach company rules to a lab assignment, or take them off; work without them earns at most 50%");
    }

    private static Task<IResult> ShowAsync(HttpContext http, Guid id, Guid assignment, AttachRules rules) =>
        RenderAsync(http, id, assignment, rules, []);

    private static async Task<IResult> SubmitAsync(HttpContext http, Guid id, Guid assignment, IFormCollection form, AttachRules rules)
    {
        var answer = await rules.HandleAsync(http.User, id, assignment, form["rules"], http.RequestAborted);
        return answer is Assignment changed
            ? new SeeOther(Address(changed))
            : await RenderAsync(http, id, assignment, rules, answer.Errors ?? []);
    }

    private static async Task<IResult> RenderAsync(HttpContext http, Guid id, Guid assignment, AttachRules rules, FormErrors errors) =>
        await rules.ReadAsync(http.User, id, assignment, http.RequestAborted) is var (seat, found, view)
            ? AttachRulesPage.Render(new(seat, found, view, errors))
                .WithStatus(errors)
            : TypedResults.NotFound();

    private static async Task<Results<Ok<AssignmentRules>, NotFound>> GetAsync(
        HttpContext http, Guid id, Guid assignment, AttachRules rules, CancellationToken cancellationToken) =>
        await rules.ReadAsync(http.User, id, assignment, cancellationToken) is var (_, _, view)
            ? TypedResults.Ok(view)
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AttachAsync(
        HttpContext http, Guid id, Guid assignment, RulesChoice body, AttachRules rules, CancellationToken cancellationToken) =>
        (await rules.HandleAsync(http.User, id, assignment, body.Rules, cancellationToken)).ToApi();
}
