using KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Json;

/// <summary>Who is who in a class, under <c>/api/v1/classes/{id}</c>: the same use cases as the pages.</summary>
internal static class RosterReviewApi
{
    public static void Map(IEndpointRouteBuilder classes)
    {
        classes.MapGet("{id:guid}/members/review", ReadAsync)
            .WithSummary("List claims, duplicates and requests awaiting instructor review, and recent merges, swaps and splits");
        classes.MapPost("{id:guid}/members/approve", ApproveAsync)
            .WithSummary("Link accounts to their roster entries: those with proof, and those that you have identified");
        classes.MapPost("{id:guid}/members/{member:guid}/merge/{other:guid}", MergeAsync).TakeOnce()
            .WithSummary("Merge two entries for the same person; keep=member or keep=other selects whose grade to keep when both have one");
        classes.MapPost("{id:guid}/members/{member:guid}/swap/{other:guid}", SwapAsync).TakeOnce()
            .WithSummary("Swap the roster entries of two members; each account keeps its own work");
        classes.MapPost("{id:guid}/members/{member:guid}/split", SplitAsync).TakeOnce()
            .WithSummary("Unlink an account from its roster entry; the account keeps its own work and awaits approval");
        classes.MapPost("{id:guid}/roster-changes/{change:guid}/undo", UndoAsync).WithSummary("Undo a merge, swap or split");
        classes.MapDelete("{id:guid}/leave", WithdrawAsync).WithSummary("Withdraw your request to leave a class");
    }

    /// <param name="Claims">Accounts that joined with the class code and are not approved yet.</param>
    /// <param name="Duplicates">Ids of verified members who share a student number.</param>
    /// <param name="LeaveRequests">Ids of members who asked to leave or deleted their account. Remove them, or decline.</param>
    /// <param name="NameRequests">Ids of members who requested a different name on their certificate.</param>
    /// <param name="Changes">The latest 200, newest first.</param>
    internal sealed record RosterReviewJson(
        IReadOnlyList<RosterClaimJson> Claims,
        IReadOnlyList<IReadOnlyList<Guid>> Duplicates,
        IReadOnlyList<Guid> LeaveRequests,
        IReadOnlyList<Guid> NameRequests,
        IReadOnlyList<RosterChangeJson> Changes);

    /// <param name="Member">Id of the member who joined.</param>
    /// <param name="Entry">Id of the member with the same student number, e-mail address or name; null if there is none.</param>
    /// <param name="Matches">Whether the account has proved the entry by a confirmed address or single sign-on.</param>
    internal sealed record RosterClaimJson(Guid Member, Guid? Entry, bool Matches);

    /// <param name="Id">Id of the change, used to undo it.</param>
    /// <param name="Kind">What was done.</param>
    /// <param name="Member">The first member; after a merge, the one that was kept.</param>
    /// <param name="Other">The second member; after a split, the new entry.</param>
    /// <param name="At">UTC.</param>
    /// <param name="UndoneAt">UTC; null unless the change was undone.</param>
    internal sealed record RosterChangeJson(
        Guid Id, [Values(typeof(RosterChangeKind))] string Kind, Guid Member, Guid Other, DateTimeOffset At, DateTimeOffset? UndoneAt)
    {
        public static RosterChangeJson From(RosterChange change) =>
            new(change.Id, change.Kind.ToString().ToLowerInvariant(), change.MemberId, change.OtherId, change.At, change.UndoneAt);
    }

    /// <param name="Members">Ids of members whose claims match; defaults to all of them, unless <c>identified</c> is given.</param>
    /// <param name="Identified">Claims without proof whose people you have checked yourself.</param>
    internal sealed record ApproveClaimsJson(IReadOnlyList<Guid>? Members, IReadOnlyList<IdentifiedClaim>? Identified);

    private static async Task<Results<Ok<RosterReviewJson>, NotFound>> ReadAsync(
        HttpContext http, Guid id, ReviewRoster roster, CancellationToken cancellationToken)
    {
        if (await roster.ReadAsync(http.User, id, cancellationToken) is not { Review: var review } view) return TypedResults.NotFound();
        return TypedResults.Ok(new RosterReviewJson(
            [.. review.Claims.Select(claim => new RosterClaimJson(claim.Account.Member.Id, claim.Entry?.Member.Id, claim.IsMatch))],
            [.. review.Duplicates.Select(Ids)],
            Ids(review.LeaveRequests),
            Ids(review.NameRequests),
            [.. view.Changes.Select(entry => RosterChangeJson.From(entry.Change))]));

        static IReadOnlyList<Guid> Ids(IReadOnlyList<MemberEntry> entries) => [.. entries.Select(entry => entry.Member.Id)];
    }

    private static async Task<Results<Ok<ApprovedClaims>, NotFound, ValidationProblem>> ApproveAsync(
        HttpContext http, Guid id, ApproveClaimsJson? body, ReviewRoster roster, CancellationToken cancellationToken)
    {
        var chosen = body?.Members ?? (body?.Identified is null ? null : []);
        return (await roster.ApproveAsync(http.User, id, chosen, body?.Identified ?? [], cancellationToken)).ToApi(approved => approved);
    }

    private static async Task<Results<Ok<RosterChangeJson>, NotFound, ValidationProblem>> MergeAsync(
        HttpContext http,
        Guid id,
        Guid member,
        Guid other,
        [Values("member", "other")] string? keep,
        ReviewRoster roster,
        CancellationToken cancellationToken) =>
        (await roster.MergeAsync(http.User, id, member, other, keep, cancellationToken)).ToApi(RosterChangeJson.From);

    private static async Task<Results<Ok<RosterChangeJson>, NotFound, ValidationProblem>> SwapAsync(
        HttpContext http, Guid id, Guid member, Guid other, ReviewRoster roster, CancellationToken cancellationToken) =>
        (await roster.SwapAsync(http.User, id, member, other, cancellationToken)).ToApi(RosterChangeJson.From);

    private static async Task<Results<Ok<RosterChangeJson>, NotFound, ValidationProblem>> SplitAsync(
        HttpContext http, Guid id, Guid member, ReviewRoster roster, CancellationToken cancellationToken) =>
        (await roster.SplitAsync(http.User, id, member, cancellationToken)).ToApi(RosterChangeJson.From);

    private static async Task<Results<Ok<RosterChangeJson>, NotFound, ValidationProblem>> UndoAsync(
        HttpContext http, Guid id, Guid change, ReviewRoster roster, CancellationToken cancellationToken) =>
        (await roster.UndoAsync(http.User, id, change, cancellationToken)).ToApi(RosterChangeJson.From);

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> WithdrawAsync(
        HttpContext http, Guid id, LeaveClass leave, CancellationToken cancellationToken) =>
        (await leave.WithdrawAsync(http.User, id, cancellationToken)).ToApi();
}
