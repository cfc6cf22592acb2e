using System.Globalization;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment.Invitations;
using KafkaQuiz.Web.Features.Classes.Json;
using KafkaQuiz.Web.Platform.Host.Repeats;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Json;

/// <summary>Invitations by mail and by personal code under <c>/api/v1</c>: the same use cases as the pages.</summary>
internal static class InvitationApi
{
    public static void Map(IEndpointRouteBuilder api, IEndpointRouteBuilder classes)
    {
        classes.MapPost("{id:guid}/invitations", InviteAsync).TakeOnce().RequireRateLimiting(RateLimits.Costly)
            .WithSummary("E-mail invitation links to people on the roster who have not joined; at most one per address per day");
        classes.MapPost("{id:guid}/personal-codes", IssueCodesAsync).TakeOnce().RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Create personal codes for people on the roster who have not joined; each replaces their earlier invitation");
        var invitations = api.MapGroup("/invitations").RequireAuthorization(AccountPolicies.Account).WithTags("classes");
        invitations.MapGet("{code}", FindAsync).WithSummary("Look up a class by an invitation link or a personal code");
        invitations.MapPost("{code}", AcceptAsync).WithSummary("Accept an invitation and join the class under the name on the roster");
    }

    /// <param name="Members">Member ids; defaults to all members who have not joined.</param>
    internal sealed record InviteJson(IReadOnlyList<Guid>? Members);

    /// <param name="Class">The class.</param>
    /// <param name="Name">The invited person's name on the roster.</param>
    internal sealed record KeptPlaceJson(InvitationJson Class, string Name);

    /// <param name="Consent">Optional. Version of the privacy notice (<c>GET /api/v1/privacy</c>) that the user accepted.</param>
    internal sealed record AcceptJson(int? Consent);

    private static async Task<Results<Ok<InvitedMembers>, NotFound, ValidationProblem>> InviteAsync(
        HttpContext http, Guid id, InviteJson? body, InviteMembers invite, CancellationToken cancellationToken) =>
        (await invite.HandleAsync(http, id, body?.Members, cancellationToken)).ToApi(invited => invited);

    private static async Task<Results<Ok<IssuedCodes>, NotFound, ValidationProblem>> IssueCodesAsync(
        HttpContext http, Guid id, InviteJson? body, PersonalCodes codes, CancellationToken cancellationToken) =>
        (await codes.IssueAsync(http.User, id, body?.Members, cancellationToken)).ToApi(issued => issued);

    private static async Task<Results<Ok<KeptPlaceJson>, NotFound>> FindAsync(HttpContext http, string code, AcceptInvitation accept, CancellationToken cancellationToken) =>
        await accept.FindAsync(http.User, code, cancellationToken) is ({ Class: var classroom } found, var member)
            ? TypedResults.Ok(new KeptPlaceJson(
                new(classroom.Id, classroom.Name, classroom.Term, found.Teachers, found.IsMember) { RecordYears = RecordRetention.StatedYears(classroom) },
                member.Name))
            : TypedResults.NotFound();

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> AcceptAsync(
        HttpContext http, string code, AcceptJson? body, AcceptInvitation accept, CancellationToken cancellationToken) =>
        (await accept.HandleAsync(http.User, code, new(body?.Consent?.ToString(CultureInfo.InvariantCulture), IsAsked: false), cancellationToken)).ToApi();
}
