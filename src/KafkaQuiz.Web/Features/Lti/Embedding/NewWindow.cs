using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Accounts.SigningIn;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Lti.Embedding;

/// <summary>Carries a sign-in from a frame into a window of its own, which does not see the frame's partitioned cookies.</summary>
internal sealed class NewWindow(
    KafkaQuizDbContext database, SignInManager<User> signIn, UserSessions sessions, WindowTickets tickets, Nonces nonces, Settings settings)
{
    public const string Path = "/lti/window";

    private static readonly object HiddenKey = new();

    // The anti-forgery cookie stays in the frame's partition. Sec-Fetch-Site takes its place.
    public static void Map(IEndpointRouteBuilder site) => site.MapPost(Path, OpenAsync).DisableAntiforgery();

    /// <summary>Leaves the button off a page that works only inside the LMS's frame.</summary>
    public static void HideButton(HttpContext http) => http.Items[HiddenKey] = true;

    public static bool IsOffered(HttpContext http) => http.IsEmbedded() && !http.Items.ContainsKey(HiddenKey);

    private static async Task<IResult> OpenAsync(HttpContext http, IFormCollection form, NewWindow window)
    {
        // Otherwise another site could post a ticket of its own and sign its visitor in to a foreign account.
        if (http.Request.Headers["Sec-Fetch-Site"] != "same-origin") return TypedResults.StatusCode(StatusCodes.Status403Forbidden);
        await window.RedeemAsync(http, form["ticket"]);
        // Also with a used ticket: its first use has signed this browser in.
        return LocalUrl.Redirect(form["returnUrl"]);
    }

    private async Task RedeemAsync(HttpContext http, string? text)
    {
        var cancellationToken = http.RequestAborted;
        if (tickets.Open(text) is not { } ticket) return;
        if (!await nonces.UseAsync(ticket.Id, ticket.ExpiresAt, cancellationToken)) return;
        if (ticket.Browser is not null) BrowserCookie.Write(http, settings, ticket.Browser);

        var framed = await database.Set<UserSession>().AsNoTracking()
            .SingleOrDefaultAsync(session => session.Id == ticket.Session && session.EndedAt == null, cancellationToken);
        if (framed is null)
        {
            // The person in the frame has no account yet, and this window may still be signed in as the previous one.
            await SignOut.EndOtherUsersSessionAsync(http, sessions, arriving: null);
            return;
        }

        if (framed.UserId == http.User.FindUserId())
        {
            var present = http.User.FindSessionId();
            await database.Set<UserSession>().Where(session => session.Id == present)
                .ExecuteUpdateAsync(set => set.SetProperty(session => session.FrameSessionId, framed.Id), cancellationToken);
            return;
        }

        var user = await database.Users.SingleAsync(account => account.Id == framed.UserId, cancellationToken);
        if (user.SecurityStamp != ticket.SecurityStamp) return;

        var principal = await signIn.CreateUserPrincipalAsync(user);
        await http.SignInAsync(IdentityConstants.ApplicationScheme, principal);
        // Nothing was proved anew, so the session must not count as a recent sign-in.
        var opened = principal.FindSessionId();
        await database.Set<UserSession>().Where(session => session.Id == opened).ExecuteUpdateAsync(
            set => set
                .SetProperty(session => session.CreatedAt, framed.CreatedAt)
                .SetProperty(session => session.FrameSessionId, framed.Id),
            cancellationToken);
    }
}
