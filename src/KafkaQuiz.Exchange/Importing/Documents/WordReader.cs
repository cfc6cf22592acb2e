using System.Globalization;
using System.Text;
using System.Xml.Linq;
using KafkaQuiz.Exchange.Importing.Texts;
using static KafkaQuiz.Exchange.Importing.Documents.WordStyles;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>
/// Reads the body and the notes of a .docx file (ECMA-376), without headers, comments and tracked deletions. The Open XML SDK computes
/// neither list numbers nor inherited formatting, which are most of the work, so the XML is read with <see cref="SafeXml"/>.
/// </summary>
internal sealed class WordReader : XmlDocumentReader
{
    private readonly WordPackage package;
    private readonly WordStyles styles;
    private readonly Dictionary<string, XElement> lists;
    private readonly Dictionary<string, XElement> definitions;
    private readonly Dictionary<string, XElement> footnotes;
    private readonly Dictionary<string, XElement> endnotes;
    private readonly Dictionary<XElement, ListNumbering> counters = [];
    private readonly HashSet<XElement> appliedRestarts = [];
    private int endnoteCount;
    private bool isInNote;

    public WordReader(WordPackage package)
        : base(package.Entries)
    {
        this.package = package;
        var numbering = LoadPart(package.FindPart("numbering"));
        styles = new(LoadPart(package.FindPart("styles")));
        lists = IndexBy(numbering.Children("num"), "numId");
        definitions = IndexBy(numbering.Children("abstractNum"), "abstractNumId");
        footnotes = IndexBy(LoadPart(package.FindPart("footnotes")).Children("footnote"), "id");
        endnotes = IndexBy(LoadPart(package.FindPart("endnotes")).Children("endnote"), "id");
    }

    public Document Read() => new(ReadBlocks(LoadPart(package.MainPart).Child("body")));

    protected override List<Inline> ReadInline(XElement element, RunFormat format) => element.Name.LocalName switch
    {
        "t" => [new Run(SymbolFonts.Decode(element.Value, styles.GetFont(element.Parent)), format)],
        "tab" or "ptab" => [new Run("\t", format)],
        "br" or "cr" => [new Run("\n", format)],
        "noBreakHyphen" => [new Run("-", format)],
        "r" => ReadRun(element),
        "sym" => [ReadSymbol(element, format)],
        "footnoteReference" or "endnoteReference" => ReadNote(element),
        "symEx" when ReadCharacter(element) is { } character => [new Run(character, format)],
        "AlternateContent" => ReadChildren(ChooseAlternative(element), format),
        "pPr" or "rPr" or "del" or "moveFrom" or "rt" or "sdtPr" => [],
        "oMath" when element.Elements().All(part => part.Name.LocalName == "r") => ReadChildren(element, format),
        "oMath" or "object" => [new Picture()],

        // An EQ field draws a fraction or a circled character, and a SYMBOL field a symbol. Neither stores its result.
        "instrText" when IsDrawnField(element.Value) => [new Picture()],
        "fldSimple" when IsDrawnField(GetAttribute(element, "instr")) => [new Picture()],
        "altChunk" => [new Warning(Doubts.EmbeddedDocument)],
        "drawing" or "pict" => ReadDrawing(element),
        _ when IsUnknownContent(element) => [new Warning(Doubts.UnknownContent(element.Name.LocalName)), .. ReadChildren(element, format)],
        _ => ReadChildren(element, format),
    };

    protected override string NextLabel(XElement paragraph)
    {
        var properties = paragraph.Child("pPr");
        if ((properties.Child("rPr").Child("del") ?? properties.Child("rPr").Child("moveFrom")) is not null) return "";
        var numbering = styles.GetParagraphProperties(paragraph).Select(own => own.Child("numPr")).ToList();
        string Inherit(string name) => numbering.Select(own => GetValue(own, name)).FirstOrDefault(value => value.Length > 0, "");
        if (!lists.TryGetValue(Inherit("numId"), out var list) || FindDefinition(list) is not { } definition) return "";

        // Lists with the same definition continue each other, unless one overrides the start.
        int level = ParseInteger(Inherit("ilvl")) ?? 0;
        if (!counters.TryGetValue(definition, out var counter)) counters[definition] = counter = new();
        if (AtLevel(list, "lvlOverride", level).Child("startOverride") is { } restart && appliedRestarts.Add(restart))
            counter.Restart(level);
        return counter.Next(level, index => FindLevel(list, definition, index));
    }

    protected override List<Block> ReadTable(XElement table)
    {
        var rows = new List<List<Cell>>();
        var above = new Dictionary<int, Cell>();
        foreach (var row in FindParts(table, "tr").Where(row => row.Child("trPr").Child("del") is null))
        {
            rows.Add([]);
            int column = ParseInteger(GetValue(row.Child("trPr"), "gridBefore")) ?? 0;
            foreach (var element in FindParts(row, "tc"))
            {
                var properties = element.Child("tcPr");
                int span = Math.Max(1, ParseInteger(GetValue(properties, "gridSpan")) ?? 1);
                var cell = new Cell(ReadBlocks(element), column) { ColumnSpan = span };
                bool continuesMerge = properties.Child("vMerge") is { } merge && GetAttribute(merge, "val") != "restart";
                if (continuesMerge && above.TryGetValue(column, out var merged)) merged.RowSpan++;
                else above[column] = cell;
                rows[^1].Add(cell);
                column += span;
            }
        }

        return [new Table(rows)];
    }

    private static bool IsDrawnField(string code) => code.TrimStart().Split(' ')[0].ToUpperInvariant() is "EQ" or "SYMBOL";

    // Whatever a run holds is printed, except these marks. Outside a run, an element without text only structures the document.
    private static bool IsUnknownContent(XElement element) => element.Name.LocalName switch
    {
        "instrText" or "delText" or "delInstrText" or "fldChar" or "fldData" or "softHyphen" or "lastRenderedPageBreak" or "ruby"
            or "commentReference" or "annotationRef" or "footnoteRef" or "endnoteRef" or "separator" or "continuationSeparator"
            or "bookmarkStart" or "bookmarkEnd" or "proofErr" or "ins" => false,
        "contentPart" or "subDoc" or "ddList" => true,
        _ => element.Parent?.Name.LocalName is "r" or "Choice" or "Fallback"
            || (!element.HasElements && !string.IsNullOrWhiteSpace(element.Value)),
    };

    // The fallback is for programs that do not know the content of the choice (ECMA-376 part 3).
    private static XElement? ChooseAlternative(XElement alternatives)
    {
        static bool IsKnown(XElement content) => content.Name.LocalName is "drawing" or "pict" or "oMath" or "oMathPara" or "r" or "p";
        return alternatives.Children("Choice").FirstOrDefault(choice => choice.HasElements && choice.Elements().All(IsKnown))
            ?? alternatives.Children("Fallback").FirstOrDefault(fallback => fallback.HasElements)
            ?? alternatives.Child("Choice");
    }

    private static string? ReadCharacter(XElement symbol) =>
        int.TryParse(GetAttribute(symbol, "char"), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out int code) && Rune.IsValid(code)
            ? char.ConvertFromUtf32(code)
            : null;

    private static XElement? AtLevel(XElement parent, string name, int level) =>
        parent.Children(name).FirstOrDefault(child => ParseInteger(GetAttribute(child, "ilvl")) == level);

    private static ListLevel? FindLevel(XElement list, XElement definition, int index)
    {
        var overridden = AtLevel(list, "lvlOverride", index);
        if ((overridden.Child("lvl") ?? AtLevel(definition, "lvl", index)) is not { } level) return null;
        int start = ParseInteger(GetValue(overridden, "startOverride")) ?? ParseInteger(GetValue(level, "start")) ?? 0;
        return new(GetValue(level, "numFmt"), GetValue(level, "lvlText"), start);
    }

    // A symbol of an unknown font has no meaning without it.
    private static Inline ReadSymbol(XElement symbol, RunFormat format)
    {
        string stored = ReadCharacter(symbol) ?? "";
        string font = GetAttribute(symbol, "font");
        return SymbolFonts.Decode(stored, font) is [< '\uE000'] printed && (printed != stored || SymbolFonts.IsSymbol(font))
            ? new Run(printed, format)
            : new Picture();
    }

    private XElement? FindDefinition(XElement list)
    {
        var definition = definitions.GetValueOrDefault(GetValue(list, "abstractNumId"));
        if (styles.Find(GetValue(definition, "numStyleLink")) is not { } style) return definition;
        var linked = lists.GetValueOrDefault(GetValue(style.Child("pPr").Child("numPr"), "numId"));
        return definitions.GetValueOrDefault(GetValue(linked, "abstractNumId"));
    }

    private List<Inline> ReadRun(XElement run)
    {
        var format = styles.GetFormat(run);
        var inlines = ReadChildren(run, format);
        if (format.Visibility is Visibility.Shown or Visibility.Invisible) return inlines;

        // A picture or a note in a hidden run is hidden with it. An endnote's mark is often hidden only from the learners.
        return inlines.ConvertAll(inline =>
            inline is Run or Note { IsEndnote: true } ? inline : new Run(DocumentText.Picture, format));
    }

    private List<Inline> ReadNote(XElement reference)
    {
        bool isEndnote = reference.Name.LocalName == "endnoteReference";
        if (isInNote || !(isEndnote ? endnotes : footnotes).TryGetValue(GetAttribute(reference, "id"), out var note))
            return [new Warning(Doubts.MissingNote)];
        isInNote = true;
        var blocks = ReadBlocks(note);
        isInNote = false;
        return [new Note(isEndnote, isEndnote ? (++endnoteCount).ToString(CultureInfo.InvariantCulture) : "", blocks)];
    }

    private List<Inline> ReadDrawing(XElement drawing)
    {
        if (drawing.Elements().Any(shape => GetAttribute(shape, "hr") == "t")) return [];

        // One text box holds a passage. Several are the labels of a diagram, and so is one beside other shapes.
        if (drawing.Below("txbxContent").ToList() is [var box] && !drawing.Below("blip").Any())
        {
            var passage = new Anchored(ReadBlocks(box)) { IsInText = drawing.Child("inline") is not null };
            return drawing.Below("wsp").Skip(1).Any() ? [passage, Float(new())] : [passage];
        }

        var picture = ReadPicture(drawing);
        return [drawing.Child("inline") is null ? Float(picture) : picture];
    }

    // Only a picture by itself is whole without the shapes around it. The ids within a note refer to that part's own relationships.
    private Picture ReadPicture(XElement drawing)
    {
        var images = drawing.Descendants().Where(element => element.Name.LocalName is "blip" or "imagedata").ToList();
        bool hasShapes = drawing.Descendants().Any(element => element.Name.LocalName is "wsp" or "group" or "txbxContent");
        if (isInNote || hasShapes || images is not [var image]) return new();
        if (package.FindTarget(GetAttribute(image, image.Name.LocalName == "blip" ? "embed" : "id")) is not { } path) return new();

        bool HasAttributes(string name) => drawing.Below(name).Attributes().Any(attribute => attribute.Value != "0");
        return new(Entries.GetValueOrDefault(path))
        {
            Name = path.Split('/')[^1],
            Description = GetAttribute(drawing.Below("docPr").FirstOrDefault(), "descr"),
            IsAsPrinted = !HasAttributes("srcRect") && !HasAttributes("xfrm"),
        };
    }
}
