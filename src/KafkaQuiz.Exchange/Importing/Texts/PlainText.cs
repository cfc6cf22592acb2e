using System.Net;
using System.Text;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>
/// Writes plain text as HTML with the same lines and indentation. Indented code becomes a code block. So does text between fences, and
/// text between backquotes becomes inline code, since that is what authors mean by them.
/// </summary>
internal static partial class PlainText
{
    private const int TabWidth = 4;

    /// <summary>Trims a text, but keeps the indentation of the first of several lines.</summary>
    public static string Trim(string text)
    {
        string trimmed = text.Trim();
        if (!trimmed.Contains('\n', StringComparison.Ordinal))
            return trimmed;
        int firstLetter = text.Length - text.AsSpan().TrimStart().Length;
        return text[(text.LastIndexOf('\n', firstLetter) + 1)..].TrimEnd();
    }

    public static string ToHtml(string text)
    {
        string[] lines = text.Split('\n');
        var html = new StringBuilder();
        int position = 0;
        foreach (var (open, close) in CodeFences.Find(lines))
        {
            AppendLines(html, lines[position..open]);
            AppendCode(html, lines[(open + 1)..close], lines[open].Trim().Trim('`', '~', ' '));
            position = close + 1;
        }

        AppendLines(html, lines[position..]);
        return html.ToString();
    }

    /// <summary>Keeps indentation, and wide gaps such as the blank "(    )", from being collapsed.</summary>
    public static string KeepSpaces(string line) => WideSpace().Replace(
        line, spaces => new string(VisibleText.NoBreakSpace, spaces.Value.Sum(space => space == '\t' ? TabWidth : 1)));

    private static void AppendLines(StringBuilder html, string[] lines)
    {
        for (int start = 0; start < lines.Length;)
        {
            int end = start;
            while (end < lines.Length && !EndsCode(lines[end], isFirst: end == start))
                end++;
            end = Math.Max(end, start + 1);
            string[] run = lines[start..end];
            if (lines.Length > 1 && run.Any(line => Layout().IsMatch(line) && !IsSentence(line)))
                AppendCode(html, run, "");
            else
                html.AppendJoin("", run.Select(ToProse));
            start = end;
        }
    }

    private static bool EndsCode(string line, bool isFirst) => IsSentence(line) && (isFirst || !char.IsWhiteSpace(line[0]));

    // This only chooses the font: lines and indentation are kept either way.
    private static bool IsSentence(string line) =>
        line.AsSpan().TrimEnd() is [.., '?'] || InlineCode().IsMatch(line) || (Prose().IsMatch(line) && !CodeSign().IsMatch(line));

    private static string ToProse(string line) => string.IsNullOrWhiteSpace(line)
        ? "<p></p>"
        : InlineCode().Replace(KeepSpaces(WebUtility.HtmlEncode(line)), "<code>$2</code>") + "<br>";

    private static void AppendCode(StringBuilder html, string[] lines, string language) => html
        .Append("<pre><code class=\"language-").Append(WebUtility.HtmlEncode(language)).Append("\">")
        .Append(WebUtility.HtmlEncode(string.Join('\n', lines)))
        .Append("</code></pre>");

    [GeneratedRegex(@"(?<!`)(```|`)([^`]+)\1(?!`)")]
    private static partial Regex InlineCode();

    [GeneratedRegex(@"^[ \t]+| {3,}")]
    private static partial Regex WideSpace();

    // Indentation, or columns as in the output of a tool.
    [GeneratedRegex(@"^\s+\S|[^\s(](\t|   )\s*\S")]
    private static partial Regex Layout();

    [GeneratedRegex(@"[가-힣]|\w[.!]\s*$|^\s*[A-Z][a-z]+( [a-z]+){2}")]
    private static partial Regex Prose();

    [GeneratedRegex(@"[;{}=#]|//|[A-Za-z]\(")]
    private static partial Regex CodeSign();
}
