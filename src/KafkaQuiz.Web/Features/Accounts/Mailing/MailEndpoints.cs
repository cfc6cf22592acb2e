using KafkaQuiz.Web.Features.Accounts.Profile;
using KafkaQuiz.Web.Platform.Host.Repeats;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Accounts.Mailing;

/// <summary>What an account says about mail: the part of the account page, the link of a confirmation mail, and the same for the API.</summary>
internal static class MailEndpoints
{
    /// <param name="On">Whether class announcements and reminders are also sent by e-mail.</param>
    internal sealed record ClassMailJson(bool? On);

    public static void Map(IEndpointRouteBuilder site)
    {
        var account = site.MapGroup("/account").RequireAuthorization(AccountPolicies.Account);
        account.MapPost("/class-mail", ChooseAsync);
        account.MapPost("/email", AskAsync).TakeOnce().RequireRateLimiting(RateLimits.OwnMail);
        // Opening the link changes nothing yet: programs that look through mails open links too.
        site.MapGet(ConfirmAddress.Path, (string? user, string? code, bool? done) => Page(new(user, code), [], done ?? false));
        site.MapPost(ConfirmAddress.Path, ConfirmAsync).RequireRateLimiting(RateLimits.SignIn);
        UnsubscribeEndpoints.Map(site);
    }

    public static void MapApi(IEndpointRouteBuilder api)
    {
        var account = api.MapGroup("/me").RequireAuthorization(AccountPolicies.Account).WithTags("account");
        account.MapPut("/class-mail", PutAsync).WithSummary("Turn class e-mails (announcements and reminders) on or off");
        account.MapPost("/email", PostAsync).TakeOnce().RequireRateLimiting(RateLimits.OwnMail)
            .WithSummary("Send yourself an e-mail confirmation link, valid for a week");
        api.MapPost(ConfirmAddress.Path, PostConfirmAsync).AllowAnonymous().RequireRateLimiting(RateLimits.SignIn).WithTags("account")
            .WithSummary("Confirm an e-mail address with the user and code from the confirmation link");
    }

    private static async Task<IResult> ChooseAsync(HttpContext http, ChooseClassMail choose, [FromForm] string? on, CancellationToken cancellationToken)
    {
        await choose.HandleAsync(http.User.UserId(), on == "1", cancellationToken);
        return TypedResults.LocalRedirect("/account?done=class-mail");
    }

    private static async Task<IResult> AskAsync(HttpContext http, ConfirmAddress confirm, AccountOverview overview, CancellationToken cancellationToken)
    {
        var errors = await confirm.AskAsync(http, cancellationToken);
        return errors.Count == 0 ? TypedResults.LocalRedirect("/account?done=email") : await AccountEndpoints.Page(http, overview, errors, null, cancellationToken);
    }

    private static async Task<IResult> ConfirmAsync(
        HttpContext http, ConfirmAddress confirm, [FromForm] string? user, [FromForm] string? code, CancellationToken cancellationToken)
    {
        var form = new AddressForm(user, code);
        var errors = await confirm.HandleAsync(http, form, cancellationToken);
        return errors.Count == 0 ? TypedResults.LocalRedirect(ConfirmAddress.Path + "?done=true") : Page(form, errors, isDone: false);
    }

    private static async Task<Results<NoContent, ValidationProblem>> PutAsync(HttpContext http, ClassMailJson body, ChooseClassMail choose, CancellationToken cancellationToken) =>
        Answer(await choose.HandleAsync(http.User.UserId(), body.On, cancellationToken));

    private static async Task<Results<NoContent, ValidationProblem>> PostAsync(HttpContext http, ConfirmAddress confirm, CancellationToken cancellationToken) =>
        Answer(await confirm.AskAsync(http, cancellationToken));

    private static async Task<Results<NoContent, ValidationProblem>> PostConfirmAsync(
        HttpContext http, AddressForm body, ConfirmAddress confirm, CancellationToken cancellationToken) =>
        Answer(await confirm.HandleAsync(http, body, cancellationToken));

    private static Results<NoContent, ValidationProblem> Answer(FormErrors errors) => errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem();

    private static RazorComponentResult Page(AddressForm form, FormErrors errors, bool isDone) =>
        ConfirmAddressPage.Render(new(form, errors, isDone)).WithStatus(errors);
}
