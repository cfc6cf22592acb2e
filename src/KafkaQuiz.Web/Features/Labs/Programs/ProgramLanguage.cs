using KafkaQuiz.Content.Labs.Programs;

namespace KafkaQuiz.Web.Features.Labs.Programs;

/// <summary>The language in which a learner does programming labs. Like the theme, it is a display setting in a cookie.</summary>
internal static class ProgramLanguage
{
    /// <summary>The language of the page's editor, and the default.</summary>
    public const string InEditor = "node";

    /// <summary>The query parameter of a lab's page that chooses another.</summary>
    public const string Parameter = "client";

    private const string CookieName = "kq.client";

    /// <returns>A key of <see cref="StarterProject.Languages"/>.</returns>
    public static string Get(HttpContext? http) =>
        Parse(http?.Request.Query[Parameter]) ?? Parse(http?.Request.Cookies[CookieName]) ?? InEditor;

    /// <summary>Keeps the request's choice, if it makes one, for the learner's other labs.</summary>
    public static void Remember(HttpContext http)
    {
        if (Parse(http.Request.Query[Parameter]) is { } language) http.KeepChoice(CookieName, language);
    }

    private static string? Parse(string? text) => StarterProject.Languages.Keys.FirstOrDefault(language => language == text);
}
