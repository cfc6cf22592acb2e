using System.Collections.Concurrent;
using System.IO.Compression;
using System.Text;
using System.Text.RegularExpressions;
using KafkaQuiz.Web.Platform.Api.Document;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Diagnostics;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Platform.Api;

/// <summary>
/// Checks every API call that a test site serves against the OpenAPI document. The site reports the violations when it is disposed,
/// so that a violation never changes the response that a test sees.
/// </summary>
internal sealed partial class ContractMonitor : IStartupFilter
{
    private static readonly Lock Gate = new();

    /// <summary>All sites have the same routes, so the first one's document serves the whole run.</summary>
    private static Task<ApiContract>? sharedContract;

    private readonly ConcurrentDictionary<string, bool> _violations = new(StringComparer.Ordinal);

    private volatile bool _expectsWrongRequests;

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Use((http, serve) => IsApiCall(http.Request) ? ObserveAsync(http, serve, app.ApplicationServices) : serve(http));
        next(app);
    };

    public IDisposable ExpectWrongRequests()
    {
        _expectsWrongRequests = true;
        return new WrongRequestScope(this);
    }

    public void AssertNoViolations()
    {
        var violations = _violations.Keys.Order(StringComparer.Ordinal).ToList();
        _violations.Clear();
        Assert.True(violations.Count == 0, "These calls contradict the OpenAPI document (see docs/reference/api.md):\n" + string.Join('\n', violations));
    }

    private static bool IsApiCall(HttpRequest request) => request.Path.StartsWithSegments("/api/v1") && !HttpMethods.IsHead(request.Method);

    private static Task<ApiContract> GetContractAsync(IServiceProvider services)
    {
        lock (Gate)
            return sharedContract ??=
                Task.FromResult(new ApiContract(Encoding.UTF8.GetString(services.GetRequiredService<ApiDocument>().Json)));
    }

    private static bool IsJson(string? contentType) => contentType?.Contains("json", StringComparison.Ordinal) == true;

    private static ApiBody ToBody(string? contentType, CopyingStream body, string? encoding = null)
    {
        using var bytes = new MemoryStream(body.ToArray());
        using Stream decoded = encoding switch
        {
            "gzip" => new GZipStream(bytes, CompressionMode.Decompress),
            "br" => new BrotliStream(bytes, CompressionMode.Decompress),
            _ => bytes,
        };
        using var reader = new StreamReader(decoded);
        var mediaType = contentType?.Split(';')[0] ?? (body.WasUsed ? "application/octet-stream" : null);
        return new ApiBody(mediaType, reader.ReadToEnd());
    }

    private static string? RouteOf(HttpContext http)
    {
        var endpoint = http.GetEndpoint() ?? http.Features.Get<IExceptionHandlerFeature>()?.Endpoint;
        return endpoint is RouteEndpoint route ? Constraint().Replace("/" + route.RoutePattern.RawText!.Trim('/'), "") : null;
    }

    [GeneratedRegex(@"(?<=\{\w+):[^}]+")]
    private static partial Regex Constraint();

    private async Task ObserveAsync(HttpContext http, RequestDelegate serve, IServiceProvider services)
    {
        // Before the call, while the site is sure to be running.
        var contract = await GetContractAsync(services);
        var isWrongOnPurpose = _expectsWrongRequests;
        var (request, response) = (http.Request, http.Response);
        var originalResponse = http.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        await using var requestBody = new CopyingStream(request.Body, () => IsJson(request.ContentType));
        await using var responseBody = new CopyingStream(response.Body, () => IsJson(response.ContentType));
        request.Body = requestBody;
        response.Body = responseBody;
        try
        {
            await serve(http);
            if (response.BodyWriter.UnflushedBytes > 0)
                await response.BodyWriter.FlushAsync(CancellationToken.None);
        }
        finally
        {
            http.Features.Set(originalResponse);
        }

        // A client that went away got no whole response.
        if (http.RequestAborted.IsCancellationRequested || response.StatusCode == StatusCodes.Status499ClientClosedRequest)
            return;
        var exchange = new ApiExchange(
            request.Method,
            RouteOf(http),
            [.. request.Query.Keys],
            ToBody(request.ContentType, requestBody),
            response.StatusCode,
            ToBody(response.ContentType, responseBody, response.Headers.ContentEncoding))
        {
            IsWrongOnPurpose = isWrongOnPurpose,
        };
        foreach (var violation in contract.Check(exchange))
            _violations.TryAdd(violation, true);
    }

    private sealed class WrongRequestScope(ContractMonitor monitor) : IDisposable
    {
        public void Dispose() => monitor._expectsWrongRequests = false;
    }
}
