using Microsoft.AspNetCore.Mvc;

namespace KafkaQuiz.Web.Platform.TimeZones;

/// <summary>
/// Learns the reader's time zone: from the browser, by <c>js/site.js</c>, or from the form of the page <c>/time-zone</c>, which works without a
/// script. The zone is a cookie, so that the server writes the reader's own times into the first byte of a page.
/// </summary>
internal static class ZoneSwitch
{
    public const string CookieName = "kq.time-zone";

    /// <summary>The value of the form that gives the choice back to the browser.</summary>
    public const string Browser = "browser";

    /// <summary>Before the zone in the cookie where a script found it; a choice stands alone and no script changes it.</summary>
    private const string Found = "browser:";

    public static void UseReaderZone(this IApplicationBuilder app) => app.Use(async (http, next) =>
    {
        ReaderZone.Current = Read(http.Request.Cookies[CookieName]) ?? ReaderZone.Default;
        await next(http);
    });

    // Anti-forgery is left out as in LanguageSwitch: the worst a foreign page achieves is another clock.
    public static void MapZoneSwitch(this IEndpointRouteBuilder routes)
    {
        routes.MapGet("/time-zone", RazorComponentResult (string? returnUrl) => ZonePage.Render(new(returnUrl)));
        routes.MapPost("/time-zone", Handle).DisableAntiforgery().ExcludeFromDescription();
    }

    private static ReaderZone? Read(string? cookie)
    {
        var isFound = cookie?.StartsWith(Found, StringComparison.Ordinal) == true;
        return ReaderZone.Find(isFound ? cookie![Found.Length..] : cookie) is { } zone
            ? new(zone, isFound ? ReaderZone.Origin.Browser : ReaderZone.Origin.Chosen)
            : null;
    }

    /// <param name="to">An identifier of the IANA database, or <see cref="Browser"/>.</param>
    /// <param name="found">Set by the script: the zone is the browser's own, not a choice.</param>
    private static Results<RedirectHttpResult, BadRequest> Handle(HttpContext http, [FromForm] string? to, [FromForm] string? found, [FromForm] string? returnUrl)
    {
        if (to == Browser)
        {
            http.Response.Cookies.Delete(CookieName);
            return LocalUrl.Redirect(returnUrl);
        }

        if (ReaderZone.Find(to) is null) return TypedResults.BadRequest();
        http.KeepChoice(CookieName, found is null ? to! : Found + to);
        return LocalUrl.Redirect(returnUrl);
    }
}
