using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using KafkaQuiz.Content;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>What a reader sees of HTML: its lines, their indentation and the numbers of its lists.</summary>
internal static partial class VisibleText
{
    public const char NoBreakSpace = '\u00A0';

    /// <summary>The lines that are not empty. Spaces within a line count as one.</summary>
    public static List<string> ReadLines(IElement root)
    {
        var text = new StringBuilder();
        Append(text, root, isPreformatted: false);
        var lines = TypedText.Visible(text.ToString()).Split('\n').Where(line => !string.IsNullOrWhiteSpace(line));
        return [.. lines.Select(line => new string(' ', Indentation(line)) + Spaces().Replace(line.Trim(), " "))];
    }

    /// <summary>The text of a code block, with all its spaces and empty lines.</summary>
    public static string ReadCode(IElement block)
    {
        var text = new StringBuilder();
        Append(text, block, isPreformatted: true);
        return text.Replace(NoBreakSpace, ' ').ToString().TrimEnd().TrimStart('\n');
    }

    /// <summary>The white space before a line, without the ordinary spaces at its start, which a browser does not show.</summary>
    public static int Indentation(string line) => line.AsSpan().TrimStart(' ').Length - line.AsSpan().TrimStart().Length;

    public static string CollapseSpaces(string text) => HtmlSpaces().Replace(text, " ");

    private static void Append(StringBuilder text, IElement parent, bool isPreformatted)
    {
        int number = parent.LocalName == "ol" ? ListLabels.Start(parent) : 0;
        foreach (var node in parent.ChildNodes)
        {
            if (node is IText run)
                text.Append(isPreformatted ? run.Data.Replace(' ', NoBreakSpace) : CollapseSpaces(run.Data));
            if (node is not IElement element)
                continue;
            if (element.LocalName == "br")
                text.Append('\n');
            bool isBlock = element.IsBlock() || element.LocalName is "td" or "th";
            if (isBlock)
                EndLine(text);
            if (element.LocalName == "li" && parent.LocalName == "ol")
                text.Append(number++).Append(".\n");
            Append(text, element, isPreformatted || element.LocalName == "pre");
            if (isBlock)
                EndLine(text);
        }
    }

    private static void EndLine(StringBuilder text)
    {
        if (text.Length > 0 && text[^1] != '\n')
            text.Append('\n');
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex Spaces();

    [GeneratedRegex(@"[ \t\r\n\f]+")]
    private static partial Regex HtmlSpaces();
}
