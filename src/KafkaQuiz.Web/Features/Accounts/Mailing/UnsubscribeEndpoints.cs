namespace KafkaQuiz.Web.Features.Accounts.Mailing;

/// <summary>One-click unsubscribe from class mail (RFC 8058).</summary>
internal static class UnsubscribeEndpoints
{
    public static void Map(IEndpointRouteBuilder site)
    {
        // Opening the link changes nothing: programs that scan mails open links too.
        site.MapGet(UnsubscribeLinks.Path, Show);
        // The mailbox provider posts from its own servers, without a cookie. The code in the address is the authorisation.
        site.MapPost(UnsubscribeLinks.Path, UnsubscribeAsync).DisableAntiforgery();
    }

    public static RazorComponentResult Show(string? code, UnsubscribeLinks links) => Page(code, links.FindUser(code) is not null, isDone: false);

    // The RFC forbids a redirect here.
    private static async Task<RazorComponentResult> UnsubscribeAsync(
        string? code, UnsubscribeLinks links, ChooseClassMail choose, CancellationToken cancellationToken)
    {
        if (links.FindUser(code) is not { } user)
            return Page(code, isValid: false, isDone: false);
        await choose.UnsubscribeAsync(user, cancellationToken);
        return Page(code, isValid: true, isDone: true);
    }

    private static RazorComponentResult<UnsubscribePage> Page(string? code, bool isValid, bool isDone) =>
        UnsubscribePage.Render(new()
        {
            Code = code ?? "",
            IsValid = isValid,
            IsDone = isDone,
        }, isValid ? StatusCodes.Status200OK : StatusCodes.Status404NotFound);
}
