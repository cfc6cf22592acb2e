using System.Globalization;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments.Counting;
using KafkaQuiz.Web.Features.Classes.Json;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Json;

/// <summary>Joining and leaving a class, and its members, under <c>/api/v1</c>.</summary>
internal static class EnrolmentApi
{
    public static void Map(IEndpointRouteBuilder api, IEndpointRouteBuilder classes)
    {
        var join = api.MapGroup("/join").RequireAuthorization(AccountPolicies.Account).WithTags("classes");
        join.MapGet("{code}", FindAsync).WithSummary("Look up a class by its class code");
        join.MapPost("{code}", JoinAsync).Queued().WithSummary("Join a class as a learner; joining again has no effect");

        classes.MapGet("{id:guid}/members", MembersAsync).WithSummary("List members, including removed ones (class staff only)");
        classes.MapPut("{id:guid}/members/{member:guid}", ChangeMemberAsync).ReportLosses()
            .WithSummary("Update a member; omitted fields are unchanged");
        classes.MapDelete("{id:guid}/members/{member:guid}", RemoveAsync).WithSummary("Remove a member; their work and grades are kept");
        classes.MapPost("{id:guid}/members/{member:guid}/restore", RestoreAsync).WithSummary("Restore a removed member");
        classes.MapPost("{id:guid}/leave", LeaveAsync)
            .WithSummary("Leave a class as a learner; your results are kept without your name. "
                + "If the class retains records, this sends a request to an instructor instead");
    }

    /// <param name="StudentNumber">Optional student number (학번) for the instructor's roster.</param>
    /// <param name="Consent">Optional. Version of the privacy notice (<c>GET /api/v1/privacy</c>) that the user accepted.</param>
    internal sealed record JoinJson(string? StudentNumber, int? Consent);

    private static async Task<Results<Ok<InvitationJson>, NotFound>> FindAsync(HttpContext http, string code, JoinClass join, CancellationToken cancellationToken) =>
        await join.FindAsync(http.User, code, cancellationToken) is { } found
            ? TypedResults.Ok(new InvitationJson(found.Class.Id, found.Class.Name, found.Class.Term, found.Teachers, found.IsMember)
            {
                RecordYears = RecordRetention.StatedYears(found.Class),
            })
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> JoinAsync(
        HttpContext http, string code, JoinJson? body, JoinClass join, CancellationToken cancellationToken) =>
        (await join.HandleAsync(http.User, code, body?.StudentNumber, new(body?.Consent?.ToString(CultureInfo.InvariantCulture), IsAsked: false), cancellationToken)).ToApi();

    private static async Task<Results<Ok<IReadOnlyList<MemberJson>>, NotFound>> MembersAsync(
        HttpContext http, Guid id, ClassMembers members, CancellationToken cancellationToken) =>
        await members.HandleAsync(http.User, id, cancellationToken) is { } list
            ? TypedResults.Ok<IReadOnlyList<MemberJson>>([.. list.Members.Select(MemberJson.Of)])
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> ChangeMemberAsync(
        HttpContext http, Guid id, Guid member, MemberForm body, ChangeMember change, CancellationToken cancellationToken) =>
        (await change.HandleAsync(http.User, id, member, body, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> RemoveAsync(
        HttpContext http, Guid id, Guid member, ChangeMember change, CancellationToken cancellationToken) =>
        (await change.RemoveAsync(http.User, id, member, removed: true, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> RestoreAsync(
        HttpContext http, Guid id, Guid member, ChangeMember change, CancellationToken cancellationToken) =>
        (await change.RemoveAsync(http.User, id, member, removed: false, cancellationToken)).ToApi();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> LeaveAsync(HttpContext http, Guid id, LeaveClass leave, CancellationToken cancellationToken) =>
        (await leave.HandleAsync(http.User, id, cancellationToken)).ToApi();
}
