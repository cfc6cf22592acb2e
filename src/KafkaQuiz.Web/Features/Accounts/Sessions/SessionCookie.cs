using System.Security.Claims;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Features.Accounts.Sessions;

/// <summary>
/// Binds the cookie to a row of <see cref="UserSession"/>: each request asks the database once whether the session still stands,
/// so that signing out, here or from another browser, counts at once and on every web node.
/// </summary>
/// <remarks>Nearly every request only reads; what the others need is taken from the request's services when they need it.</remarks>
internal sealed class SessionCookie(
    IDatabaseReader reader, IDurableWriter writer, IDatabaseEngine engine, Settings settings, TimeProvider time,
    IOptions<IdentityOptions> identity) : CookieAuthenticationEvents
{
    public const string Name = "kq.session";
    public const string SessionClaim = "session";

    /// <summary>
    /// Marks a cookie that this version wrote. A sign-in begins with no mark, so that it gets a session of its own; one that is only
    /// renewed (other roles, another security stamp) keeps its mark and its session.
    /// </summary>
    private const string Mark = "session";

    /// <summary>A session ends this long after it began, however busy it is.</summary>
    public static readonly TimeSpan AbsoluteLifetime = TimeSpan.FromDays(90);

    private static readonly TimeSpan SeenIsWrittenEvery = TimeSpan.FromMinutes(10);

    public override async Task SigningIn(CookieSigningInContext context)
    {
        var principal = context.Principal!;
        var user = principal.UserId();
        var renews = context.Properties.Items.ContainsKey(Mark);
        var present = context.HttpContext.User.FindSessionId();
        // Signing in again ends the session that was there (OWASP ASVS 5.0, 7.2.4).
        if (present is not null && !renews) await EndAsync(context.HttpContext, present.Value, context.HttpContext.User.UserId());
        if (present is not { } session || !await StandsAsync(context.HttpContext, session, user)) session = await BeginAsync(context.HttpContext, user);
        context.Properties.Items[Mark] = "";
        principal.Identities.First().AddClaim(new Claim(SessionClaim, session.ToString()));
    }

    public override async Task ValidatePrincipal(CookieValidatePrincipalContext context)
    {
        var principal = context.Principal;
        var now = time.GetUtcNow();
        if (principal?.FindUserId() is not { } user || principal.FindSessionId() is not { } session
            || await FindForRequestAsync(context.HttpContext, principal, session, user) is not { } standing
            // Only a cookie from before the site's cookies had their prefix may come without it.
            || (CookieNames.IsUnprefixed(context.HttpContext, Name) && context.Properties.Items.ContainsKey(Mark)))
        {
            context.RejectPrincipal();
            await context.HttpContext.SignOutAsync(IdentityConstants.ApplicationScheme);
            return;
        }

        if (context.Properties.Items.TryAdd(Mark, "")) context.ShouldRenew = true;
        if (standing.ClaimsChanged || await ClaimsLostRoleAsync(principal, user, context.HttpContext.RequestAborted))
            await RenewAsync(context, user, session);
        if (now - standing.LastSeenAt <= SeenIsWrittenEvery) return;
        await SeenTime.NoteAsync(
            engine,
            brief => writer.WriteReadCommittedAsync(state => SessionWrites.SetLastSeenAsync(state, session, now), brief).WaitAsync(brief),
            context.HttpContext.RequestAborted);
    }

    /// <summary>Whether the session of a long-running request, such as an event stream, is still valid.</summary>
    public async ValueTask<bool> IsValidAsync(ClaimsPrincipal principal, CancellationToken cancellationToken) =>
        principal.FindUserId() is { } user && principal.FindSessionId() is { } session
        && await FindStandingAsync(principal, session, user, cancellationToken) is not null;

    public override async Task SigningOut(CookieSigningOutContext context)
    {
        if (context.HttpContext.User.FindSessionId() is { } session && context.HttpContext.User.FindUserId() is { } user)
            await EndAsync(context.HttpContext, session, user);
    }

    public override Task RedirectToLogin(RedirectContext<CookieAuthenticationOptions> context) =>
        RedirectPeople(context, StatusCodes.Status401Unauthorized, base.RedirectToLogin);

    public override Task RedirectToAccessDenied(RedirectContext<CookieAuthenticationOptions> context)
    {
        // A guest lacks an account, which signing in may bring; a member lacks a permission, which it does not.
        if (context.HttpContext.User.IsGuest())
        {
            // What came was made for a page of refusals, and there is none.
            context.RedirectUri = SignInFor(context, context.Request.Path + context.Request.QueryString);
            return RedirectToLogin(context);
        }

        context.Response.StatusCode = StatusCodes.Status403Forbidden;
        return Task.CompletedTask;
    }

    /// <returns>Null if the session has ended or is too old, or the password has changed since it began.</returns>
    private async ValueTask<SessionStanding?> FindStandingAsync(
        ClaimsPrincipal principal, Guid session, Guid user, CancellationToken cancellationToken)
    {
        var standing = await reader.ReadLatestAsync(state => SessionStanding.FindAsync(state, session, user), cancellationToken);
        return KeepIfValid(principal, standing);
    }

    /// <summary>Also leaves the user's restricted exam attempts in the request's features, which saves a round trip later.</summary>
    private async ValueTask<SessionStanding?> FindForRequestAsync(HttpContext http, ClaimsPrincipal principal, Guid session, Guid user)
    {
        if (!principal.HasAccount()) return await FindStandingAsync(principal, session, user, http.RequestAborted);
        var now = time.GetUtcNow();
        var (standing, attempts) = await reader.ReadLatestAsync(
            state => state.BatchAsync(
                () => SessionStanding.FindAsync(state, session, user),
                () => RestrictedAttempt.FindCandidatesAsync(state, user, now)),
            http.RequestAborted);
        http.Features.Set(new SessionExams(user, attempts));
        return KeepIfValid(principal, standing);
    }

    private SessionStanding? KeepIfValid(ClaimsPrincipal principal, SessionStanding? standing)
    {
        bool isValid = standing is not null
            && standing.SecurityStamp == principal.FindFirstValue(identity.Value.ClaimsIdentity.SecurityStampClaimType)
            && time.GetUtcNow() - standing.CreatedAt <= AbsoluteLifetime;
        return isValid ? standing : null;
    }

    /// <summary>
    /// <see cref="UserSession.ClaimsChanged"/> is cleared once the new cookie came back, but a copy of the old one can still be presented.
    /// So the roles of the staff are compared on every request. A learner's cookie costs no read.
    /// </summary>
    private async ValueTask<bool> ClaimsLostRoleAsync(ClaimsPrincipal principal, Guid user, CancellationToken cancellationToken)
    {
        var claimed = Roles.All.Where(role => role != Roles.Learner && principal.IsInRole(role)).ToList();
        if (claimed.Count == 0) return false;
        var granted = await reader.ReadLatestAsync(state => SessionStanding.RolesAsync(state, user), cancellationToken);
        return !claimed.TrueForAll(granted.Contains);
    }

    private Task RedirectPeople(
        RedirectContext<CookieAuthenticationOptions> context, int status, Func<RedirectContext<CookieAuthenticationOptions>, Task> redirect)
    {
        var request = context.Request;
        if (!request.Path.StartsWithSegments("/api") && HttpMethods.IsGet(request.Method))
        {
            // The handler has made a full URL, which lacks the site's path. A root-relative one gets it on the way out.
            if (!settings.SitePath.IsRoot) context.RedirectUri = SignInFor(context, request.Path + request.QueryString);
            return redirect(context);
        }

        if (request.HasFormContentType && request.GetTypedHeaders().Accept.Any(type => type.MediaType == "text/html") && PageOfForm(request) is { } page)
        {
            // A form that was sent after the session had ended: back to its page, by way of signing in.
            context.RedirectUri = SignInFor(context, page);
            return redirect(context);
        }

        context.Response.StatusCode = status;
        return Task.CompletedTask;
    }

    private static string SignInFor(RedirectContext<CookieAuthenticationOptions> context, string page) =>
        $"{context.Options.LoginPath}?{context.Options.ReturnUrlParameter}={Uri.EscapeDataString(page)}";

    // The page that holds the form; pages of this site name themselves (SecurityHeaders, Referrer-Policy).
    private string? PageOfForm(HttpRequest request) =>
        request.GetTypedHeaders().Referer is { IsAbsoluteUri: true } from && from.Authority == request.Host.Value
            ? settings.SitePath.Remove(from.PathAndQuery)
            : null;

    private static KafkaQuizDbContext Database(HttpContext http) => http.RequestServices.GetRequiredService<KafkaQuizDbContext>();

    // Not with the reader: signing in may be part of a transaction, whose changes count.
    private static Task<bool> StandsAsync(HttpContext http, Guid session, Guid user) => Database(http).Set<UserSession>()
        .AnyAsync(row => row.Id == session && row.UserId == user && row.EndedAt == null, http.RequestAborted);

    private async Task EndAsync(HttpContext http, Guid session, Guid user)
    {
        var now = time.GetUtcNow();
        await Database(http).Set<UserSession>().Where(row => row.Id == session && row.UserId == user && row.EndedAt == null)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.EndedAt, now), http.RequestAborted);
    }

    private async Task<Guid> BeginAsync(HttpContext http, Guid user)
    {
        var now = time.GetUtcNow();
        var browser = http.Request.Headers.UserAgent.ToString();
        var session = new UserSession
        {
            Id = Guid.CreateVersion7(now),
            UserId = user,
            CreatedAt = now,
            LastSeenAt = now,
            Browser = browser.Length > UserSession.BrowserMaxLength ? browser[..UserSession.BrowserMaxLength] : browser,
        };
        var database = Database(http);
        // Signing in may be part of a transaction. Otherwise the sessions of a class that arrives together share their disk syncs.
        if (database.Database.CurrentTransaction is not null) await database.InsertIfAbsentAsync(session, http.RequestAborted);
        else await writer.WriteReadCommittedAsync(state => SessionWrites.Sessions.InsertAsync(state, session), http.RequestAborted);
        return session.Id;
    }

    private static async Task RenewAsync(CookieValidatePrincipalContext context, Guid id, Guid session)
    {
        var user = await Database(context.HttpContext).Users.SingleAsync(row => row.Id == id, context.HttpContext.RequestAborted);
        var renewed = await context.HttpContext.RequestServices.GetRequiredService<IUserClaimsPrincipalFactory<User>>().CreateAsync(user);
        renewed.Identities.First().AddClaim(new Claim(SessionClaim, session.ToString()));
        if (!GetClaimSet(renewed).SetEquals(GetClaimSet(context.Principal!)))
        {
            // The session stays marked until the new cookie comes back: this response may be lost, or another tab may send the old one.
            context.ReplacePrincipal(renewed);
            context.ShouldRenew = true;
            return;
        }

        await Database(context.HttpContext).Set<UserSession>().Where(row => row.Id == session)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.ClaimsChanged, false), context.HttpContext.RequestAborted);
    }

    private static HashSet<(string Type, string Value)> GetClaimSet(ClaimsPrincipal principal) =>
        [.. principal.Claims.Select(claim => (claim.Type, claim.Value))];
}
