using KafkaQuiz.Credentials.Keys;
using KafkaQuiz.Web.Features.Completion.Pages;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>What wallets and validators fetch, from whatever site they run on: the issuer's keys, the lists of revoked badges, and badges whose number they were given.</summary>
internal static class IssuerEndpoints
{
    private const string List = CertificateAddress.Lists + "{list:int}";
    private const string Badge = CertificateAddress.Checks + "/{number}" + CertificateAddress.OfBadge;

    public static void Map(IEndpointRouteBuilder site)
    {
        var settings = site.ServiceProvider.GetRequiredService<Settings>();
        // Also under a path: badges that were issued while the site had the whole host name the host as their issuer.
        MapDocument(site, WebDid.Path, WebDid.Of(settings.PublicUrl is { } url ? new Uri(url, "/") : null));
        if (!settings.SitePath.IsRoot) MapDocument(site, WebDid.PathUnderPrefix, WebDid.Of(settings.PublicUrl));
        site.MapGet(List, StatusAsync);
        site.MapGet(Badge, BadgeAsync).RequireRateLimiting(RateLimits.Costly);
        foreach (var address in (string[])[List, Badge]) site.MapMethods(address, [HttpMethods.Options], MayAskAsync);
    }

    private static void MapDocument(IEndpointRouteBuilder site, string address, string? did)
    {
        site.MapGet(address, (HttpContext http, IssuerKeys keys, CancellationToken cancellationToken) =>
            DocumentAsync(http, did, keys, cancellationToken));
        site.MapMethods(address, [HttpMethods.Options], MayAskAsync);
    }

    private static async Task<Results<ContentHttpResult, NotFound>> DocumentAsync(
        HttpContext http, string? did, IssuerKeys keys, CancellationToken cancellationToken) =>
        did is not null
            ? ForEverybody(http, WebDid.Document(did, await keys.PublishedAsync(cancellationToken)).ToJsonString())
            : TypedResults.NotFound();

    private static async Task<Results<ContentHttpResult, NotFound>> StatusAsync(
        HttpContext http, int list, StatusLists lists, CancellationToken cancellationToken) =>
        await lists.FindAsync(list, cancellationToken) is { } found ? ForEverybody(http, found) : TypedResults.NotFound();

    private static async Task<Results<FileContentHttpResult, NotFound>> BadgeAsync(
        HttpContext http, string number, CheckCertificate check, CertificateFiles files, CancellationToken cancellationToken)
    {
        http.Response.Headers.AccessControlAllowOrigin = "*";
        // It names a person, as the page of the certificate does.
        http.Response.Headers["X-Robots-Tag"] = "noindex";
        return await CertificatePages.FileAsync(await check.InForceAsync(number, cancellationToken), files.BadgeAsync, "json", "application/json", cancellationToken);
    }

    /// <summary>Browsers ask first whether a script of another site may send headers such as Cache-Control, with which verifiers get past their caches.</summary>
    private static Task MayAskAsync(HttpContext http)
    {
        var headers = http.Response.Headers;
        headers.AccessControlAllowOrigin = "*";
        headers.AccessControlAllowHeaders = "*";
        headers.AccessControlMaxAge = "86400";
        http.Response.StatusCode = StatusCodes.Status204NoContent;
        return Task.CompletedTask;
    }

    private static ContentHttpResult ForEverybody(HttpContext http, string document)
    {
        http.Response.Headers.AccessControlAllowOrigin = "*";
        http.Response.Headers.CacheControl = "public, max-age=300";
        return TypedResults.Text(document, "application/json");
    }
}
