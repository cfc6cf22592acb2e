using System.Text;
using System.Text.RegularExpressions;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>The formatting of a piece of text.</summary>
internal readonly record struct TextStyle(string? Link, bool IsBold, bool IsItalic, bool IsStruck, bool IsCode);

/// <summary>Writes one line of formatted text as Markdown.</summary>
/// <param name="isStrict">
/// Whether to escape all punctuation and to shield every delimiter from its neighbours. Otherwise only what Markdown usually changes is
/// escaped, which is easier to read in the editor.
/// </param>
internal sealed partial class MarkdownLine(bool isStrict)
{
    // Invisible, and neither a space nor punctuation, so a delimiter beside it can always open or close.
    private const string WordJoiner = "\u2060";

    // From the outside in: what ends each kind of formatting, or null if the style does not have it.
    private static readonly Func<TextStyle, string?>[] closers =
    [
        style => style.Link is null ? null : $"](<{style.Link}>)",
        style => style.IsStruck ? "~~" : null,
        style => style.IsBold ? "**" : null,
        style => style.IsItalic ? "*" : null,
        style => style.IsCode ? "`" : null,
    ];

    private readonly List<(string Text, TextStyle Style)> runs = [];

    /// <summary>A run of backquotes that is longer than any in the code.</summary>
    public static string Fence(string code, int minimum) =>
        new('`', Backquotes().Matches(code).Select(run => run.Length + 1).Append(minimum).Max());

    public void Add(string text, TextStyle style) => runs.Add((text, style));

    /// <summary>Returns the line and begins the next.</summary>
    public string Take()
    {
        string line = Write(0, runs.Count, 0).TrimEnd();
        runs.Clear();
        string indentation = string.Concat(Enumerable.Repeat("&nbsp;", VisibleText.Indentation(line)));
        return indentation + BlockStart().Replace(SingleNoBreakSpace().Replace(line.TrimStart(), " "), @"\$0");
    }

    private string Write(int start, int end, int level)
    {
        if (level == closers.Length)
        {
            string text = VisibleText.CollapseSpaces(string.Concat(runs[start..end].Select(run => run.Text)));
            return runs[start].Style.IsCode ? text : (isStrict ? Punctuation() : InlineSyntax()).Replace(text, @"\$0");
        }

        var markdown = new StringBuilder();
        while (start < end)
        {
            string? closer = closers[level](runs[start].Style);
            int next = start + 1;
            while (next < end && closers[level](runs[next].Style) == closer)
                next++;
            string inner = Write(start, next, level + 1);
            markdown.Append(closer is null || string.IsNullOrWhiteSpace(inner) ? inner : Wrap(inner, closer));
            start = next;
        }

        return markdown.ToString();
    }

    private string Wrap(string text, string closer)
    {
        string inner = text.Trim();
        string opener = closer[0] == ']' ? "[" : closer;
        string padding = isStrict ? WordJoiner : "";
        string outside = padding;
        if (closer == "`")
        {
            opener = closer = Fence(inner, 1);
            padding = closer.Length > 1 ? " " : "";
        }

        string before = text[..^text.TrimStart().Length];
        string after = text[text.TrimEnd().Length..];
        return before + outside + opener + padding + inner + padding + closer + outside + after;
    }

    [GeneratedRegex("`+")]
    private static partial Regex Backquotes();

    [GeneratedRegex(@"(?<!\s)\u00A0(?!\s)")]
    private static partial Regex SingleNoBreakSpace();

    [GeneratedRegex(@"[!-/:-@\[-`|~]")]
    private static partial Regex Punctuation();

    [GeneratedRegex(@"[\\`*|]|(?<![\p{L}\d])_|_(?![\p{L}\d])|\[(?=\[)|(?<=\[)\[|\](?=[(:])|~(?=~)|&(?=#?\w{1,32};)|<(?=\w{1,32}[:@])")]
    private static partial Regex InlineSyntax();

    [GeneratedRegex(@"^(>|#(?=#{0,5}( |$))|[+=-](?=[ =-]|$))|(?<=^\d{1,9})[.)](?= |$)")]
    private static partial Regex BlockStart();
}
