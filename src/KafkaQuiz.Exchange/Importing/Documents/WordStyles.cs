using System.Xml.Linq;
using KafkaQuiz.Exchange.Importing.Texts;
using static KafkaQuiz.Exchange.Importing.Documents.XmlDocumentReader;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>Works out the formatting of Word's runs and paragraphs, which they have themselves or inherit from their styles.</summary>
internal sealed class WordStyles(XElement? part)
{
    private const int MaxStyleDepth = 10;

    // In half points. Converters from PDF shift ordinary text by up to a point, and whole phrases by more.
    private const int MinScriptShift = 3;
    private const int MaxScriptLength = 20;

    private readonly Dictionary<string, XElement> styles = IndexBy(part.Children("style"), "styleId");
    private readonly Dictionary<XElement, int> baselines = [];

    public static string GetValue(XElement? parent, string name) => GetAttribute(parent.Child(name), "val");

    public XElement? Find(string id) => styles.GetValueOrDefault(id);

    /// <summary>A paragraph's own properties, then those that it inherits.</summary>
    public IEnumerable<XElement?> GetParagraphProperties(XElement paragraph) =>
        GetInherited(GetValue(paragraph.Child("pPr"), "pStyle"), "pPr").Prepend(paragraph.Child("pPr"));

    public RunFormat GetFormat(XElement run)
    {
        var paragraph = FindParagraph(run);
        var properties = GetRunProperties(run, paragraph).ToList();
        XElement? Get(string name) => properties.Find(property => property.Name.LocalName == name);
        bool IsSet(string name) => Get(name) is { } flag && GetAttribute(flag, "val") is not ("0" or "false" or "off" or "none");

        var colour = Colour.Parse(GetAttribute(Get("color"), "val"));
        var shading = GetFill(Get("shd"));
        var emphasis = colour?.Emphasis ?? Emphasis.None;
        if (IsSet("b")) emphasis |= Emphasis.Bold;
        if (IsSet("u")) emphasis |= Emphasis.Underline;
        if (IsSet("highlight") || shading is { IsWhite: false }) emphasis |= Emphasis.Highlight;

        var position = GetAttribute(Get("vertAlign"), "val") switch
        {
            "superscript" => TextPosition.Superscript,
            "subscript" => TextPosition.Subscript,
            _ => Get("position") is null || paragraph is null ? TextPosition.Baseline : FindShiftedPosition(run, paragraph),
        };
        if (IsSet("vanish")) return new(emphasis, position, Visibility.Hidden);
        if (IsSet("strike") || IsSet("dstrike")) return new(emphasis, position, Visibility.Struck);
        bool isInvisible = colour is { } ink && !IsSet("highlight") && (shading ?? FindBackground(run))?.Matches(ink) == true;
        return new(emphasis, position, isInvisible ? Visibility.Invisible : Visibility.Shown);
    }

    /// <summary>The font of a run's Latin letters; empty if it is the document's default or that of a theme.</summary>
    public string GetFont(XElement? run)
    {
        if (run is null) return "";
        foreach (var fonts in GetRunProperties(run, FindParagraph(run)).Where(property => property.Name.LocalName == "rFonts"))
        {
            if (GetAttribute(fonts, "asciiTheme").Length > 0) break;
            if (GetAttribute(fonts, "ascii") is { Length: > 0 } font) return font;
        }

        return "";
    }

    private static XElement? FindParagraph(XElement run) => run.Ancestors().FirstOrDefault(ancestor => ancestor.Name.LocalName == "p");

    private static Colour? GetFill(XElement? shading) =>
        Colour.Parse(GetAttribute(shading, GetAttribute(shading, "val") == "solid" ? "color" : "fill"));

    // A run of a formula has two elements of that name.
    private IEnumerable<XElement> GetRunProperties(XElement run, XElement? paragraph) => run.Children("rPr")
        .Concat(GetInherited(GetValue(run.Child("rPr"), "rStyle"), "rPr"))
        .Concat(GetInherited(GetValue(paragraph.Child("pPr"), "pStyle"), "rPr"))
        .SelectMany(own => own?.Elements() ?? []);

    /// <summary>Text that is raised or lowered against the rest of its paragraph reads as a superscript or a subscript.</summary>
    private TextPosition FindShiftedPosition(XElement run, XElement paragraph)
    {
        if (!baselines.TryGetValue(paragraph, out int baseline))
        {
            var texts = paragraph.Below("r").Where(other => !string.IsNullOrWhiteSpace(other.Child("t")?.Value));
            baselines[paragraph] = baseline = texts.Select(other => GetShift(other, paragraph)).DefaultIfEmpty().MinBy(Math.Abs);
        }

        int shift = GetShift(run, paragraph) - baseline;
        if (Math.Abs(shift) < MinScriptShift || run.Value.Trim().Length > MaxScriptLength) return TextPosition.Baseline;
        return shift > 0 ? TextPosition.Superscript : TextPosition.Subscript;
    }

    // Strict documents write "3pt" for 6 half points.
    private int GetShift(XElement run, XElement paragraph)
    {
        var position = GetRunProperties(run, paragraph).FirstOrDefault(property => property.Name.LocalName == "position");
        string value = GetAttribute(position, "val");
        int scale = value.EndsWith("pt", StringComparison.Ordinal) ? 2 : 1;
        return Math.Clamp(ParseInteger(value.Split('.', 'p')[0]) ?? 0, short.MinValue, short.MaxValue) * scale;
    }

    /// <summary>Null if it is not known: a shape or a table style may paint it.</summary>
    private Colour? FindBackground(XElement run)
    {
        foreach (var ancestor in run.Ancestors())
        {
            string name = ancestor.Name.LocalName;
            var fill = name switch
            {
                "p" => GetFill(GetParagraphProperties(ancestor).Select(own => own.Child("shd")).FirstOrDefault(own => own is not null)),
                "tc" or "tbl" => GetFill(ancestor.Child(name + "Pr").Child("shd")),
                "document" => Colour.Parse(GetAttribute(ancestor.Child("background"), "color")),
                _ => null,
            };
            if (fill is not null) return fill;
            if (name == "txbxContent" || (name == "tbl" && HasShadedStyle(ancestor))) return null;
        }

        return Colour.White;
    }

    private bool HasShadedStyle(XElement table) =>
        Find(GetValue(table.Child("tblPr"), "tblStyle")).Below("shd").Any(shading => GetFill(shading) is { IsWhite: false });

    private IEnumerable<XElement?> GetInherited(string id, string name)
    {
        for (int depth = 0; depth < MaxStyleDepth && styles.TryGetValue(id, out var style); depth++)
        {
            yield return style.Child(name);
            id = GetValue(style, "basedOn");
        }
    }
}
