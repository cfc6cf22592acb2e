using KafkaQuiz.Data.Accounts;

namespace KafkaQuiz.Web.Features.Lti.Embedding;

/// <summary>
/// A random value that ties a launch to the browser that began it. Without it, anybody could sign a stranger's browser in to their own
/// account, or have their own LMS identity linked to the stranger's.
/// </summary>
internal static class BrowserCookie
{
    public const string Name = "kq.lti";

    /// <returns>A hash of the browser's value; null if it sent none.</returns>
    public static string? Find(HttpContext http) => http.Request.Cookies[Name] is { Length: > 0 } value ? Hash(value) : null;

    /// <summary>The same, with a new value where there is none. An existing one stays, since launches may run in several tabs.</summary>
    public static string FindOrCreate(HttpContext http, Settings settings)
    {
        if (Find(http) is { } existing) return existing;
        string value = Secret.Create();
        Write(http, settings, value);
        return Hash(value);
    }

    public static void Write(HttpContext http, Settings settings, string value)
    {
        bool isSecure = http.Request.IsHttps || settings.PublicUrl?.Scheme == Uri.UriSchemeHttps;
        // The LMS posts the token from another site, and browsers accept SameSite=None with Secure only.
        var sameSite = isSecure ? SameSiteMode.None : SameSiteMode.Unspecified;
        http.Response.Cookies.Append(Name, value, new() { HttpOnly = true, IsEssential = true, Secure = isSecure, SameSite = sameSite });
    }

    private static string Hash(string value) => Convert.ToBase64String(Secret.Hash(value));
}
