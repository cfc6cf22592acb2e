namespace KafkaQuiz.Web.Features.Course;

/// <summary>
/// Where the site serves its own Compose files. Notes and lab pages name them at the site's default address, which stands for the
/// address at which the reader reaches the site.
/// </summary>
internal static class ComposeAddress
{
    public const string Folder = "/labs/compose/";

    private const string AsWritten = "http://localhost:5080" + Folder;

    /// <summary>Markdown whose download commands work for whoever makes the request.</summary>
    public static string Fill(string markdown, Settings settings, HttpRequest request) =>
        markdown.Replace(AsWritten, PublicAddress.Of(settings, request, Folder), StringComparison.Ordinal);
}
