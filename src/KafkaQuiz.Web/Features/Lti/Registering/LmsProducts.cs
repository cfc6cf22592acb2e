namespace KafkaQuiz.Web.Features.Lti.Registering;

/// <summary>The issuer and the endpoints of an LMS.</summary>
internal sealed record PlatformEndpoints(string Issuer, string AuthorizationUrl, string TokenUrl, string KeysUrl);

/// <summary>The LMS products whose endpoints follow from the address of the site.</summary>
internal static class LmsProducts
{
    public const string CanvasCloud = "canvas-cloud";
    public const string Canvas = "canvas";
    public const string Moodle = "moodle";
    public const string Other = "other";

    /// <summary>Self-hosted sites use it too, unless their operator changed it.</summary>
    private const string CanvasIssuer = "https://canvas.instructure.com";

    /// <summary>The top-level folders of Moodle that contain pages.</summary>
    private static readonly string[] MoodleFolders =
    [
        "admin", "ai", "auth", "backup", "badges", "blocks", "blog", "cache", "calendar", "cohort", "comment", "communication",
        "competency", "contentbank", "course", "enrol", "files", "filter", "grade", "group", "h5p", "local", "login", "message", "mnet",
        "mod", "my", "notes", "payment", "plagiarism", "portfolio", "question", "rating", "report", "reportbuilder", "repository",
        "search", "sms", "tag", "theme", "user", "webservice",
    ];

    public static bool IsKnown(string product) => product is CanvasCloud or Canvas or Moodle or Other;

    /// <param name="product">One of the constants.</param>
    /// <param name="site">Without a final slash. Moodle may be installed under a path.</param>
    public static PlatformEndpoints Endpoints(string product, string site) => product switch
    {
        CanvasCloud => CanvasCloudEndpoints(site),
        Canvas => CanvasEndpoints(CanvasIssuer, site),
        Moodle => new(site, $"{site}/mod/lti/auth.php", $"{site}/mod/lti/token.php", $"{site}/mod/lti/certs.php"),
        _ => new("", "", "", ""),
    };

    /// <summary>The address of the installation, from an address that may have been copied from any of its pages.</summary>
    /// <param name="product">One of the constants.</param>
    /// <param name="address">One that <see cref="PlatformOrigins.ReadOrigin"/> accepts.</param>
    public static string ReadSite(string product, string address)
    {
        string origin = PlatformOrigins.ReadOrigin(address)!;
        if (product != Moodle) return origin;

        // Moodle may be installed under a path. What follows it is a script, perhaps in one of Moodle's folders, or the dashboard.
        string[] segments = new Uri(address).AbsolutePath.Split('/', StringSplitOptions.RemoveEmptyEntries);
        bool isPage = segments.Any(IsScript) || segments is [.., "my"];
        var installation = isPage ? segments.TakeWhile(segment => !IsScript(segment) && !MoodleFolders.Contains(segment)) : segments;
        return string.Join('/', installation.Prepend(origin));

        static bool IsScript(string segment) => segment.EndsWith(".php", StringComparison.Ordinal);
    }

    /// <summary>Hosts that the product uses besides the institution's own.</summary>
    public static string[] SharedOrigins(string product, string site)
    {
        if (product != CanvasCloud) return [];
        var endpoints = CanvasCloudEndpoints(site);
        return [endpoints.Issuer, PlatformOrigins.ReadOrigin(endpoints.TokenUrl)!];
    }

    public static bool IsCanvas(string product) => product is CanvasCloud or Canvas;

    /// <summary>The test and beta sites, such as <c>school.beta.instructure.com</c>, have their own issuer and keys.</summary>
    private static PlatformEndpoints CanvasCloudEndpoints(string site)
    {
        string environment = new Uri(site).Host.Split('.') switch
        {
            [_, .., "test", "instructure", "com"] => "test.",
            [_, .., "beta", "instructure", "com"] => "beta.",
            _ => "",
        };
        return CanvasEndpoints($"https://canvas.{environment}instructure.com", $"https://sso.{environment}canvaslms.com");
    }

    private static PlatformEndpoints CanvasEndpoints(string issuer, string host) =>
        new(issuer, $"{host}/api/lti/authorize_redirect", $"{host}/login/oauth2/token", $"{host}/api/lti/security/jwks");
}
