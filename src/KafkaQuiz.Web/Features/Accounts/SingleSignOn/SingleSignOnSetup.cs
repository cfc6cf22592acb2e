using System.Security.Claims;
using System.Text.Json;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.AspNetCore.Identity;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace KafkaQuiz.Web.Features.Accounts.SingleSignOn;

/// <summary>Sign-in at the organisation's OpenID Connect provider, by the authorization code flow with PKCE.</summary>
internal static class SingleSignOnSetup
{
    public const string Scheme = "oidc";

    private const string CallbackPath = "/sign-in/sso/callback";

    public static void AddSingleSignOn(this AuthenticationBuilder authentication, Settings settings)
    {
        // Also without a provider: what one supplied earlier is still stored.
        authentication.Services.AddScoped<IPersonalData, ExternalLoginsOfUser>();
        if (settings.Oidc is not { } oidc) return;

        authentication.Services.AddSingleton(oidc);
        authentication.Services.AddScoped<ApplyExternalProfile>().AddScoped<FirstExternalSignIn>().AddScoped<SingleSignOnPages>();
        authentication.AddOpenIdConnect(Scheme, _ => { });
        authentication.Services.AddOptions<OpenIdConnectOptions>(Scheme)
            .Configure<ILogger<ExternalLogins>>((options, log) => Configure(options, oidc, settings, log));
    }

    private static void Configure(OpenIdConnectOptions options, OidcSettings oidc, Settings settings, ILogger log)
    {
        options.Authority = oidc.Authority;
        options.ClientId = oidc.ClientId;
        options.ClientSecret = oidc.ClientSecret;
        // The settings allow plain HTTP on this machine alone.
        options.RequireHttpsMetadata = oidc.Authority.StartsWith("https:", StringComparison.OrdinalIgnoreCase);
        options.BackchannelTimeout = TimeSpan.FromSeconds(10);
        options.SignInScheme = IdentityConstants.ExternalScheme;
        options.CallbackPath = CallbackPath;
        options.RemoteSignOutPath = PathString.Empty;
        options.SignedOutCallbackPath = PathString.Empty;
        options.ResponseType = OpenIdConnectResponseType.Code;
        options.Scope.Add("email");
        if (!oidc.UsesPushedAuthorization) options.PushedAuthorizationBehavior = PushedAuthorizationBehavior.Disable;

        // The provider answers with a redirect instead of a cross-site POST, so that the cookies can stay SameSite=Lax.
        options.ResponseMode = OpenIdConnectResponseMode.Query;
        foreach (var cookie in new[] { options.NonceCookie, options.CorrelationCookie })
        {
            cookie.SameSite = SameSiteMode.Lax;
            cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
        }

        // Some providers put the profile into the ID token, others only into their userinfo answer.
        options.MapInboundClaims = false;
        options.GetClaimsFromUserInfoEndpoint = true;
        string[] extraClaims = ["email_verified", oidc.RoleClaim, oidc.NumberClaim, oidc.DepartmentClaim];
        foreach (string claim in extraClaims.Where(claim => claim.Length > 0)) options.ClaimActions.MapJsonKey(claim, claim);

        options.Events.OnRedirectToIdentityProvider = context =>
        {
            // The registered address, whatever host or scheme a proxy passed on.
            context.ProtocolMessage.RedirectUri = PublicAddress.Of(settings, context.Request, CallbackPath);
            return Task.CompletedTask;
        };
        options.Events.OnTicketReceived = context =>
        {
            // Only what is needed goes into the cookie: a user's groups alone can exceed its size limit.
            string identity = JsonSerializer.Serialize(ExternalIdentity.From(context.Principal!, oidc));
            context.Principal = new ClaimsPrincipal(new ClaimsIdentity([new Claim(ExternalIdentity.ClaimType, identity)], Scheme));
            return Task.CompletedTask;
        };
        options.Events.OnRemoteFailure = context =>
        {
            log.LogWarning("Single sign-on failed: {Reason}", context.Failure?.Message.ReplaceLineEndings(" "));
            context.Response.Redirect(context.Properties?.RedirectUri ?? SingleSignOnPages.ContinuePath);
            context.HandleResponse();
            return Task.CompletedTask;
        };
    }
}
