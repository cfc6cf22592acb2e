using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>The Compose files of chapters 6 and 8. They are open to all, because curl has no session.</summary>
internal static class ComposeFiles
{
    public static void MapComposeFiles(this IEndpointRouteBuilder site)
    {
        site.MapGet(ComposeAddress.Folder + "ch06.yaml", () => Send("ch06.yaml")).ExcludeFromDescription();
        site.MapGet(ComposeAddress.Folder + "ch08.yaml", () => Send("ch08.yaml")).ExcludeFromDescription();
    }

    // As plain text, so that a browser shows the file instead of saving it.
    private static IResult Send(string name) =>
        Results.Stream(typeof(ComposeFiles).Assembly.GetManifestResourceStream($"compose/{name}")!, "text/plain; charset=utf-8");
}
