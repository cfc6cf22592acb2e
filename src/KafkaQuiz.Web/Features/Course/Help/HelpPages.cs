using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Course.Help;

/// <summary>Serves the guides, and the reference pages for instructors. The build copies them into the program's folder.</summary>
internal static partial class HelpPages
{
    private static readonly string Folder = Path.Combine(AppContext.BaseDirectory, "guides");

    private static readonly ConcurrentDictionary<(string Language, string Name), Guide> Parsed = new();

    public static void MapHelpPages(this IEndpointRouteBuilder site)
    {
        site.MapGet("/help", (HttpContext http) => TypedResults.LocalRedirect(http.User.IsInstructor() ? "/help/instructor" : "/help/learner"));
        site.MapGet("/help/{guide}", Show);
        site.MapGet("/help/reference/{page}", ShowReference);
        site.MapGet("/help/{language}/images/{file}", ShowImage);
    }

    /// <summary>One of <see cref="Guide.Names"/> in a language, or a page of <see cref="Guide.Reference"/>.</summary>
    public static Guide Load(string language, string name) => Parsed.GetOrAdd(
        (language, name),
        key => Guide.Parse(File.ReadAllText(Path.Combine(Folder, key.Language, key.Name + ".md")), key.Language));

    private static IResult Show(string guide)
    {
        if (!Guide.Names.Contains(guide)) return TypedResults.NotFound();
        return GuidePage.Render(new(guide, Load(Language.Current, guide)));
    }

    private static IResult ShowReference(string page)
    {
        if (!Guide.ReferenceNames.Contains(page)) return TypedResults.NotFound();
        return GuidePage.Render(new(Guide.Reference, Load(Guide.Reference, page)));
    }

    private static IResult ShowImage(HttpContext http, string language, string file)
    {
        if (language is not (Language.Korean or Language.English) || !ImageName().IsMatch(file)) return TypedResults.NotFound();
        string path = Path.Combine(Folder, language, "images", file);
        if (!File.Exists(path)) return TypedResults.NotFound();
        http.Response.Headers.CacheControl = "public, max-age=3600";
        return TypedResults.PhysicalFile(path, "image/png");
    }

    [GeneratedRegex(@"^[a-z0-9-]+\.png\z")]
    private static partial Regex ImageName();
}
