using KafkaQuiz.Data.Lti;
using Microsoft.Extensions.Primitives;
using SetCookieHeaderValue = Microsoft.Net.Http.Headers.SetCookieHeaderValue;

namespace KafkaQuiz.Web.Features.Lti.Embedding;

/// <summary>
/// Lets the site work in a frame of an LMS. A launch in a frame leaves a cookie that names its registration, and only requests with
/// that cookie may be framed, by that LMS alone. Under another site's page all cookies are partitioned (CHIPS): browsers keep such
/// cookies even where they block third-party cookies, and send them under that site only.
/// </summary>
internal static class EmbeddedRequests
{
    private const string RegistrationCookie = "kq.lms";
    private const string PartitionCookie = "kq.partitioned";
    private const string Partitioned = "Partitioned";

    /// <summary>Keeps the response's cookies in the frame's partition, if the request came from one.</summary>
    public static void KeepPartition(this HttpContext http)
    {
        if (http.Request.Cookies.ContainsKey(PartitionCookie) && Destination(http) != "document") PartitionCookies(http);
    }

    /// <summary>The registration of the LMS that launched this frame; null outside such a frame.</summary>
    public static Guid? FindEmbeddingLms(this HttpContext http) =>
        http.IsInFrame() && Guid.TryParse(http.Request.Cookies[RegistrationCookie], out var id) ? id : null;

    /// <summary>Whether the browser says that it loads this page into a frame.</summary>
    public static bool IsInFrame(this HttpContext http) => Destination(http) is "iframe" or "frame";

    /// <summary>Whether the page is shown inside an LMS that launched it.</summary>
    public static bool IsEmbedded(this HttpContext http) => http.IsInFrame() && http.Request.Cookies.ContainsKey(RegistrationCookie);

    /// <summary>Marks the browser's frames under the present top-level site as launched by this LMS.</summary>
    public static void BeginEmbedding(this HttpContext http, LtiRegistration registration)
    {
        var options = new CookieOptions { HttpOnly = true, IsEssential = true, SameSite = SameSiteMode.Lax, Secure = http.Request.IsHttps };
        http.Response.Cookies.Append(RegistrationCookie, registration.Id.ToString(), options);
        // Within one site the ordinary cookies work, and a partitioned twin of each would be sent along with it.
        if (http.Request.Headers["Sec-Fetch-Site"] != "cross-site") return;
        http.Response.Cookies.Append(PartitionCookie, "1", options);
        PartitionCookies(http);
    }

    private static string? Destination(HttpContext http) => http.Request.Headers["Sec-Fetch-Dest"];

    private static void PartitionCookies(HttpContext http) => http.Response.OnStarting(() =>
    {
        var headers = http.Response.Headers;
        if (!SetCookieHeaderValue.TryParseList([.. headers.SetCookie.OfType<string>()], out var cookies)) return Task.CompletedTask;
        foreach (var cookie in cookies)
        {
            cookie.SameSite = Microsoft.Net.Http.Headers.SameSiteMode.None;
            cookie.Secure = true;
            if (!cookie.Extensions.Contains(Partitioned)) cookie.Extensions.Add(Partitioned);
        }

        headers.SetCookie = new StringValues([.. cookies.Select(cookie => cookie.ToString())]);
        return Task.CompletedTask;
    });
}
