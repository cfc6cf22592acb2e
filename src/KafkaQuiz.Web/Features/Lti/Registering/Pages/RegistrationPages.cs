using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Host.Repeats;
using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Features.Lti.Registering.Pages;

/// <summary>The administrator's LMS pages, and the two addresses that an LMS reads while it registers this site.</summary>
internal sealed class RegistrationPages(ManageRegistrations registrations, ToolKeys keys, Diagnostics diagnostics)
{
    private const string Overview = "/admin/lms";

    public static void Map(IEndpointRouteBuilder site)
    {
        site.MapGet(ToolDescription.CanvasPath, DescribeForCanvas);
        site.MapGet("/lti/register/{code}", RegisterAsync).RequireRateLimiting(RateLimits.Costly);

        var admin = site.MapGroup(Overview).RequireAuthorization(AccountPolicies.Administrator);
        admin.MapGet("", (HttpContext http, string? done, RegistrationPages pages) =>
            pages.OverviewAsync(http, new(null, null, null), [], done: done));
        admin.MapPost("/links", CreateLinkAsync);
        admin.MapPost("/keys/{key}/retire", RetireKeyAsync);
        admin.MapGet("/diagnostics", ShowDiagnosticsAsync);
        admin.MapGet("/registrations", () => Form(null, new(null, null, null), []));
        admin.MapPost("/registrations", (HttpContext http, IFormCollection form, RegistrationPages pages) =>
            pages.SaveAsync(http, null, form)).TakeOnce();
        admin.MapGet("/registrations/{id:guid}", (HttpContext http, Guid id, RegistrationPages pages) => pages.ShowAsync(http, id, []));
        admin.MapPost("/registrations/{id:guid}", (HttpContext http, Guid id, IFormCollection form, RegistrationPages pages) =>
            pages.SaveAsync(http, id, form));
        admin.MapPost("/registrations/{id:guid}/delete", (HttpContext http, Guid id, RegistrationPages pages) =>
            pages.DeleteAsync(http, id));
    }

    private static JsonHttpResult<object> DescribeForCanvas(HttpContext http, Settings settings) =>
        TypedResults.Json(new ToolDescription(settings, http.Request).ForCanvas());

    private static async Task<IResult> RegisterAsync(
        HttpContext http,
        string code,
        [FromQuery(Name = "openid_configuration")] string? configurationUrl,
        [FromQuery(Name = "registration_token")] string? token,
        DynamicRegistration registration,
        LtiLog log)
    {
        if (registration.OpenLink(code) is not { } link) return Registered(DynamicRegistration.InvalidLink);
        var allowed = http.AllowedOrigins();
        (allowed.FrameAncestors, allowed.KeepsOpener) = (link.Sites, true);
        if (configurationUrl is null)
        {
            return Registered(new(
                "not-from-lms", "이 링크는 브라우저가 아니라 LMS의 동적 등록 화면에 붙여 넣으세요.", "Paste this link into the LMS's dynamic registration form."));
        }

        var problem = await registration.HandleAsync(http.Request, link, configurationUrl, token);
        if (problem is not null) await log.WriteAsync(null, LtiActivity.Registration, problem, http.RequestAborted);
        return Registered(problem, isLogged: true);
    }

    private static RazorComponentResult<RegisteredPage> Registered(LtiProblem? problem, bool isLogged = false) =>
        RegisteredPage.Render(new()
        {
            Problem = problem?.Message,
            IsLogged = isLogged,
        }, problem is null ? StatusCodes.Status200OK : StatusCodes.Status400BadRequest);

    private async Task<RazorComponentResult> OverviewAsync(
        HttpContext http, RegistrationForm form, FormErrors errors, string? link = null, string? done = null)
    {
        return LmsOverviewPage.Render(new()
        {
            Registrations = await registrations.ListAsync(http.RequestAborted),
            SigningKey = (await keys.ActiveAsync(http.RequestAborted))[0],
            Form = form,
            Errors = errors,
            Link = link,
            Done = done,
        }).WithStatus(errors);
    }

    private static Task<RazorComponentResult> CreateLinkAsync(
        HttpContext http, IFormCollection form, DynamicRegistration registration, RegistrationPages pages)
    {
        var typed = Read(form);
        var link = registration.CreateLink(http.Request, typed);
        return pages.OverviewAsync(http, typed, link.Errors ?? [], link.Value as string);
    }

    private static async Task<IResult> RetireKeyAsync(string key, ToolKeys keys, CancellationToken cancellationToken)
    {
        await keys.RetireAsync(key, cancellationToken);
        return new SeeOther($"{Overview}?done=rotated");
    }

    private static async Task<IResult> ShowDiagnosticsAsync(
        string? activity, Diagnostics diagnostics, ManageRegistrations registrations, CancellationToken cancellationToken) =>
        DiagnosticsPage.Render(new()
        {
            Failures = await diagnostics.ListAsync(activity, cancellationToken),
            Registrations = await registrations.ListAsync(cancellationToken),
            Activity = activity,
        });

    private async Task<IResult> ShowAsync(HttpContext http, Guid id, FormErrors errors)
    {
        var lms = await registrations.FindAsync(id, http.RequestAborted);
        if (lms is null) return TypedResults.NotFound();

        var refused = await diagnostics.ListRefusedDeploymentsAsync(id, http.RequestAborted);
        return RegistrationPage.Render(
            new() { Id = (Guid?)id, Form = lms.Settings, Errors = errors, RefusedDeployments = refused }).WithStatus(errors);
    }

    private async Task<IResult> SaveAsync(HttpContext http, Guid? id, IFormCollection form)
    {
        var typed = Read(form);
        var saved = await registrations.SaveAsync(id, typed, http.RequestAborted);
        if (saved.IsDone) return new SeeOther($"{Overview}?done=saved");
        return saved is FormErrors errors ? Form(id, typed, errors) : TypedResults.NotFound();
    }

    private async Task<IResult> DeleteAsync(HttpContext http, Guid id)
    {
        var deleted = await registrations.DeleteAsync(id, http.RequestAborted);
        return deleted is FormErrors errors ? await ShowAsync(http, id, errors) : new SeeOther($"{Overview}?done=deleted");
    }

    private static RazorComponentResult Form(Guid? id, RegistrationForm form, FormErrors errors) =>
        RegistrationPage.Render(new() { Id = id, Form = form, Errors = errors }).WithStatus(errors);

    private static RegistrationForm Read(IFormCollection form) => new(form["name"], form["product"], Lines(form["sites"]))
    {
        ClientId = form["clientId"],
        Deployments = Lines(form["deployments"]),
        Issuer = form["issuer"],
        AuthorizationUrl = form["authorizationUrl"],
        TokenUrl = form["tokenUrl"],
        KeysUrl = form["keysUrl"],
        AuthorizationServer = form["authorizationServer"],
        Disabled = form.ContainsKey("disabled"),
    };

    private static string[] Lines(string? text) => (text ?? "").Split(['\r', '\n', ',', ' ', '\t'], StringSplitOptions.RemoveEmptyEntries);
}
