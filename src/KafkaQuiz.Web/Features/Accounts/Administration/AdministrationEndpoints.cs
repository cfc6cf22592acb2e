using System.ComponentModel.DataAnnotations;
using System.Globalization;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.Host.Repeats;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Accounts.Administration;

internal static class AdministrationEndpoints
{
    /// <param name="Role">The new role.</param>
    internal sealed record RoleChange([Values(typeof(Roles), From = nameof(Roles.All))] string Role);

    internal sealed record NewAccountJson([property: Required] string? Email, string? Name);

    /// <param name="PasswordLink">
    /// Single-use link for setting a password. It is valid for a week for the first password, and for an hour for a reset.
    /// </param>
    /// <param name="Mailed">False if the server does not send e-mail; in that case, pass the link on yourself.</param>
    internal sealed record CreatedAccountJson(string PasswordLink, bool Mailed)
    {
        /// <summary>If the link was not mailed: a single-use code that works with the account's address for 15 minutes.</summary>
        public string? ResetCode { get; init; }
    }

    /// <param name="Ended">Number of browsers that were signed out.</param>
    internal sealed record EndedJson(int Ended);

    public static void Map(IEndpointRouteBuilder site)
    {
        var admin = site.MapGroup("/admin/users").RequireAuthorization(AccountPolicies.Administrator);
        admin.MapGet("", ShowAsync);
        admin.MapPost("", CreateAsync).TakeOnce();
        admin.MapPost("/{id:guid}/role", SubmitRole);
        admin.MapPost("/{id:guid}/password-link", SubmitLink).TakeOnce();
        admin.MapPost("/{id:guid}/sessions/end", SubmitEnd);
        admin.MapPost("/{id:guid}/factors/reset", SubmitFactorsAsync).TakeOnce();
    }

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var admin = api.MapGroup("/admin/users").RequireAuthorization(AccountPolicies.Administrator)
            .WithMetadata(new TokenScope(TokenScope.Admin)).WithTags("administration");
        admin.MapGet("", async (UserList list, string? search, int? page, CancellationToken cancellationToken) =>
            TypedResults.Ok(await list.HandleAsync(search, page ?? 1, cancellationToken)))
                .WithSummary("List accounts by e-mail address, 50 per page");
        admin.MapPost("", PostAsync).TakeOnce().WithSummary("Create an account for another user");
        admin.MapPut("/{id:guid}/role", PutRole).WithSummary("Set a user's role: learner, education manager, instructor or administrator")
            .ProducesProblem(StatusCodes.Status422UnprocessableEntity);
        admin.MapPost("/{id:guid}/password-link", PostLink).TakeOnce()
            .WithSummary("Create a link that lets the account's owner set a password");
        admin.MapPost("/{id:guid}/sessions/end", PostEnd).WithSummary("Sign a user out of all browsers");
        admin.MapPost("/{id:guid}/factors/reset", PostFactorsAsync).TakeOnce()
            .WithSummary("Remove another user's two-factor authentication and passkeys, and end their sessions");
    }

    private static async Task<RazorComponentResult> ShowAsync(
        UserList list, string? search, int? page, string? problem, int? ended, Guid? changed, CancellationToken cancellationToken) =>
        await Page(list, search, page ?? 1, Problem(problem), null, cancellationToken, ended, changed: changed);

    private static async Task<RazorComponentResult> CreateAsync(
        HttpContext http, UserList list, CreateAccount create, [FromForm] string? email, [FromForm] string? name,
        CancellationToken cancellationToken)
    {
        var (link, errors) = await create.HandleAsync(http, email, name);
        return await Page(list, null, 1, errors, link, cancellationToken, typed: link is null ? (email, name) : default);
    }

    private static async Task<Results<Created<CreatedAccountJson>, ValidationProblem>> PostAsync(HttpContext http, NewAccountJson body, CreateAccount create)
    {
        var (link, errors) = await create.HandleAsync(http, body.Email, body.Name);
        if (link is null) return errors.ToProblem();
        return TypedResults.Created("/api/v1/admin/users", new CreatedAccountJson(link.Address, link.IsMailed) { ResetCode = link.Code });
    }

    private static async Task<RazorComponentResult> SubmitLink(
        HttpContext http, Guid id, UserList list, OwnersLink links, CancellationToken cancellationToken)
    {
        var link = await links.HandleAsync(http, id);
        return await Page(list, null, 1, link is null ? Problem(nameof(ChangeRole.Outcome.NoSuchUser)) : [], link, cancellationToken);
    }

    private static async Task<Results<Ok<CreatedAccountJson>, NotFound>> PostLink(HttpContext http, Guid id, OwnersLink links) =>
        await links.HandleAsync(http, id) is { } link
            ? TypedResults.Ok(new CreatedAccountJson(link.Address, link.IsMailed) { ResetCode = link.Code })
            : TypedResults.NotFound();

    private static async Task<RedirectHttpResult> SubmitEnd(HttpContext http, Guid id, EndSessions end, CancellationToken cancellationToken)
    {
        var ended = await end.HandleAsync(http, id, cancellationToken);
        return TypedResults.LocalRedirect(string.Create(CultureInfo.InvariantCulture, $"/admin/users?ended={ended}"));
    }

    private static async Task<Ok<EndedJson>> PostEnd(HttpContext http, Guid id, EndSessions end, CancellationToken cancellationToken) =>
        TypedResults.Ok(new EndedJson(await end.HandleAsync(http, id, cancellationToken)));

    private static async Task<RedirectHttpResult> SubmitFactorsAsync(HttpContext http, Guid id, AccountRecovery recovery)
    {
        bool isReset = await recovery.ResetFactorsAsync(http.User.UserId(), id, http.RequestAborted);
        return TypedResults.LocalRedirect(isReset ? "/admin/users?done=factors" : $"/admin/users?problem={ChangeRole.Outcome.NoSuchUser}");
    }

    private static async Task<Results<NoContent, NotFound>> PostFactorsAsync(HttpContext http, Guid id, AccountRecovery recovery) =>
        await recovery.ResetFactorsAsync(http.User.UserId(), id, http.RequestAborted) ? TypedResults.NoContent() : TypedResults.NotFound();

    private static async Task<RedirectHttpResult> SubmitRole(
        HttpContext http, Guid id, ChangeRole change, [FromForm] string? role, [FromForm] string? returnUrl,
        CancellationToken cancellationToken)
    {
        var outcome = await change.HandleAsync(http.User.UserId(), id, role, cancellationToken);
        return outcome == ChangeRole.Outcome.Done
            ? LocalUrl.Redirect(returnUrl, "/admin/users")
            : TypedResults.LocalRedirect("/admin/users?problem=" + outcome);
    }

    private static async Task<Results<NoContent, NotFound, ProblemHttpResult>> PutRole(
        HttpContext http, Guid id, RoleChange body, ChangeRole change, CancellationToken cancellationToken) =>
        await change.HandleAsync(http.User.UserId(), id, body.Role, cancellationToken) switch
        {
            ChangeRole.Outcome.Done => TypedResults.NoContent(),
            ChangeRole.Outcome.NoSuchUser => TypedResults.NotFound(),
            var refused => TypedResults.Problem(Text(refused), statusCode: StatusCodes.Status422UnprocessableEntity),
        };

    private static FormErrors Problem(string? outcome) =>
        Enum.TryParse<ChangeRole.Outcome>(outcome, out var parsed) && parsed != ChangeRole.Outcome.Done ? new("", Text(parsed)) : [];

    private static string Text(ChangeRole.Outcome outcome) => outcome switch
    {
        ChangeRole.Outcome.NoSuchRole => T("역할은 learner, education-manager, instructor, administrator 중 하나입니다.", "The role must be learner, education-manager, instructor or administrator."),
        ChangeRole.Outcome.LastAdministrator => T(
            "마지막 관리자입니다. 먼저 다른 관리자를 지정하세요.", "This is the last administrator. Appoint another one first."),
        _ => T("사용자를 찾을 수 없습니다.", "There is no such user."),
    };

    private static async Task<RazorComponentResult> Page(
        UserList list, string? search, int page, FormErrors errors, HandedLink? link, CancellationToken cancellationToken, int? ended = null,
        (string? Email, string? Name) typed = default, Guid? changed = null) =>
        UsersPage.Render(new()
        {
            List = await list.HandleAsync(search, page, cancellationToken),
            Search = search,
            Errors = errors,
            Link = link,
            Ended = ended,
            Changed = changed,
            Email = typed.Email,
            Name = typed.Name,
        }).WithStatus(errors);
}
