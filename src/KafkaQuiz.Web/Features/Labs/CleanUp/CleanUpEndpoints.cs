using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.CleanUp;

/// <summary>The page and the API of <see cref="CleanUpCluster"/>.</summary>
internal static class CleanUpEndpoints
{
    /// <param name="Items">The ids of the items to remove, from the list. Others are ignored.</param>
    internal sealed record CleanUpJson(IReadOnlyList<string>? Items);

    /// <returns>Null unless a cluster of the learner's own has been connected.</returns>
    public static string? FindAddress(LabRun run) =>
        run is { Cluster: OwnCluster, Baseline: not null } ? Address(run.Session.LabId, run.Session.Id) : null;

    public static string Address(string lab, Guid session) => $"{LabPages.Address(lab)}/sessions/{session}/clean-up";

    public static void MapCleanUpRoutes(this IEndpointRouteBuilder site)
    {
        var pages = site.MapGroup("/labs/{lab}/sessions/{session:guid}").RequireAuthorization().ExcludeFromDescription();
        pages.MapGet("clean-up", ShowAsync).RequireRateLimiting(RateLimits.Costly);
        pages.MapPost("clean-up", SubmitAsync).RequireRateLimiting(RateLimits.Costly);
    }

    public static void MapCleanUpApi(this RouteGroupBuilder sessions)
    {
        sessions.MapGet("clean-up", ListAsync).WithMetadata(AtBench.Here).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("List the topics, groups and settings that your labs have left on this session's own cluster");
        sessions.MapPost("clean-up", RemoveAsync).WithMetadata(AtBench.Here).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Remove listed topics and groups, and restore listed settings; returns what remains");
    }

    private static async Task<IResult> ShowAsync(HttpContext http, string lab, Guid session, CleanUpCluster cleanUp) =>
        Render(lab, session, await cleanUp.HandleAsync(http.User.UserId(), session, [], http.RequestAborted), notice: null);

    private static async Task<IResult> SubmitAsync(
        HttpContext http, string lab, Guid session, IFormCollection form, CleanUpCluster cleanUp)
    {
        var result = await cleanUp.HandleAsync(http.User.UserId(), session, form["item"], http.RequestAborted);
        return Render(lab, session, result, form["item"].Count == 0 ? T("정리할 항목을 선택해 주세요.", "Select the items to clean up.") : null);
    }

    private static IResult Render(string lab, Guid session, CleanUpCluster.Result result, string? notice) => result switch
    {
        CleanUpView view => CleanUpPage.Render(new() { Lab = lab, Session = session, View = view, Problem = notice }),
        Refusal refusal => CleanUpPage.Render(new() { Lab = lab, Session = session, View = null, Problem = refusal.Why.Shown() }),
        Missing => new SeeOther(LabPages.Address(lab)),
    };

    private static async Task<Results<Ok<CleanUpView>, ProblemHttpResult>> ListAsync(
        HttpContext http, Guid session, CleanUpCluster cleanUp) =>
        Respond(await cleanUp.HandleAsync(http.User.UserId(), session, [], http.RequestAborted));

    private static async Task<Results<Ok<CleanUpView>, ProblemHttpResult>> RemoveAsync(
        HttpContext http, Guid session, CleanUpJson body, CleanUpCluster cleanUp) =>
        Respond(await cleanUp.HandleAsync(http.User.UserId(), session, body.Items ?? [], http.RequestAborted));

    private static Results<Ok<CleanUpView>, ProblemHttpResult> Respond(CleanUpCluster.Result result) => result switch
    {
        Missing => TypedResults.Problem(
            T("해당 실습 세션을 찾을 수 없습니다.", "There is no such lab session."), statusCode: StatusCodes.Status404NotFound),
        CleanUpView view => TypedResults.Ok(view),
        Refusal refusal => TypedResults.Problem(refusal.Why.Shown(), statusCode: refusal.Status),
    };
}
