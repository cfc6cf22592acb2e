// 프록시와 TLS를 거쳐 실습 서버로 WebSocket을 엽니다. 고칠 필요가 없습니다.
// Opens WebSockets to the lab's server, through a proxy and TLS. You need not change it.
using System.Net;
using System.Net.Http;
using System.Net.WebSockets;
using System.Security.Authentication;
using System.Text.RegularExpressions;

/// <param name="reason">An HTTP status or a name such as "filter". It selects a message in tunnel.properties.</param>
/// <param name="detail">Printed after that message.</param>
sealed class ConnectException(string reason, string detail) : IOException(detail)
{
    public string Reason => reason;
}

static class Network
{
    private const int ConnectMs = 8_000;

    public static async Task ConnectAsync(ClientWebSocket socket, Uri url)
    {
        var proxy = FindProxy(url);
        socket.Options.Proxy = proxy;
        socket.Options.CollectHttpResponseDetails = true;
        socket.Options.SetRequestHeader("User-Agent", "kafkaquiz-starter (.NET)");
        using var timeout = new CancellationTokenSource(ConnectMs);
        try
        {
            await socket.ConnectAsync(new Uri("ws" + url.AbsoluteUri["http".Length..]), timeout.Token);
        }
        catch (Exception error) when (error is WebSocketException or OperationCanceledException)
        {
            throw socket.HttpStatusCode == 0 ? ExplainFailure(error, usesProxy: proxy is WebProxy) : ExplainRefusal(socket);
        }
    }

    private static ConnectException ExplainRefusal(ClientWebSocket socket)
    {
        int status = (int)socket.HttpStatusCode;
        // Only the lab's server sends this header, so a 403 without it is somebody else's.
        bool isFiltered = status == 403 && socket.HttpResponseHeaders?.ContainsKey("KafkaQuiz-Tunnel") != true;
        return new ConnectException(isFiltered ? "filter" : $"{status}", $"HTTP {status}");
    }

    private static ConnectException ExplainFailure(Exception error, bool usesProxy)
    {
        string detail = error.GetBaseException().Message;
        var request = error.InnerException as HttpRequestException;
        if (request?.HttpRequestError == HttpRequestError.ProxyTunnelError)
        {
            // .NET 8 has the proxy's status only in the message.
            string status = Regex.Match(request.Message, @"'(\d{3})'").Groups[1].Value;
            return new ConnectException(status switch { "403" => "filter", "407" => "407", _ => "proxy.refused" }, $"HTTP {status}");
        }
        if (request?.InnerException is AuthenticationException && Regex.IsMatch(detail, "UntrustedRoot|PartialChain"))
            return new ConnectException("certificate.csharp", detail);
        if (request?.InnerException is AuthenticationException && Regex.IsMatch(detail, "NotTimeValid|NameMismatch"))
            return new ConnectException("certificate.invalid", detail);

        bool isUnreachable = request?.HttpRequestError is HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError;
        return new ConnectException(usesProxy && isUnreachable ? "proxy.unreachable" : "unreachable", detail);
    }

    /// <summary>
    /// HTTPS_PROXY for an https address, or else HTTP_PROXY; then ALL_PROXY; then the system's settings. .NET reads these variables too,
    /// but ignores an invalid address, and reads NO_PROXY differently from other tools.
    /// </summary>
    private static IWebProxy FindProxy(Uri url)
    {
        if (BypassesProxy(url)) return null;
        if ((Variable(url.Scheme + "_proxy") ?? Variable("all_proxy")) is not { } value) return HttpClient.DefaultProxy;

        bool isValid = Uri.TryCreate(value.Contains("://") ? value : "http://" + value, UriKind.Absolute, out var address);
        // The value may hold a password, so it is not repeated.
        if (!isValid || address.Scheme is not ("http" or "https" or "socks4" or "socks4a" or "socks5"))
            throw new ConnectException("proxy.invalid", "");

        var proxy = new WebProxy($"{address.Scheme}://{address.Authority}");
        if (address.UserInfo.Split(':', 2) is [var user, var password])
            proxy.Credentials = new NetworkCredential(Uri.UnescapeDataString(user), Uri.UnescapeDataString(password));
        return proxy;
    }

    private static bool BypassesProxy(Uri url)
    {
        string[] names = [$".{url.Host}", $".{url.Host}:{url.Port}"];
        var suffixes = (Variable("no_proxy") ?? "").Split(',').Select(entry => "." + entry.Trim().TrimStart('.'));
        return url.Host is "localhost" or "127.0.0.1" or "[::1]"
            || suffixes.Any(suffix => suffix == ".*" || names.Any(name => name.EndsWith(suffix, StringComparison.OrdinalIgnoreCase)));
    }

    private static string Variable(string name) =>
        new[] { name, name.ToUpperInvariant() }.Select(Environment.GetEnvironmentVariable).FirstOrDefault(value => value?.Length > 0);
}
