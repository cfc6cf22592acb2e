using KafkaQuiz.Practice.Remote;

namespace KafkaQuiz.Web.Features.Labs.Remote;

/// <summary>
/// Reads the password of a lab session from the request for a WebSocket. A browser cannot send an Authorization header there, so it offers
/// the subprotocols <c>kafkaquiz</c> and <c>password.PASSWORD</c>. Unlike a query, they stay out of access logs.
/// </summary>
internal static class TunnelPassword
{
    private const string Protocol = "kafkaquiz";
    private const string Prefix = "password.";

    /// <summary>Also selects the subprotocol, without which a browser would drop the connection.</summary>
    /// <returns>An empty text if there is no password.</returns>
    public static string Negotiate(HttpContext http)
    {
        var offered = http.WebSockets.WebSocketRequestedProtocols;
        string? password = offered.FirstOrDefault(protocol => protocol.StartsWith(Prefix, StringComparison.Ordinal));
        if (password is null || !offered.Contains(Protocol)) return TunnelProtocol.ReadPassword(http.Request);

        http.Response.Headers.SecWebSocketProtocol = Protocol;
        return password[Prefix.Length..];
    }
}
