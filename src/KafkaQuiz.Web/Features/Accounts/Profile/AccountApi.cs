using System.ComponentModel.DataAnnotations;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Platform.Api;

namespace KafkaQuiz.Web.Features.Accounts.Profile;

internal static class AccountApi
{
    /// <param name="Id">Id of the user.</param>
    /// <param name="Email">Null for a guest.</param>
    /// <param name="Role">The user's highest role.</param>
    internal sealed record Me(
        Guid Id, string Name, string? Email, bool IsGuest, [Values(typeof(Roles), From = nameof(Roles.All))] string Role)
    {
        /// <summary>
        /// Whether the address is confirmed. A class sends e-mail only to confirmed addresses and addresses on its roster.
        /// </summary>
        public bool EmailConfirmed { get; init; }

        /// <summary>Whether class announcements and reminders are also sent by e-mail.</summary>
        public bool ClassMail { get; init; }
    }

    internal sealed record NewName([property: Required] string? Name);

    /// <param name="Current">True for the session that made this request.</param>
    internal sealed record Session(Guid Id, string Browser, DateTimeOffset CreatedAt, DateTimeOffset LastSeenAt, bool Current);

    /// <param name="Email">The account's e-mail address, as confirmation.</param>
    /// <param name="Password">The current password.</param>
    internal sealed record DeleteJson(string? Email, string? Password);

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var me = api.MapGroup("/me").WithTags("account");
        me.MapGet("", ShowMe).WithSummary("Get the current user or guest");
        me.MapGet("/export", async (HttpContext http, ExportAccount export, CancellationToken cancellationToken) =>
            TypedResults.Ok(await export.HandleAsync(http.User.UserId(), cancellationToken)))
            .RequireRateLimiting(RateLimits.Costly).WithSummary("Export all data stored about you");

        var account = me.MapGroup("").RequireAuthorization(AccountPolicies.Account);
        account.MapPut("/name", PutName).WithSummary("Update your display name");
        account.MapGet("/sessions", Sessions).WithSummary("List your browser sessions, most recent first");
        var browser = account.MapGroup("").WithMetadata(TokenScope.BrowserOnly);
        browser.MapDelete("/sessions/{id:guid}", EndSession).WithSummary("End a browser session");
        browser.MapPost("/sessions/end-others", EndOtherSessions).WithSummary("End all other browser sessions");
        browser.MapPost("/delete", Delete).WithSummary("Permanently delete your account and all its data");
    }

    private static async Task<Ok<Me>> ShowMe(HttpContext http, AccountOverview overview, CancellationToken cancellationToken)
    {
        var user = (await overview.HandleAsync(http, cancellationToken)).User;
        var role = Roles.All.LastOrDefault(http.User.IsInRole) ?? Roles.Learner;
        return TypedResults.Ok(new Me(user.Id, user.DisplayName, user.Email, user.IsGuest, role) { EmailConfirmed = user.EmailConfirmed, ClassMail = !user.NoClassMail });
    }

    private static async Task<Results<NoContent, ValidationProblem>> PutName(
        HttpContext http, NewName body, ChangeName change, CancellationToken cancellationToken)
    {
        var errors = await change.HandleAsync(http.User.UserId(), body.Name, cancellationToken);
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem();
    }

    private static async Task<Ok<List<Session>>> Sessions(HttpContext http, UserSessions sessions, CancellationToken cancellationToken) =>
        TypedResults.Ok((await sessions.ListAsync(http.User.UserId(), cancellationToken)).ConvertAll(session => new Session(
            session.Id, session.Browser, session.CreatedAt, session.LastSeenAt, session.Id == http.User.FindSessionId())));

    private static async Task<Results<NoContent, NotFound>> EndSession(
        HttpContext http, Guid id, UserSessions sessions, CancellationToken cancellationToken) =>
        await sessions.EndAsync(http.User.UserId(), id, cancellationToken) ? TypedResults.NoContent() : TypedResults.NotFound();

    private static async Task<NoContent> EndOtherSessions(HttpContext http, UserSessions sessions, CancellationToken cancellationToken)
    {
        await sessions.EndAllAsync(http.User.UserId(), http.User.FindSessionId(), cancellationToken);
        return TypedResults.NoContent();
    }

    private static async Task<Results<NoContent, ValidationProblem>> Delete(
        HttpContext http, DeleteJson body, DeleteAccount delete, CancellationToken cancellationToken)
    {
        var errors = await delete.HandleAsync(http, body.Password, body.Email, cancellationToken);
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem("delete-");
    }
}
