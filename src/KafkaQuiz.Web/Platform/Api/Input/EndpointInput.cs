using System.Reflection;
using System.Text;
using System.Text.Json;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Http.Metadata;

namespace KafkaQuiz.Web.Platform.Api.Input;

/// <summary>Metadata of every API endpoint: it compares a request with the input that the handler's signature declares.</summary>
internal sealed class EndpointInput
{
    /// <summary>Found at the first call, so that the server starts without reflecting on every handler.</summary>
    private QueryCheck? _query;

    /// <returns>The refusal of the call; null if it may go on.</returns>
    public async ValueTask<IResult?> CheckAsync(HttpContext http, JsonSerializerOptions serializer)
    {
        var endpoint = (RouteEndpoint)http.GetEndpoint()!;
        var report = new InputReport();
        _query ??= new QueryCheck(endpoint.Metadata.GetMetadata<MethodInfo>()!, endpoint.RoutePattern);
        _query.Check(http.Request.Query, report);

        var accepts = endpoint.Metadata.GetMetadata<IAcceptsMetadata>();
        try
        {
            if (accepts is { RequestType: { } type })
            {
                // ASP.NET Core answers 415 for a body of another media type.
                if (HasBody(http) && !http.Request.HasJsonContentType()) return null;
                http.Features.Set(new BodyCheck(serializer, report).Check(await ReadJsonAsync(http), type, accepts.IsOptional));
            }
            else if (HasBody(http) && !IsUpload(endpoint))
            {
                BodyCheck.RefuseAll(await ReadBodyAsync(http), report);
            }
        }
        catch (IOException error)
        {
            // The body is too large or was cut off, which is no failure of the server.
            return TypedResults.StatusCode((error as BadHttpRequestException)?.StatusCode ?? StatusCodes.Status400BadRequest);
        }

        return report.ToRefusal();
    }

    private static bool HasBody(HttpContext http) => http.Features.Get<IHttpRequestBodyDetectionFeature>()?.CanHaveBody == true;

    /// <summary>A handler that takes a large body and binds none reads the stream itself.</summary>
    private static bool IsUpload(Endpoint endpoint) => endpoint.Metadata.GetMetadata<BodyLimit>() is not null;

    /// <summary>Reads the body, and leaves a copy in the request for the handler.</summary>
    private static async Task<ArraySegment<byte>> ReadBodyAsync(HttpContext http)
    {
        if (!HasBody(http)) return ArraySegment<byte>.Empty;
        using var buffer = new MemoryStream();
        await http.Request.Body.CopyToAsync(buffer, http.RequestAborted);
        byte[] bytes = buffer.ToArray();
        http.Request.Body = new MemoryStream(bytes);
        return bytes;
    }

    /// <summary>The same for JSON, as UTF-8 without a byte order mark.</summary>
    private static async Task<ArraySegment<byte>> ReadJsonAsync(HttpContext http)
    {
        var bytes = await ReadBodyAsync(http);
        var contentType = bytes.Count == 0 ? null : http.Request.GetTypedHeaders().ContentType;
        if (contentType is { Charset.HasValue: true } && !contentType.Charset.Equals("utf-8", StringComparison.OrdinalIgnoreCase))
        {
            // The binding fails with 500 for a charset that it does not know, such as "utf8". JSON is UTF-8 by default (RFC 8259).
            byte[] converted = contentType.Encoding is { } charset ? Encoding.UTF8.GetBytes(charset.GetString(bytes)) : [.. bytes];
            http.Request.Body = new MemoryStream(converted);
            http.Request.ContentType = contentType.MediaType.Value;
            bytes = converted;
        }

        return bytes.AsSpan().StartsWith(Encoding.UTF8.Preamble) ? bytes[Encoding.UTF8.Preamble.Length..] : bytes;
    }
}
