using System.Security.Claims;
using System.Text.Encodings.Web;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Platform.Api;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace KafkaQuiz.Web.Features.Accounts.Tokens;

/// <summary>Authenticates <c>Authorization: Bearer kqp_…</c> under <c>/api</c>, and for the images that its questions link to.</summary>
internal sealed class TokenAuthentication(
    IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory log, UrlEncoder encoder,
    KafkaQuizDbContext database, IDatabaseEngine engine, IUserClaimsPrincipalFactory<User> claims, UserManager<User> users,
    WithheldAccess withheld, Settings settings)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, log, encoder)
{
    public const string SchemeName = "token";
    public const string ScopeClaim = "scope";

    /// <summary>The id of the token that a request came with.</summary>
    public const string IdClaim = "token";

    /// <summary>Starts every token, so that scanners of leaked secrets know it.</summary>
    public const string Prefix = "kqp_";

    private const string Bearer = "Bearer ";
    private static readonly TimeSpan UseIsWrittenEvery = TimeSpan.FromMinutes(10);

    /// <summary>The owner has a staff role, which this request's token may not use.</summary>
    private bool _hasWithheldRole;

    /// <summary>True for a request that this scheme, not the cookie, must answer for.</summary>
    public static bool Concerns(HttpRequest request) =>
        (request.Path.StartsWithSegments("/api") || request.Path.StartsWithSegments("/figures"))
        && request.Headers.Authorization.ToString().StartsWith(Bearer, StringComparison.OrdinalIgnoreCase);

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (!Concerns(Request)) return AuthenticateResult.NoResult();
        var hash = Secret.Hash(Request.Headers.Authorization.ToString()[Bearer.Length..].Trim());
        var now = TimeProvider.GetUtcNow();
        var token = await database.Set<PersonalAccessToken>().AsNoTracking()
            .SingleOrDefaultAsync(token => token.Hash == hash, Context.RequestAborted);
        if (token is null || token.RevokedAt is not null || token.ExpiresAt <= now)
            return AuthenticateResult.Fail("The token is unknown, expired or revoked.");
        if (await users.FindByIdAsync(token.UserId.ToString()) is not { } user || await users.IsLockedOutAsync(user))
            return AuthenticateResult.Fail("The owner may not sign in.");

        if (token.LastUsedAt is null || now - token.LastUsedAt > UseIsWrittenEvery)
        {
            await SeenTime.NoteAsync(
                engine,
                brief => database.Set<PersonalAccessToken>().Where(used => used.Id == token.Id).ExecuteUpdateAsync(set => set.SetProperty(used => used.LastUsedAt, now), brief),
                Context.RequestAborted);
        }

        var principal = await claims.CreateAsync(user);
        var scopes = token.Scopes.Split(' ');
        // Without the admin scope a token acts as a learner, whatever its owner is.
        var kept = principal.Claims.Where(claim => claim.Type != ClaimTypes.Role || scopes.Contains(TokenScope.Admin));
        bool isStaff = principal.FindAll(ClaimTypes.Role).Any(role => role.Value != Roles.Learner);
        _hasWithheldRole = isStaff && !scopes.Contains(TokenScope.Admin);
        var identity = new ClaimsIdentity(
            [.. kept, .. scopes.Select(scope => new Claim(ScopeClaim, scope)), new Claim(IdClaim, token.Id.ToString())],
            SchemeName, ClaimTypes.Name, ClaimTypes.Role);
        if (!scopes.Contains(TokenScope.Admin))
        {
            Claim[] more = [.. principal.FindAll(ClaimTypes.Role), new Claim(ScopeClaim, TokenScope.Admin)];
            withheld.WithAdminScope = new ClaimsPrincipal(new ClaimsIdentity(identity, more));
        }

        return AuthenticateResult.Success(new AuthenticationTicket(new ClaimsPrincipal(identity), SchemeName));
    }

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties) => _hasWithheldRole
        ? MissingScopes.ToProblem(Context, settings, [TokenScope.Admin]).ExecuteAsync(Context)
        : base.HandleForbiddenAsync(properties);
}
