using System.Text.RegularExpressions;
using Markdig.Extensions.Tables;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace KafkaQuiz.Exchange;

/// <summary>Gives code and cells the classes by which a page lays them out, and keeps numbers with their units.</summary>
public static partial class MarkdownLayout
{
    /// <summary>Letters of code in a line that a phone of 390 px holds.</summary>
    private const int PhoneLine = 50;

    public static void Apply(MarkdownDocument document)
    {
        foreach (var code in document.Descendants<CodeBlock>().Where(code => code.Lines.Count > 0 && HasColumns(code)))
        {
            bool isWide = code.Lines.Lines.Take(code.Lines.Count).Any(line => line.Slice.Length > PhoneLine);
            code.GetAttributes().AddClass(isWide ? "columns wide" : "columns");
        }

        // Markdig aligns a column by a style, which the sanitizer takes away and the site's policy would refuse.
        foreach (var table in document.Descendants<Table>())
        {
            foreach (var (cell, column) in table.OfType<TableRow>().SelectMany(row => row.OfType<TableCell>().Zip(table.ColumnDefinitions)))
            {
                if (column.Alignment == TableColumnAlign.Right) cell.GetAttributes().AddClass("number");
            }
        }

        // "1 MB" stays on one line.
        foreach (var text in document.Descendants<LiteralInline>().Where(text => Unit().IsMatch(text.Content.ToString())))
            text.Content = new(Unit().Replace(text.Content.ToString(), "\u00A0"));
    }

    /// <summary>Long lines wrap, so that nobody scrolls through an error message; but columns and a program's shape would be lost.</summary>
    private static bool HasColumns(CodeBlock code) =>
        code is FencedCodeBlock { Info: "java" or "python" or "csharp" or "javascript" or "js" or "yaml" }
        || code.Lines.Lines.Take(code.Lines.Count).Count(line => Gap().IsMatch(line.ToString())) > 1;

    [GeneratedRegex(@"\S(\t|  )\s*\S")]
    private static partial Regex Gap();

    [GeneratedRegex(@"(?<=[0-9]) (?=([KMGT]i?B|[KMG]bps|ms)(?![A-Za-z]))")]
    private static partial Regex Unit();
}
