using KafkaQuiz.Web.Features.Accounts.Privacy.Accesses;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Regrades.Json;
using KafkaQuiz.Web.Platform.Host.Repeats;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Stuck;

/// <summary>Stuck learners and acceptances, under <c>/api/v1/regrades/stuck</c>.</summary>
internal static class StuckApi
{
    public static void Map(IEndpointRouteBuilder regrades)
    {
        regrades.MapGet(StuckPages.Route, ListAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Group the learners who have not finished an assigned lab by task and by what was observed");
        regrades.MapGet(StuckPages.Route + "/preview", PreviewAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Preview whose points would change if an observation were accepted");
        regrades.MapPost(StuckPages.Route, AcceptAsync).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Accept an observation as a solution of its task, and regrade the class");
    }

    /// <summary>The stuck learners of an assignment.</summary>
    /// <param name="Groups">In the order of the tasks, the largest first.</param>
    /// <param name="Truncated">Whether only the 500 most recently graded learners were read.</param>
    internal sealed record StuckListJson(IReadOnlyList<StuckGroupJson> Groups, bool Truncated);

    /// <summary>Learners who fail one task in the same way.</summary>
    /// <param name="Observation">The key with which to preview or accept it.</param>
    /// <param name="Task">The task's id.</param>
    /// <param name="Findings">The requirements that fail.</param>
    /// <param name="Learners">By name.</param>
    /// <param name="Untouched">Whether the same was observed before any work on the task.</param>
    /// <param name="CanBeAccepted">False in programming labs and incidents.</param>
    /// <param name="Range">A range of amounts that can be accepted instead of this result alone; null if none is offered.</param>
    internal sealed record StuckGroupJson(
        string Observation,
        string Task,
        IReadOnlyList<StuckFindingJson> Findings,
        IReadOnlyList<StuckLearner> Learners,
        bool Untouched,
        bool CanBeAccepted,
        StuckRangeJson? Range);

    /// <summary>The amounts between a result, the required one and those that are accepted.</summary>
    /// <param name="Observation">The key with which to preview or accept all of them.</param>
    /// <param name="Min">The least.</param>
    /// <param name="Max">The greatest.</param>
    internal sealed record StuckRangeJson(string Observation, decimal Min, decimal Max);

    /// <summary>A requirement that fails.</summary>
    /// <param name="Expected">What the check requires.</param>
    /// <param name="Observed">What the grader saw.</param>
    internal sealed record StuckFindingJson(string Expected, string Observed);

    /// <summary>What accepting an observation would change.</summary>
    /// <param name="Changes">One entry for each learner.</param>
    internal sealed record AcceptancePreviewJson(IReadOnlyList<AcceptanceChangeJson> Changes);

    /// <summary>A learner's best evaluation among those that change.</summary>
    /// <param name="Learner">Their name.</param>
    /// <param name="Was">Its points now.</param>
    /// <param name="Is">Its points afterwards.</param>
    /// <param name="Max">The lab's points.</param>
    internal sealed record AcceptanceChangeJson(string Learner, decimal Was, decimal Is, decimal Max);

    private static async Task<Results<Ok<StuckListJson>, NotFound>> ListAsync(
        HttpContext http, Guid id, Guid assignment, ListStuckLearners stuck, CancellationToken cancellationToken)
    {
        var list = await stuck.HandleAsync(http.User, id, assignment, ClassAct.Oversee, cancellationToken);
        if (list is null) return TypedResults.NotFound();

        http.Shows(id, subject: list.Assignment.Scope);
        var groups = list.Groups.Select(group => new StuckGroupJson(
            group.Observation.Key,
            group.Observation.Task,
            [.. group.Observation.Findings.Select(finding => new StuckFindingJson(finding.Expected.Shown(), finding.Observed.Shown()))],
            group.Learners,
            group.IsUntouched,
            group.CanBeAccepted,
            group.Wider is { Range: var (min, max) } wider ? new StuckRangeJson(wider.Key, min, max) : null));
        return TypedResults.Ok(new StuckListJson([.. groups], list.IsTruncated));
    }

    private static async Task<Results<Ok<AcceptancePreviewJson>, NotFound, ValidationProblem>> PreviewAsync(
        HttpContext http, Guid id, Guid assignment, string? observation, PreviewAcceptance preview, CancellationToken cancellationToken)
    {
        var answer = await preview.HandleAsync(http.User, id, assignment, observation, cancellationToken);
        if (answer is AcceptancePreview shown) http.Shows(id, subject: shown.List.Assignment.Scope);
        return answer.ToApi(found => new AcceptancePreviewJson(
            [.. found.Changes.Select(change => new AcceptanceChangeJson(change.Name, change.Was, change.Is, change.Max))]));
    }

    private static async Task<Results<Ok<RegradeApi.RegradeJson>, NotFound, ValidationProblem>> AcceptAsync(
        HttpContext http, Guid id, Guid assignment, AcceptanceForm body, AcceptObservation accept, ReadRegrades regrades,
        CancellationToken cancellationToken)
    {
        var answer = await accept.HandleAsync(http.User, id, assignment, SentId.ForNew(http), body, cancellationToken);
        return await RegradeApi.AnswerAsync(http.User, answer, regrades, cancellationToken);
    }
}
