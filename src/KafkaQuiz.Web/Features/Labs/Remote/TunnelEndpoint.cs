using System.Globalization;
using KafkaQuiz.Practice.Remote;
using KafkaQuiz.Web.Platform.Host.Nodes;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>The server's end of <c>kafkaquiz connect</c>: one WebSocket for each Kafka connection.</summary>
internal static class TunnelEndpoint
{
    /// <summary>With a port's index in it, another node only asks whether that broker is stopped. It has no password yet.</summary>
    public const string StoppedQuery = "stopped";

    /// <summary>Another node only reports that it has refused a client of this session.</summary>
    public const string RefusedQuery = "refused";

    /// <summary>Another node only reports that it was stalled while it relayed a client of this session.</summary>
    public const string StalledQuery = "stalled";

    /// <summary>
    /// A classroom shares one address, and a program that reconnects in a loop must not lock out the others. Only a connected session has
    /// its own allowance, so invented ids gain nothing.
    /// </summary>
    public static SeparateRateLimit RateLimit { get; } = new("tunnel", FindConnectedSession);

    public static string PathOf(Guid session) => $"/tunnel/{LabCredentials.UserName(session)}";

    /// <summary>Only the session's password opens it. Cookies count for nothing, so another site's script cannot use them here.</summary>
    public static void MapTunnel(this IEndpointRouteBuilder site) => site
        .MapGet("/tunnel/{session:guid}", ServeAsync)
        .WithMetadata(RateLimit)
        .AllowAnonymous()
        .ExcludeFromDescription();

    private static Guid? FindConnectedSession(HttpContext http)
    {
        if (!Guid.TryParse(http.Request.RouteValues["session"]?.ToString(), out var session)) return null;
        return http.RequestServices.GetRequiredService<RemoteConnections>().IsConnected(session) ? session : null;
    }

    private static async Task<IResult> ServeAsync(
        HttpContext http, Guid session, RemoteConnections connections, OutageCounter outages, IHostApplicationLifetime lifetime)
    {
        TunnelProtocol.MarkResponse(http.Response);
        bool isRelayed = http.Features.Get<PassedOn>() is not null;
        if (isRelayed && int.TryParse(http.Request.Query[StoppedQuery], CultureInfo.InvariantCulture, out int index))
        {
            bool isStopped = await connections.IsStoppedAsync(session, index, isRelayed, http.RequestAborted);
            return isStopped ? Refuse(TunnelStatus.BrokerDown) : TypedResults.NoContent();
        }

        if (isRelayed && http.Request.Query.ContainsKey(RefusedQuery))
        {
            await connections.VoidRunAsync(session);
            return TypedResults.NoContent();
        }

        if (isRelayed && http.Request.Query.ContainsKey(StalledQuery))
        {
            outages.ReportOutage();
            return TypedResults.NoContent();
        }

        string password = TunnelPassword.Negotiate(http);
        if (await connections.AuthenticateAsync(session, password, http.RequestAborted) is not { } access)
            return Refuse(TunnelStatus.WrongCredentials);
        if (!http.WebSockets.IsWebSocketRequest) return Refuse(TunnelStatus.UpgradeRequired);
        if (TunnelProtocol.ReadPort(http.Request) is not { } port) return TypedResults.BadRequest();

        var client = new RemoteClient(access, port, isRelayed);
        try
        {
            // Not RequestAborted: what a client sent just before it left must still reach the broker.
            var status = await connections.ServeAsync(
                client, async _ => await TunnelProtocol.AcceptAsync(http), lifetime.ApplicationStopping);
            return status == TunnelStatus.Open ? TypedResults.Empty : Refuse(status);
        }
        catch (Exception exception) when (http.Response.HasStarted && StreamRelay.IsDisconnect(exception))
        {
            return TypedResults.Empty;
        }
        catch (OperationCanceledException) when (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return Refuse(TunnelStatus.ClusterUnavailable);
        }
    }

    /// <summary>With a body, so that no error page is rendered for each attempt of a client that keeps reconnecting.</summary>
    private static ContentHttpResult Refuse(TunnelStatus status) =>
        TypedResults.Text($"{status}. Use this address with: kafkaquiz connect URL\n", statusCode: (int)status);
}
