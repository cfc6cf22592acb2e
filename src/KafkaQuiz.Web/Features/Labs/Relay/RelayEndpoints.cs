using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Features.Labs.Practice.Sharing;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>The relay: its services, the forms and the API that start and end it, its download and its WebSocket.</summary>
internal static class RelayEndpoints
{
    public static void AddRelays(this IServiceCollection services)
    {
        services.AddSingleton<RelayHub>().AddSingleton<RelayBenches>().AddSingleton<RelayFollower>();
        services.AddScoped<RelayCodes>().AddScoped<StartRelay>().AddScoped<DisconnectRelay>().AddScoped<AttachRelay>();
        services.AddScoped<ServeRelay>().AddScoped<ReadRelayView>().AddScoped<RelayEvents>().AddScoped<DownloadRelay>();
    }

    public static void MapRelayRoutes(this IEndpointRouteBuilder site)
    {
        // Only the code and the token open these. Cookies count for nothing, so another site's script cannot use them here.
        var relay = site.MapGroup(RelayScript.Path).WithMetadata(new SeparateRateLimit("relay")).AllowAnonymous().ExcludeFromDescription();
        relay.MapGet("", ConnectAsync);
        relay.MapGet("{code}", DownloadAsync);

        var forms = site.MapGroup("/labs/{lab}/sessions/{session:guid}").WithMetadata(AtBench.Here).RequireAuthorization();
        forms.MapPost("relay", SubmitStartAsync).RequireRateLimiting(RateLimits.Costly).ExcludeFromDescription();
        forms.MapPost("disconnect-relay", SubmitDisconnectAsync).ExcludeFromDescription();
    }

    public static void MapRelayApi(this RouteGroupBuilder sessions)
    {
        sessions.MapPost("relay", StartAsync).WithMetadata(AtBench.Here).RequireRateLimiting(RateLimits.Costly)
            .WithSummary("Use your own Kafka through the relay, and get the command that runs it; the lab creates its topics there");
        sessions.MapDelete("relay", DisconnectAsync).WithMetadata(AtBench.Here)
            .WithSummary("End your relay and invalidate its command; the session keeps its progress");
    }

    /// <param name="Command">
    /// A shell command for the computer that can reach the cluster. Options such as <c>--bootstrap-server</c> can be appended.
    /// </param>
    /// <param name="ExpiresAt">Until when the command can be run, UTC. A relay that is running continues after that.</param>
    internal sealed record RelayJson(string Command, DateTimeOffset ExpiresAt);

    private static async Task<Results<Ok<RelayJson>, ProblemHttpResult>> StartAsync(
        HttpContext http, Guid session, StartRelay start, CancellationToken cancellationToken) =>
        await start.HandleAsync(http.User.UserId(), session, http.Request, cancellationToken) switch
        {
            null => NoSession(),
            { Command: { } command } started => TypedResults.Ok(new RelayJson(command, started.ExpiresAt)),
            var refused => TypedResults.Problem(refused.Problem!.Shown(), statusCode: StatusCodes.Status422UnprocessableEntity),
        };

    private static async Task<Results<NoContent, ProblemHttpResult>> DisconnectAsync(
        HttpContext http, Guid session, DisconnectRelay disconnect, CancellationToken cancellationToken) =>
        await disconnect.HandleAsync(http.User.UserId(), session, cancellationToken) ? TypedResults.NoContent() : NoSession();

    private static async Task<IResult> SubmitStartAsync(
        HttpContext http, string lab, Guid session, StartRelay start, LabView view, CancellationToken cancellationToken) =>
        await start.HandleAsync(http.User.UserId(), session, http.Request, cancellationToken) switch
        {
            null => TypedResults.NotFound(),
            { Problem: { } problem } => await LabPages.ViewAsync(http, lab, view, problem.Shown(), null, cancellationToken),
            _ => new SeeOther(LabPages.Address(lab) + "#relay"),
        };

    private static async Task<IResult> SubmitDisconnectAsync(
        HttpContext http, string lab, Guid session, DisconnectRelay disconnect, CancellationToken cancellationToken) =>
        await disconnect.HandleAsync(http.User.UserId(), session, cancellationToken)
            ? new SeeOther(LabPages.Address(lab) + "#relay")
            : TypedResults.NotFound();

    private static async Task<IResult> DownloadAsync(HttpContext http, string code, DownloadRelay download)
    {
        string script = await download.HandleAsync(code, http.Request, http.RequestAborted) ?? RelayScript.Expired;
        http.Response.Headers.CacheControl = "no-store";
        return TypedResults.Text(script, "text/plain; charset=utf-8");
    }

    /// <summary>A refusal has a body, so that no error page is rendered for each attempt of a relay that keeps reconnecting.</summary>
    private static async Task<IResult> ConnectAsync(HttpContext http, ServeRelay serve) => await serve.HandleAsync(http) is { } status
        ? TypedResults.Text("This address is for the relay. Copy its command from a lab's page.\n", statusCode: status)
        : TypedResults.Empty;

    private static ProblemHttpResult NoSession() =>
        TypedResults.Problem(T("해당 실습 세션을 찾을 수 없습니다.", "There is no such lab session."), statusCode: StatusCodes.Status404NotFound);
}
