using System.Net;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using KafkaQuiz.Web.Tests.Features.Classes;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Template;
using Microsoft.Extensions.DependencyInjection;

namespace KafkaQuiz.Web.Tests.Hosting;

/// <summary>Applies a check to the pages of a site. It follows links, and opens each route until somebody has been served by it.</summary>
internal sealed class PageCrawl(ClassPeople people, Func<IDocument, IEnumerable<string>> findViolations)
{
    private const string Origin = "http://localhost";

    private readonly HtmlParser _parser = new();

    private readonly List<RouteEndpoint> _routes =
    [
        .. people.Site.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            .Where(route => route.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") == true)
            .Where(route => route.RoutePattern.RawText!.StartsWith('/'))
            .Where(route => !route.RoutePattern.RawText!.StartsWith("/api/", StringComparison.Ordinal))
            .OrderBy(route => route.RoutePattern.Parameters.Count),
    ];

    public HashSet<string> Served { get; } = [];

    public SortedSet<string> Violations { get; } = new(StringComparer.Ordinal);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private IEnumerable<string> AddressesWithoutParameters =>
        _routes.Where(route => route.RoutePattern.Parameters.Count == 0).Select(route => route.RoutePattern.RawText!)
            .Where(address => !Served.Contains(address.TrimEnd('/')) && !Path.HasExtension(address));

    /// <summary>The attributes that hold an address on this host, each with that address from the root.</summary>
    public static IEnumerable<(IAttr Attribute, string Target)> FindAddresses(IDocument page)
    {
        foreach (var attribute in page.All.SelectMany(element => element.Attributes))
        {
            // Every attribute counts but those for text. A return address in a field goes back to the server, which expects no path.
            if (attribute.Name is "value" or "title" or "alt" or "placeholder" or "aria-label") continue;
            string value = attribute.Value;
            string target = value.StartsWith(Origin + "/", StringComparison.Ordinal) ? value[Origin.Length..] : value;
            if (target.StartsWith('/')) yield return (attribute, target);
        }
    }

    public async Task RunAsync()
    {
        var made = await people.ClassAsync();
        string classPage = $"/classes/{made.Class.Id}";

        await FollowLinksAsync(people[Who.Visitor], ["/", "/sign-in", "/sign-up", "/no-such-page"]);
        await FollowLinksAsync(people[Who.Learner], ["/", classPage]);
        await FollowLinksAsync(people[Who.Instructor], ["/", classPage]);
        await FollowLinksAsync(people[Who.Administrator], AddressesWithoutParameters);
    }

    private async Task FollowLinksAsync(TestBrowser browser, IEnumerable<string> starts)
    {
        var waiting = new Queue<string>(starts);
        HashSet<string> tried = [];
        while (waiting.TryDequeue(out string? address))
        {
            foreach (string link in await OpenAsync(browser, address))
            {
                // The pages of a class differ by role, so every role opens them.
                string route = FindRoute(link);
                bool isNew = !Served.Contains(route) || route.StartsWith("/classes/{", StringComparison.Ordinal);
                if (isNew && tried.Add(route)) waiting.Enqueue(link);
            }
        }
    }

    /// <returns>The links of the page, without the site's path.</returns>
    private async Task<IEnumerable<string>> OpenAsync(TestBrowser browser, string address)
    {
        var url = new Uri(address, UriKind.Relative);
        using var response = await browser.Http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, Token);
        string route = FindRoute(address);
        if (response.StatusCode == HttpStatusCode.OK) Served.Add(route);
        if (response.StatusCode == HttpStatusCode.InternalServerError) Violations.Add($"{route}: 500");
        if (response.Content.Headers.ContentType?.MediaType != "text/html") return [];

        var page = _parser.ParseDocument(await response.Content.ReadAsStringAsync(Token));
        Violations.UnionWith(findViolations(page).Select(violation => $"{route}: {violation}"));

        string prefix = people.Site.PathPrefix;
        return FindAddresses(page)
            .Where(link => link.Attribute.Name is "href" or "src")
            .Where(link => prefix.Length == 0 || PathProxy.IsUnder(prefix, link.Target))
            .Select(link => link.Target[prefix.Length..].Split('#')[0]);
    }

    private string FindRoute(string address)
    {
        string path = address.Split('?')[0];
        var route = _routes.Find(route => new TemplateMatcher(new RouteTemplate(route.RoutePattern), []).TryMatch(path, []));
        return route?.RoutePattern.RawText!.TrimEnd('/') ?? path;
    }
}
