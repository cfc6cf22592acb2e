using System.Net;
using System.Text;
using Microsoft.AspNetCore.Components;

namespace KafkaQuiz.Web.Features.Search;

/// <summary>The part of a text that shows why it was found.</summary>
internal static class Excerpt
{
    private const int Length = 180;
    private const int LengthBeforeMatch = 40;

    /// <summary>Whole words around the first match, or the beginning if only the title or the other language matched.</summary>
    public static string Cut(string text, IEnumerable<SearchTerm> terms)
    {
        if (text.Length <= Length) return text;
        int first = FindAll(text, terms).FirstOrDefault().Start;
        int start = text.LastIndexOf(' ', Math.Max(0, first - LengthBeforeMatch)) + 1;
        int end = text.IndexOf(' ', Math.Min(text.Length, start + Length));
        return (start > 0 ? "… " : "") + (end < 0 ? text[start..] : text[start..end] + " …");
    }

    /// <summary>The text as HTML, with its matches marked.</summary>
    public static MarkupString Mark(string text, IEnumerable<SearchTerm> terms)
    {
        var html = new StringBuilder();
        int written = 0;
        foreach (var (start, end) in FindAll(text, terms))
        {
            if (start < written) continue;
            html.Append(WebUtility.HtmlEncode(text[written..start]));
            html.Append("<mark>").Append(WebUtility.HtmlEncode(text[start..end])).Append("</mark>");
            written = end;
        }

        return new(html.Append(WebUtility.HtmlEncode(text[written..])).ToString());
    }

    private static List<(int Start, int End)> FindAll(string text, IEnumerable<SearchTerm> terms)
    {
        string lowerCase = text.ToLowerInvariant();
        return [.. terms.SelectMany(term => term.FindIn(lowerCase)).Order()];
    }
}
