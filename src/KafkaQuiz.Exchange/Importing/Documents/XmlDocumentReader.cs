using System.Globalization;
using System.Xml.Linq;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>What .docx and .hwpx share: both are archives of XML in which p is a paragraph, and tbl, tr and tc make a table.</summary>
internal abstract class XmlDocumentReader(IReadOnlyDictionary<string, byte[]> entries)
{
    protected IReadOnlyDictionary<string, byte[]> Entries => entries;

    public static string GetAttribute(XElement? element, string name) =>
        element?.Attributes().FirstOrDefault(attribute => attribute.Name.LocalName == name)?.Value ?? "";

    public static int? ParseInteger(string text) => int.TryParse(text, CultureInfo.InvariantCulture, out int number) ? number : null;

    public static Dictionary<string, XElement> IndexBy(IEnumerable<XElement> elements, string attribute) =>
        elements.DistinctBy(element => GetAttribute(element, attribute)).ToDictionary(element => GetAttribute(element, attribute));

    /// <summary>Null if the archive has no such part.</summary>
    public static XElement? LoadPart(IReadOnlyDictionary<string, byte[]> entries, string path)
    {
        if (!entries.TryGetValue(path, out byte[]? part)) return null;
        try
        {
            return SafeXml.Parse(SafeXml.Decode(part));
        }
        catch (ImportException error) when (error.Reason != SafeXml.TooDeep().Reason && error.Reason != SafeXml.TooManyElements().Reason)
        {
            throw DocumentText.Damaged();
        }
    }

    // Word may wrap rows and cells in content controls.
    protected static IEnumerable<XElement> FindParts(XElement parent, string name) =>
        parent.Elements().SelectMany(child => child.Name.LocalName == name ? [child] : FindParts(child, name));

    protected static Anchored Float(Picture picture) => new([new Paragraph([picture with { IsAsPrinted = false }])]);

    protected XElement? LoadPart(string path) => LoadPart(entries, path);

    /// <summary>The automatic number or bullet of the next paragraph.</summary>
    protected abstract string NextLabel(XElement paragraph);

    /// <summary>The content of an element other than a paragraph or a table.</summary>
    /// <param name="format">That of the run around it.</param>
    protected abstract List<Inline> ReadInline(XElement element, RunFormat format);

    protected abstract List<Block> ReadTable(XElement table);

    /// <summary>Says how a table or a text box is placed.</summary>
    protected virtual Anchored Anchor(XElement box, List<Block> content) => new(content);

    protected List<Block> ReadBlocks(XElement? parent)
    {
        var blocks = new List<Block>();
        foreach (var inline in ReadChildren(parent, default))
        {
            // A formula may stand between the paragraphs.
            blocks.AddRange(inline is Anchored anchored ? anchored.Blocks : [new Paragraph([inline])]);
        }

        return blocks;
    }

    protected List<Inline> ReadChildren(XElement? parent, RunFormat format)
    {
        var inlines = new List<Inline>();
        foreach (var child in parent?.Elements() ?? [])
        {
            inlines.AddRange(child.Name.LocalName switch
            {
                "p" => [new Anchored([ReadParagraph(child)])],
                "tbl" => [Anchor(child, ReadTable(child))],
                _ => ReadInline(child, format),
            });
            if (inlines.Count > ImportLimits.MaxLines) throw DocumentText.TooLarge();
        }

        return inlines;
    }

    private Paragraph ReadParagraph(XElement paragraph)
    {
        string label = NextLabel(paragraph);
        var inlines = ReadChildren(paragraph, default);
        if (label.Length > 0) inlines.Insert(0, new Run(label));
        return new(inlines);
    }
}
