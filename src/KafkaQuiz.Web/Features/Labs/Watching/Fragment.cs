using KafkaQuiz.Web.Platform.Host.Paths;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;

namespace KafkaQuiz.Web.Features.Labs.Watching;

/// <summary>A component as HTML, for pages that are open: outside a request's own rendering.</summary>
internal static class Fragment
{
    /// <summary>For an event stream. Streams pass through the host unchanged, so the addresses get the site's path here.</summary>
    public static async Task<string> RenderAsync(IServiceProvider services, RenderFragment content) =>
        HtmlAddresses.AddPath(await ToHtmlAsync(services, content), services.GetRequiredService<Settings>().SitePath);

    /// <summary>As a response of its own, which gets the site's path like any page.</summary>
    public static async Task<IResult> ToResultAsync(IServiceProvider services, RenderFragment content) =>
        TypedResults.Content(await ToHtmlAsync(services, content), "text/html; charset=utf-8");

    /// <summary>One renderer a fragment: it keeps all that it ever rendered, and a page may be open for hours.</summary>
    private static async Task<string> ToHtmlAsync(IServiceProvider services, RenderFragment content)
    {
        await using var renderer = new HtmlRenderer(services, services.GetRequiredService<ILoggerFactory>());
        // Without a layout, this component only renders its content.
        var given = ParameterView.FromDictionary(new Dictionary<string, object?>(1) { [nameof(LayoutView.ChildContent)] = content });
        return await renderer.Dispatcher.InvokeAsync(async () => (await renderer.RenderComponentAsync<LayoutView>(given)).ToHtmlString());
    }
}
