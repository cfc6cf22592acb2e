using System.Globalization;
using AngleSharp.Dom;

namespace KafkaQuiz.Exchange.Importing.Texts;

/// <summary>Writes the result of <see cref="HtmlSimplifier"/> as Markdown. No tag or attribute is passed on.</summary>
internal sealed class HtmlToMarkdown(bool isStrict)
{
    private const string LineBreak = "\\\n";
    private const string LanguagePrefix = "language-";
    private const int MaxTableCells = 10_000;

    private readonly MarkdownLine line = new(isStrict);
    private readonly List<string> lines = [];
    private readonly List<string> blocks = [];

    /// <param name="root">The element whose content is converted.</param>
    /// <param name="isStrict">See <see cref="MarkdownLine"/>.</param>
    /// <param name="style">The formatting around the element.</param>
    public static string Convert(IElement root, bool isStrict, TextStyle style = default)
    {
        var writer = new HtmlToMarkdown(isStrict);
        writer.WriteChildren(root, AddStyle(style, root));
        writer.EndParagraph();
        return string.Join("\n\n", writer.blocks);
    }

    private static TextStyle AddStyle(TextStyle outer, IElement element)
    {
        string name = element.LocalName;
        string weight = element.Style("font-weight");
        bool isBold = weight.Length > 0
            ? weight is "bold" or "bolder" or "600" or "700" or "800" or "900"
            : name is "b" or "strong" or ['h', >= '1' and <= '6'];
        return new(
            name == "a" ? element.GetAttribute("href") : outer.Link,
            outer.IsBold || isBold || (name != "a" && HtmlSimplifier.IsUnderlined(element)),
            outer.IsItalic || name is "i" or "em" || element.Style("font-style") == "italic",
            outer.IsStruck || name is "s" or "del" or "strike" || HtmlSimplifier.HasDecoration(element, "line-through"),
            outer.IsCode || element.IsCode());
    }

    private static string CodeBlock(IElement element)
    {
        string code = VisibleText.ReadCode(element);
        string fence = MarkdownLine.Fence(code, 3);
        string language = (element.FirstElementChild ?? element).ClassList
            .Where(name => name.StartsWith(LanguagePrefix, StringComparison.Ordinal))
            .Select(name => name[LanguagePrefix.Length..])
            .FirstOrDefault(name => name.All(char.IsAsciiLetterOrDigit), "");
        return code.Length == 0 ? "" : $"{fence}{language}\n{code}\n{fence}";
    }

    private void WriteChildren(IElement parent, TextStyle style)
    {
        foreach (var node in parent.ChildNodes)
        {
            if (node is IText text)
                line.Add(text.Data, style);
            else if (node is IElement element)
                Write(element, AddStyle(style, element));
        }
    }

    private void Write(IElement element, TextStyle style)
    {
        if (element.IsBlock())
            EndParagraph();
        switch (element.LocalName)
        {
            case "br":
                EndLine();
                break;
            case "pre":
                AddBlock(CodeBlock(element));
                break;
            case "blockquote":
                WriteQuote(element, style);
                break;
            case "ul" or "ol":
                WriteList(element, style);
                break;
            case "table":
                WriteTable(element, style);
                break;
            default:
                WriteChildren(element, style);
                break;
        }

        if (element.IsBlock())
            EndParagraph();
    }

    private void WriteQuote(IElement element, TextStyle style) =>
        AddBlock("> " + Convert(element, isStrict, style).Replace("\n", "\n> ", StringComparison.Ordinal));

    private void WriteList(IElement list, TextStyle style)
    {
        // Markdown joins two lists in a row unless their delimiters differ.
        string delimiter = isStrict && blocks.Count % 2 == 1 ? ") " : ". ";
        int start = ListLabels.Start(list);
        var items = list.Children.Select((item, index) =>
        {
            string bullet = list.LocalName == "ol" ? (start + index).ToString(CultureInfo.InvariantCulture) + delimiter : "- ";
            return bullet + Convert(item, isStrict, style).Replace("\n", "\n" + new string(' ', bullet.Length), StringComparison.Ordinal);
        });
        AddBlock(string.Join('\n', items));
    }

    private void WriteTable(IElement table, TextStyle style)
    {
        foreach (var caption in table.Children.Where(child => child.LocalName == "caption"))
            Write(caption, style);
        var rows = table.Children.SelectMany(section => section.Children).Where(row => row.LocalName == "tr").ToList();
        int width = rows.Select(row => row.ChildElementCount).DefaultIfEmpty(0).Max();
        if (width * rows.Count > MaxTableCells)
            throw new ImportException($"표의 셀이 {MaxTableCells}개를 넘습니다.", $"A table has more than {MaxTableCells} cells.");

        // Word processors draw a box around a passage or a listing as a table with one cell, whose lines must stay.
        if (width == 0 || (width == 1 && rows.Count == 1))
        {
            rows.ForEach(row => WriteQuote(row, style));
            return;
        }

        string Cell(IElement cell) => Convert(cell, isStrict, style).Replace(LineBreak, " ", StringComparison.Ordinal).Replace('\n', ' ');
        var cells = rows.Select(row => row.Children.Select(Cell).Concat(Enumerable.Repeat("", width - row.ChildElementCount))).ToList();
        cells.Insert(1, Enumerable.Repeat("---", width));
        AddBlock(string.Join('\n', cells.Select(row => "| " + string.Join(" | ", row) + " |")));
    }

    private void EndLine()
    {
        if (line.Take() is { Length: > 0 } text)
            lines.Add(text);
    }

    private void EndParagraph()
    {
        EndLine();
        AddBlock(string.Join(LineBreak, lines));
        lines.Clear();
    }

    private void AddBlock(string markdown)
    {
        if (markdown.Length > 0)
            blocks.Add(markdown);
    }
}
