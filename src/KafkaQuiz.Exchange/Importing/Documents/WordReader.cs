using System.Xml.Linq;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>
/// Reads the body of a .docx file (ECMA-376), without headers, comments, and hidden or deleted text. The Open XML SDK would not compute
/// the list numbers, which are most of the work, so the XML is read within the limits of <see cref="SafeXml"/>.
/// </summary>
internal sealed class WordReader : XmlDocumentReader
{
    public const string MainPart = "word/document.xml";

    private const int MaxStyleDepth = 10;

    private readonly Dictionary<string, XElement> styles;
    private readonly Dictionary<string, XElement> lists;
    private readonly Dictionary<string, XElement> definitions;
    private readonly Dictionary<XElement, ListNumbering> counters = [];
    private readonly HashSet<XElement> appliedRestarts = [];

    public WordReader(IReadOnlyDictionary<string, byte[]> entries)
        : base(entries)
    {
        var numbering = LoadPart("word/numbering.xml");
        styles = IndexBy(LoadPart("word/styles.xml").Children("style"), "styleId");
        lists = IndexBy(numbering.Children("num"), "numId");
        definitions = IndexBy(numbering.Children("abstractNum"), "abstractNumId");
    }

    public DocumentText Read() => new(ReadChildren(LoadPart(MainPart).Child("body")), []);

    protected override string ReadInline(XElement element) => element.Name.LocalName switch
    {
        "t" => element.Value,
        "tab" => "\t",
        "br" or "cr" => "\n",
        "noBreakHyphen" => "-",
        "r" => ReadRun(element),
        "sym" => ReadSymbol(element),

        // A fallback repeats its drawing for older versions of Word.
        "pPr" or "del" or "moveFrom" or "Fallback" or "rt" => "",
        "oMath" when element.Elements().All(part => part.Name.LocalName == "r") => ReadChildren(element),
        "oMath" or "object" => DocumentText.Picture,
        "drawing" or "pict" => ReadDrawing(element),
        _ => ReadChildren(element),
    };

    protected override string NextLabel(XElement paragraph)
    {
        if (paragraph.Child("pPr").Child("rPr") is var mark && (mark.Child("del") ?? mark.Child("moveFrom")) is not null) return "";
        var numbering = GetProperties(paragraph, "pPr", "pStyle").Select(properties => properties.Child("numPr")).ToList();
        string Inherit(string name) => numbering.Select(own => GetValue(own, name)).FirstOrDefault(value => value.Length > 0, "");
        if (!lists.TryGetValue(Inherit("numId"), out var list) || FindDefinition(list) is not { } definition) return "";

        // Lists with the same definition continue each other, unless one overrides the start.
        int level = ParseInteger(Inherit("ilvl")) ?? 0;
        if (!counters.TryGetValue(definition, out var counter)) counters[definition] = counter = new();
        if (AtLevel(list, "lvlOverride", level).Child("startOverride") is { } restart && appliedRestarts.Add(restart))
            counter.Restart(level);
        return counter.Next(level, index => FindLevel(list, definition, index));
    }

    private static string GetValue(XElement? parent, string name) => GetAttribute(parent.Child(name), "val");

    private static XElement? AtLevel(XElement parent, string name, int level) =>
        parent.Children(name).FirstOrDefault(child => ParseInteger(GetAttribute(child, "ilvl")) == level);

    private static ListLevel? FindLevel(XElement list, XElement definition, int index)
    {
        var overridden = AtLevel(list, "lvlOverride", index);
        if ((overridden.Child("lvl") ?? AtLevel(definition, "lvl", index)) is not { } level) return null;
        int start = ParseInteger(GetValue(overridden, "startOverride")) ?? ParseInteger(GetValue(level, "start")) ?? 0;
        return new(GetValue(level, "numFmt"), GetValue(level, "lvlText"), start);
    }

    // AutoCorrect turns --> into an arrow of the font Wingdings. Other symbols have no meaning without their font.
    private static string ReadSymbol(XElement symbol) =>
        GetAttribute(symbol, "font") == "Wingdings" && GetAttribute(symbol, "char") is "F0E0" or "F0E8" ? "→" : DocumentText.Picture;

    private XElement? FindDefinition(XElement list)
    {
        var definition = definitions.GetValueOrDefault(GetValue(list, "abstractNumId"));
        if (!styles.TryGetValue(GetValue(definition, "numStyleLink"), out var style)) return definition;
        var linked = lists.GetValueOrDefault(GetValue(style.Child("pPr").Child("numPr"), "numId"));
        return definitions.GetValueOrDefault(GetValue(linked, "abstractNumId"));
    }

    /// <summary>An element's own properties, then those of its style and of the styles that it is based on.</summary>
    private IEnumerable<XElement?> GetProperties(XElement element, string name, string styleReference)
    {
        yield return element.Child(name);
        string id = GetValue(element.Child(name), styleReference);
        for (int depth = 0; depth < MaxStyleDepth && styles.TryGetValue(id, out var style); depth++)
        {
            yield return style.Child(name);
            id = GetValue(style, "basedOn");
        }
    }

    private string ReadRun(XElement run)
    {
        bool IsSet(string name) => GetProperties(run, "rPr", "rStyle").SelectMany(own => own.Children(name)).FirstOrDefault() is { } flag
            && GetAttribute(flag, "val") is not ("0" or "false");
        if (IsSet("vanish") || IsSet("strike")) return "";
        return GetValue(run.Child("rPr"), "vertAlign") == "superscript" ? Raise(ReadChildren(run)) : ReadChildren(run);
    }

    private string ReadDrawing(XElement drawing)
    {
        if (drawing.Elements().Any(shape => GetAttribute(shape, "hr") == "t")) return "";

        // One text box holds a passage. Several are the labels of a diagram.
        if (drawing.Below("txbxContent").ToList() is [var box] && !drawing.Below("blip").Any()) return Defer(drawing, ReadChildren(box));
        return drawing.Child("inline") is null ? Defer(drawing, DocumentText.Picture) : DocumentText.Picture;
    }
}
