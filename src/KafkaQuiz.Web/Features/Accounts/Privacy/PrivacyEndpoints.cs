using System.ComponentModel.DataAnnotations;
using System.Globalization;
using KafkaQuiz.Web.Features.Accounts.Consent;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Accounts.Privacy;

/// <summary>The notice on personal data, and the consent of those who had an account before it.</summary>
internal static class PrivacyEndpoints
{
    /// <param name="Version">Send this as <c>consent</c> when a user who has seen this notice signs up or joins a class.</param>
    /// <param name="Contact">The contact responsible for personal data; may be empty.</param>
    /// <param name="Data">All data that is stored.</param>
    internal sealed record NoticeJson(int Version, string Contact, IReadOnlyList<NoticeLine> Data);

    /// <param name="Version">Version of the notice that the user read.</param>
    internal sealed record ConsentJson([property: Required] int? Version);

    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet("/privacy", (bool? agreed) => Page([], agreed ?? false));
        site.MapPost("/privacy/consent", AgreeAsync).RequireAuthorization(AccountPolicies.Account);
    }

    public static void MapApi(IEndpointRouteBuilder api)
    {
        api.MapGet("/privacy", (PrivacyNotice notice) => TypedResults.Ok(new NoticeJson(PrivacyNotice.Version, notice.Contact, [.. notice.All]))).AllowAnonymous()
            .WithTags("account").WithSummary("Get the privacy notice: what personal data is stored, why and for how long");
        api.MapPut("/me/consent", PutAsync).RequireAuthorization(AccountPolicies.Account).WithTags("account")
            .WithSummary("Consent to the privacy notice");
    }

    private static async Task<Results<RedirectHttpResult, RazorComponentResult>> AgreeAsync(
        HttpContext http, GiveConsent give, [FromForm(Name = Agreement.Field)] string? consent, CancellationToken cancellationToken)
    {
        var errors = await give.HandleAsync(http.User.UserId(), consent, cancellationToken);
        return errors.Count == 0 ? TypedResults.LocalRedirect("/privacy?agreed=true") : Page(errors, agreed: false);
    }

    private static async Task<Results<NoContent, ValidationProblem>> PutAsync(HttpContext http, ConsentJson body, GiveConsent give, CancellationToken cancellationToken)
    {
        var errors = await give.HandleAsync(http.User.UserId(), body.Version?.ToString(CultureInfo.InvariantCulture), cancellationToken);
        return errors.Count == 0 ? TypedResults.NoContent() : errors.ToProblem();
    }

    private static RazorComponentResult Page(FormErrors errors, bool agreed) =>
        PrivacyPage.Render(new() { Errors = errors, Agreed = agreed }).WithStatus(errors);
}
