using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Web.Features.Accounts.Administration;
using KafkaQuiz.Web.Features.Accounts.Mailing;
using KafkaQuiz.Web.Features.Accounts.Passkeys;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using KafkaQuiz.Web.Features.Accounts.Profile;
using KafkaQuiz.Web.Features.Accounts.Sessions;
using KafkaQuiz.Web.Features.Accounts.SigningIn;
using KafkaQuiz.Web.Features.Accounts.SigningUp;
using KafkaQuiz.Web.Features.Accounts.SignInMethods;
using KafkaQuiz.Web.Features.Accounts.SingleSignOn;
using KafkaQuiz.Web.Features.Accounts.Tokens;
using KafkaQuiz.Web.Features.Accounts.TwoFactor;
using KafkaQuiz.Web.Platform.Operations;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts;

/// <summary>Accounts: who may sign in, how, and as what. docs/reference/accounts.md has the rules and their sources.</summary>
internal static class AccountsSetup
{
    /// <summary>Picks the token scheme for API calls with a token, else the cookie.</summary>
    private const string AnyScheme = "cookie-or-token";

    /// <summary>Rounds of PBKDF2 with SHA-512 in the hashes of earlier releases. A failed sign-in still takes as long as they do.</summary>
    private const int PasswordIterations = 210_000;

    public static void AddAccounts(this IServiceCollection services, Settings settings)
    {
        services.AddSingleton<RecoveryCodeHasher>().AddScoped<IUserStore<User>, AccountStore>();
        services.AddSingleton<NormalPasswords>().AddSingletonFrom<NormalPasswords, IPasswordHasher<User>>(passwords => passwords);
        services.AddSingleton<Argon2Hashes>().AddScoped<PasswordUpgrade>();
        services.AddKeyedSingleton<RequestQueue>(PasswordQueue.ServiceKey);
        services.AddIdentityCore<User>(Configure)
            .AddRoles<Role>()
            .AddEntityFrameworkStores<KafkaQuizDbContext>()
            .AddClaimsPrincipalFactory<AccountClaims>()
            .AddPasswordValidator<PasswordRules>()
            .AddSignInManager<AccountSignIn>()
            .AddDefaultTokenProviders()
            .AddTokenProvider<TimeCodes>(TokenOptions.DefaultAuthenticatorProvider)
            .AddTokenProvider<ConfirmationTokens>(ConfirmationTokens.ProviderName)
            .AddTokenProvider<InvitationTokens>(InvitationTokens.Name);
        var authentication = services.AddAuthentication(AnyScheme)
            .AddPolicyScheme(AnyScheme, null, policy => policy.ForwardDefaultSelector = http =>
                TokenAuthentication.Concerns(http.Request) ? TokenAuthentication.SchemeName : IdentityConstants.ApplicationScheme)
            .AddScheme<AuthenticationSchemeOptions, TokenAuthentication>(TokenAuthentication.SchemeName, null);
        authentication.AddIdentityCookies();
        authentication.AddSingleSignOn(settings);
        // Long enough to read the privacy notice on a first sign-in.
        services.ConfigureExternalCookie(cookie => cookie.ExpireTimeSpan = TimeSpan.FromMinutes(15));
        services.ConfigureApplicationCookie(cookie =>
        {
            cookie.Cookie.Name = SessionCookie.Name;
            if (settings.PublicUrl?.Scheme == Uri.UriSchemeHttps) cookie.Cookie.SecurePolicy = CookieSecurePolicy.Always;
            cookie.ExpireTimeSpan = TimeSpan.FromDays(14);
            cookie.SlidingExpiration = true;
            cookie.LoginPath = "/sign-in";
            // Where guests are sent; members without the permission are told so (SessionCookie).
            cookie.AccessDeniedPath = "/sign-in";
            cookie.ReturnUrlParameter = "returnUrl";
            cookie.EventsType = typeof(SessionCookie);
        });
        services.AddAuthorization(AccountPolicies.Add);
        services.AddSingleton<SessionCookie>();
        services.AddScoped<UserSessions>();
        services.Configure<PasswordHasherOptions>(options => options.IterationCount = PasswordIterations);
        services.Configure<IdentityOptions>(options => options.Tokens.EmailConfirmationTokenProvider = ConfirmationTokens.ProviderName);
        services.Configure<DataProtectionTokenProviderOptions>(options => options.TokenLifespan = PasswordLink.Lifetime);
        services.Configure<IdentityPasskeyOptions>(options =>
        {
            options.ServerDomain = settings.PublicUrl?.Host;
            options.UserVerificationRequirement = "required";
            options.ResidentKeyRequirement = "required";
            options.ValidateOrigin = context => ValueTask.FromResult(
                !context.CrossOrigin && context.Origin == PublicAddress.Origin(settings, context.HttpContext.Request));
        });
        AddUseCases(services);
        // A preview lives on a database that is thrown away.
        if (!settings.Preview) services.AddHostedService<AdministratorLinkPrinter>();
        services.AddScoped<NodeDuty>().AddScoped<AbandonedGuests>().AddHostedService<AbandonedGuestsTimer>();
    }

    private static void AddUseCases(IServiceCollection services) => services
        .AddScoped<Guests>().AddScoped<GuestHandOver>().AddScoped<AccountMail>()
        .AddScoped<SignUp>().AddScoped<SignIn>().AddScoped<SecondFactor>()
        .AddScoped<AccountRecovery>().AddScoped<ExternalLogins>().AddScoped<ManageSignInMethods>()
        .AddScoped<CurrentPassword>().AddScoped<ForgotPassword>().AddScoped<ResetPassword>().AddScoped<ChangePassword>()
        .AddScoped<AuthenticatorApp>().AddScoped<UserPasskeys>().AddScoped<PersonalTokens>().AddScoped<WithheldAccess>()
        .AddScoped<AccountOverview>().AddScoped<ChangeName>().AddScoped<ExportAccount>().AddScoped<DeleteAccount>()
        .AddScoped<ConfirmAddress>().AddScoped<ChooseClassMail>().AddSingleton<UnsubscribeLinks>()
        .AddScoped<AdministratorLink>().AddSingleton<NewAdministratorLink>().AddScoped<UserList>().AddScoped<ChangeRole>().AddScoped<CreateAccount>().AddScoped<OwnersLink>().AddScoped<EndSessions>();

    public static void MapAccounts(this IEndpointRouteBuilder site, Settings settings)
    {
        SignUpEndpoints.Map(site);
        SignInEndpoints.Map(site);
        if (settings.Oidc is not null) SingleSignOnPages.Map(site);
        PasswordEndpoints.Map(site);
        PasskeyEndpoints.Map(site);
        SignInMethodEndpoints.Map(site);
        TwoFactorEndpoints.Map(site);
        TokenEndpoints.Map(site);
        AccountEndpoints.Map(site);
        MailEndpoints.Map(site);
        AdministratorLinkEndpoints.Map(site);
        AdministrationEndpoints.Map(site);
    }

    public static void MapAccountsApi(this IEndpointRouteBuilder api)
    {
        GuestApi.MapApi(api);
        SignUpApi.MapApi(api);
        SignInApi.MapApi(api);
        PasswordApi.MapApi(api);
        PasskeyApi.MapApi(api);
        SignInMethodEndpoints.MapApi(api);
        TwoFactorApi.MapApi(api);
        AccountApi.MapApi(api);
        MailEndpoints.MapApi(api);
        TokenEndpoints.MapApi(api);
        AdministratorLinkEndpoints.MapApi(api);
        AdministrationEndpoints.MapApi(api);
    }

    private static void Configure(IdentityOptions options)
    {
        IdentityStores.Configure(options);
        // The sign-in name is the e-mail address, which is unique because the name is; guests have none.
        options.User.AllowedUserNameCharacters = "";
        options.User.RequireUniqueEmail = false;
        options.Lockout.AllowedForNewUsers = true;
        options.Lockout.MaxFailedAccessAttempts = 10;
        options.Lockout.DefaultLockoutTimeSpan = TimeSpan.FromMinutes(10);
        // PasswordRules decides; Identity's own rules of composition are off.
        options.Password.RequiredLength = 1;
        options.Password.RequireDigit = options.Password.RequireLowercase = options.Password.RequireUppercase =
            options.Password.RequireNonAlphanumeric = false;
    }
}
