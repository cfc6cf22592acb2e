using KafkaQuiz.Web.Features.Accounts.Profile;
using KafkaQuiz.Web.Platform.Api;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.ModelBinding;

namespace KafkaQuiz.Web.Features.Accounts.SignInMethods;

internal static class SignInMethodEndpoints
{
    /// <param name="Password">The current password. An account without one must have signed in within the last ten minutes.</param>
    internal sealed record RemoveSignInMethodJson(string? Password);

    public static void Map(IEndpointRouteBuilder site) =>
        site.MapPost("/account/sign-in-methods/{id}/remove", SubmitAsync).RequireAuthorization(AccountPolicies.Account);

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var own = api.MapGroup("/me/sign-in-methods").RequireAuthorization(AccountPolicies.Account).WithTags("account");
        own.MapGet("", ListAsync).WithSummary("List your password and your linked single sign-on and LMS logins");
        own.MapDelete("/{id}", DeleteAsync).WithMetadata(TokenScope.BrowserOnly)
            .WithSummary("Remove your password or a linked login; ends all other sessions");
    }

    private static async Task<Ok<List<SignInMethod>>> ListAsync(HttpContext http, ManageSignInMethods methods) =>
        TypedResults.Ok(await methods.ListAsync(http.User.UserId(), http.RequestAborted));

    private static async Task<IResult> SubmitAsync(
        HttpContext http, string id, ManageSignInMethods methods, AccountOverview overview, [FromForm] string? password)
    {
        // A form that is sent twice finds the method gone.
        if (await methods.RemoveAsync(http, id, password, http.RequestAborted) is not { } errors)
            return TypedResults.LocalRedirect("/account");
        if (errors.Count == 0) return TypedResults.LocalRedirect("/account?done=method-removed");
        return await AccountEndpoints.Page(http, overview, errors, null, http.RequestAborted);
    }

    private static async Task<Results<NoContent, NotFound, ValidationProblem>> DeleteAsync(
        HttpContext http,
        string id,
        [FromBody(EmptyBodyBehavior = EmptyBodyBehavior.Allow)] RemoveSignInMethodJson? body,
        ManageSignInMethods methods)
    {
        if (await methods.RemoveAsync(http, id, body?.Password, http.RequestAborted) is not { } errors) return TypedResults.NotFound();
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem($"{id}-");
    }
}
