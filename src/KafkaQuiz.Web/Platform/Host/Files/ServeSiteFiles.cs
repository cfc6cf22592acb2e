using Microsoft.Net.Http.Headers;

namespace KafkaQuiz.Web.Platform.Host.Files;

/// <summary>Before routing: a file needs no session, counts against no rate limit, and is open during a closed-book exam.</summary>
internal sealed class ServeSiteFiles(RequestDelegate next, SiteFiles files)
{
    /// <summary>The best first. Browsers offer Brotli only over HTTPS and to their own machine.</summary>
    private static readonly string[] Encodings = ["br", "gzip"];

    public Task InvokeAsync(HttpContext http) =>
        HttpMethods.IsGet(http.Request.Method) && files.Find(http.Request.Path.Value ?? "") is { } file
            ? SendAsync(http, file)
            : next(http);

    private static Task SendAsync(HttpContext http, SiteFile file)
    {
        bool neverChanges = file.IsFont || http.Request.Path.Value!.Contains(file.Fingerprint, StringComparison.OrdinalIgnoreCase);
        string? encoding = file.IsFont ? null : ChooseEncoding(http.Request);

        var headers = http.Response.Headers;
        headers.CacheControl = neverChanges ? "public, max-age=31536000, immutable" : "no-cache";
        headers.Vary = HeaderNames.AcceptEncoding;
        headers.ContentEncoding = encoding;

        // Weak, because all encodings share it.
        var tag = new EntityTagHeaderValue($"\"{file.Fingerprint}\"", isWeak: true);
        return TypedResults.Bytes(file.GetContent(encoding), file.ContentType, entityTag: tag).ExecuteAsync(http);
    }

    private static string? ChooseEncoding(HttpRequest request)
    {
        var accepted = request.GetTypedHeaders().AcceptEncoding;
        return Encodings.FirstOrDefault(encoding =>
            accepted.Any(offer => offer.Quality != 0 && offer.Value.Equals(encoding, StringComparison.OrdinalIgnoreCase)));
    }
}
