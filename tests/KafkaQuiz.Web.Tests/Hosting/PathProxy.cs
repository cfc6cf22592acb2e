using System.Net;
using Microsoft.AspNetCore.Mvc.Testing.Handlers;

namespace KafkaQuiz.Web.Tests.Hosting;

/// <summary>
/// The way from a browser to a site under a path. Tests write addresses from <c>/</c>, as for any site, and this adds the path. A
/// redirect that leaves the path fails the test.
/// </summary>
internal sealed class PathProxy(string path) : DelegatingHandler
{
    public static HttpClient CreateClient(TestSite site, Uri address, CookieContainer cookies)
    {
        // The cookie jar must see the address as the browser has it, so the path is stripped after it.
        List<DelegatingHandler> handlers = [new PathProxy(site.PathPrefix), new CookieContainerHandler(cookies)];
        if (site.ProxyStripsPath) handlers.Add(new Stripping(site.PathPrefix));
        return site.CreateDefaultClient(address, [.. handlers]);
    }

    /// <summary>True if a root-relative address has the path exactly once.</summary>
    public static bool IsUnder(string path, string address) =>
        address.StartsWith(path + "/", StringComparison.Ordinal) && !address.StartsWith(path + path + "/", StringComparison.Ordinal);

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var asked = request.RequestUri!;
        if (!IsUnder(path, asked.AbsolutePath + "/")) request.RequestUri = new Uri(asked, path + asked.PathAndQuery);
        var response = await base.SendAsync(request, cancellationToken);
        if (response.Headers.Location is { } location && new Uri(asked, location) is var next && next.Host == asked.Host)
            Assert.True(IsUnder(path, next.AbsolutePath), $"{asked} redirects to {location}");
        return response;
    }

    private sealed class Stripping(string path) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var asked = request.RequestUri!;
            request.RequestUri = new Uri(asked, "/" + asked.PathAndQuery[path.Length..].TrimStart('/'));
            var response = await base.SendAsync(request, cancellationToken);
            request.RequestUri = asked;
            return response;
        }
    }
}
