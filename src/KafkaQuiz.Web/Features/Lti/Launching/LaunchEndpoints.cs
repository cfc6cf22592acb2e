using KafkaQuiz.Web.Features.Lti.Embedding;
using KafkaQuiz.Web.Features.Lti.Launching.Pages;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.Extensions.Primitives;

namespace KafkaQuiz.Web.Features.Lti.Launching;

/// <summary>The two addresses to which an LMS sends the browser.</summary>
internal static class LaunchEndpoints
{
    public const string LoginPath = "/lti/login";

    public const string LaunchPath = "/lti/launch";

    /// <summary>Marks the second request in a frame, which shows whether the browser kept our cookie.</summary>
    private const string CookieCheck = "cookie_check";

    private static readonly string[] LoginParameters = ["iss", "client_id", "login_hint", "lti_message_hint", "lti_deployment_id"];

    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet(LoginPath, (HttpContext http, BeginLaunch begin, LaunchRefusals refusals, Settings settings) =>
            LoginAsync(http, name => http.Request.Query[name], begin, refusals, settings));
        // The LMS posts these forms. The state, which is tied to the browser, takes the place of an anti-forgery token.
        site.MapPost(LoginPath, (HttpContext http, IFormCollection form, BeginLaunch begin, LaunchRefusals refusals, Settings settings) =>
            LoginAsync(http, name => form[name], begin, refusals, settings)).DisableAntiforgery();
        // Not queued, unlike the pages after it: a token could expire in a queue, and one LMS's slow key server would block the others.
        site.MapPost(LaunchPath, LaunchAsync).DisableAntiforgery();
    }

    private static async Task<IResult> LoginAsync(
        HttpContext http, Func<string, StringValues> read, BeginLaunch begin, LaunchRefusals refusals, Settings settings)
    {
        var login = LoginParameters.ToDictionary(name => name, name => read(name).FirstOrDefault());
        var registration =
            await begin.FindRegistrationAsync(login["iss"], login["client_id"], login["lti_deployment_id"], http.RequestAborted);
        if (registration is null) return await refusals.RefuseUnknownAsync(http, login["iss"], login["client_id"]);
        if (registration.DisabledAt is not null)
            return await refusals.RefuseAsync(http, registration, LaunchProblems.Disabled, StatusCodes.Status400BadRequest);
        if (login["login_hint"] is not { Length: > 0 } loginHint)
            return await refusals.RefuseAsync(http, registration, LaunchProblems.Malformed("login_hint"), StatusCodes.Status400BadRequest);

        string browser = BrowserCookie.FindOrCreate(http, settings);
        if (http.IsInFrame())
        {
            http.BeginEmbedding(registration);
            // Before the LMS is asked for a token, because Moodle gives one only once and the new window will need it.
            if (BrowserCookie.Find(http) is null)
            {
                string again = QueryHelpers.AddQueryString(LoginPath, login);
                if (read(CookieCheck).Count == 0) return new SeeOther($"{again}&{CookieCheck}=1");
                http.AllowedOrigins().FrameAncestors = registration.Sites();
                return NewWindowPage.Render(new() { Address = again });
            }
        }

        string redirectUri = PublicAddress.Of(settings, http.Request, LaunchPath);
        return TypedResults.Redirect(begin.AuthorizationAddress(registration, browser, redirectUri, loginHint, login["lti_message_hint"]));
    }

    private static async Task<IResult> LaunchAsync(
        HttpContext http, IFormCollection form, ValidateLaunch validate, PendingLaunches launches, LaunchRefusals refusals)
    {
        string? browser = BrowserCookie.Find(http);
        var (registration, message, problem) = await validate.HandleAsync(form, browser, http.RequestAborted);
        if (problem is not null) return await refusals.RefuseAsync(http, registration, problem, StatusCodes.Status400BadRequest);

        // This request came from another site, without the session cookie. The next one has it.
        var id = await launches.AddAsync(registration!, message! with { IsFramed = http.IsInFrame() }, browser!, http.RequestAborted);
        return new SeeOther(PendingLaunches.Address(id));
    }
}
