using System.Text.Json;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.Options;
using JsonOptions = Microsoft.AspNetCore.Http.Json.JsonOptions;

namespace KafkaQuiz.Web.Features.Accounts.Profile;

internal static class AccountEndpoints
{
    public static void Map(IEndpointRouteBuilder site)
    {
        var account = site.MapGroup("/account").RequireAuthorization(AccountPolicies.Account);
        account.MapGet("", async (HttpContext http, AccountOverview overview, string? done, CancellationToken cancellationToken) =>
            await Page(http, overview, [], done, cancellationToken));
        account.MapPost("/name", async (
            HttpContext http, ChangeName change, AccountOverview overview, [FromForm] string? name, CancellationToken cancellationToken) =>
            await After(http, overview, await change.HandleAsync(http.User.UserId(), name, cancellationToken), "name", cancellationToken));
        account.MapPost("/password", async (
            HttpContext http, ChangePassword change, AccountOverview overview, [FromForm] string? current, [FromForm(Name = "new")] string? newPassword,
            CancellationToken cancellationToken) =>
            await After(http, overview, await change.HandleAsync(http, current, newPassword, cancellationToken), "password", cancellationToken));
        account.MapPost("/sessions/{id:guid}/end", async (
            HttpContext http, Guid id, UserSessions sessions, CancellationToken cancellationToken) =>
            await sessions.EndAsync(http.User.UserId(), id, cancellationToken) ? LocalUrl.Redirect("/account") : Results.NotFound());
        account.MapPost("/sessions/end-others", async (HttpContext http, UserSessions sessions, CancellationToken cancellationToken) =>
        {
            await sessions.EndAllAsync(http.User.UserId(), http.User.FindSessionId(), cancellationToken);
            return TypedResults.LocalRedirect("/account?done=sessions");
        });
        account.MapGet("/export", async (
            HttpContext http, ExportAccount export, IOptions<JsonOptions> json, CancellationToken cancellationToken) =>
        {
            http.Response.Headers.ContentDisposition = "attachment; filename=\"kafkaquiz.json\"";
            var readable = new JsonSerializerOptions(json.Value.SerializerOptions) { WriteIndented = true };
            return TypedResults.Json(await export.HandleAsync(http.User.UserId(), cancellationToken), readable);
        }).RequireRateLimiting(RateLimits.Costly);
        account.MapPost("/delete", Delete);
    }

    public static async Task<RazorComponentResult> Page(
        HttpContext http, AccountOverview overview, FormErrors errors, string? done, CancellationToken cancellationToken) =>
        AccountPage.Render(new(await overview.ReadPageAsync(http, cancellationToken), errors, done))
            .WithStatus(errors);

    private static async Task<Results<RedirectHttpResult, RazorComponentResult>> After(
        HttpContext http, AccountOverview overview, FormErrors errors, string done, CancellationToken cancellationToken) =>
        errors.Count == 0
            ? TypedResults.LocalRedirect("/account?done=" + done)
            : await Page(http, overview, errors, null, cancellationToken);

    private static async Task<Results<RedirectHttpResult, RazorComponentResult>> Delete(
        HttpContext http, DeleteAccount delete, AccountOverview overview, [FromForm] string? password, [FromForm] string? email,
        CancellationToken cancellationToken)
    {
        var errors = await delete.HandleAsync(http, password, email, cancellationToken);
        return errors.Count == 0
            ? TypedResults.LocalRedirect("/sign-in?deleted=true")
            : await Page(http, overview, errors, null, cancellationToken);
    }
}
