using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace KafkaQuiz.Exchange.Importing.Documents;

/// <summary>Reads the sections of a .hwpx file (OWPML, KS X 6101), without headers, memos and deleted text.</summary>
internal sealed partial class HangulReader : XmlDocumentReader
{
    public const string MainPart = "Contents/section0.xml";

    private readonly Dictionary<string, XElement> paragraphStyles;
    private readonly Dictionary<string, XElement> characterStyles;
    private readonly Dictionary<string, XElement> definitions;
    private readonly Dictionary<string, ListNumbering> counters = [];
    private readonly List<string> endnotes = [];
    private string outlineId = "";
    private string questionNumber = "";
    private bool isDeleted;

    public HangulReader(IReadOnlyDictionary<string, byte[]> entries)
        : base(entries)
    {
        var header = LoadPart("Contents/header.xml");
        paragraphStyles = IndexBy(header.Below("paraPr"), "id");
        characterStyles = IndexBy(header.Below("charPr"), "id");
        definitions = IndexBy(header.Below("numbering"), "id");
    }

    public DocumentText Read()
    {
        var sections = new List<string>();
        while (LoadPart($"Contents/section{sections.Count}.xml") is { } section)
        {
            outlineId = GetAttribute(section.Below("secPr").FirstOrDefault(), "outlineShapeIDRef");
            sections.Add(ReadChildren(section));
        }

        return new(string.Concat(sections) + (endnotes.Count == 0 ? "" : "\n정답\n" + string.Join('\n', endnotes)), []);
    }

    protected override string ReadInline(XElement element)
    {
        string name = element.Name.LocalName;
        if (name is "deleteBegin" or "deleteEnd") isDeleted = name == "deleteBegin";
        return name switch
        {
            "t" => string.Concat(element.Nodes().Select(ReadNode)),
            "run" when IsRaised(element) => Raise(ReadChildren(element)),
            "run" => ReadChildren(element),
            _ when isDeleted => "",
            "tab" => "\t",
            "lineBreak" => "\n",
            "nbSpace" or "fwSpace" => " ",
            "hyphen" => "-",
            "compose" => $"({GetAttribute(element, "composeText")})",
            "mainText" => element.Value,
            "ctrl" or "secPr" or "line" or "default" => "",
            "equation" => PlainFormula().IsMatch(element.ChildText("script")) ? element.ChildText("script") : DocumentText.Picture,
            "rect" when element.Child("drawText") is { } box => Defer(element, ReadChildren(box)),
            "pic" or "ole" or "chart" or "video" or "container" or "rect" or "ellipse" or "arc" or "polygon" or "curve" or "connectLine" =>
                GetAttribute(element.Child("pos"), "treatAsChar") == "1" ? DocumentText.Picture : Defer(element, DocumentText.Picture),
            _ => ReadChildren(element),
        };
    }

    protected override string NextLabel(XElement paragraph)
    {
        var heading = paragraphStyles.GetValueOrDefault(GetAttribute(paragraph, "paraPrIDRef")).Below("heading").FirstOrDefault();
        string type = GetAttribute(heading, "type");
        if (type == "BULLET") return "• ";
        string id = type == "OUTLINE" ? outlineId : GetAttribute(heading, "idRef");
        if (type is not ("NUMBER" or "OUTLINE") || !definitions.TryGetValue(id, out var definition)) return "";
        if (!counters.TryGetValue(id, out var counter)) counters[id] = counter = new();
        return counter.Next(ParseInteger(GetAttribute(heading, "level")) ?? 0, index => FindLevel(definition, index));
    }

    /// <summary>Korean exams often keep each answer in an endnote, whose mark may serve as the question's number.</summary>
    protected override string Finish(XElement paragraph, string text)
    {
        var parts = paragraph.Children("run").Elements().ToList();
        int position = parts.FindIndex(part => part.Child("endNote") is not null);
        var note = position < 0 ? null : parts[position].Child("endNote");
        bool startsWithNote = note is not null && parts[..position].TrueForAll(part => part.Name.LocalName != "t" || part.Value == "");
        if (startsWithNote && !QuestionNumber().IsMatch(text)) text = $"{GetAttribute(note, "number")}. {text.TrimStart('.', ' ')}";
        if (QuestionNumber().Match(text) is { Success: true } number) questionNumber = number.Value.Trim();
        if (note is null || questionNumber.Length == 0) return text;

        // Other endnotes may be sources, and must not become keys.
        string question = questionNumber;
        string content = ReadChildren(note).Trim();
        if (AnswerStart().Match(content) is { Success: true } start) endnotes.Add($"{question}. {content[start.Length..]}");
        questionNumber = question;
        return text;
    }

    private static ListLevel? FindLevel(XElement definition, int index) =>
        definition.Children("paraHead").FirstOrDefault(head => ParseInteger(GetAttribute(head, "level")) == index + 1) is { } level
            ? new(GetAttribute(level, "numFormat"), level.Value.Trim(), Math.Max(1, ParseInteger(GetAttribute(level, "start")) ?? 1))
            : null;

    private bool IsRaised(XElement run) =>
        characterStyles.GetValueOrDefault(GetAttribute(run, "charPrIDRef")).Child("supscript") is not null;

    private string ReadNode(XNode node) => node switch
    {
        XElement element => ReadInline(element),
        XText text when !isDeleted => text.Value,
        _ => "",
    };

    // Without the words and braces of Hangul's formula language, a script reads as it is printed.
    [GeneratedRegex(@"\A([0-9 .,+=<>()/%-]|[A-Za-z](?![A-Za-z]))+\z")]
    private static partial Regex PlainFormula();

    [GeneratedRegex(@"\A\s*[0-9]{1,4}(?=\.(?![0-9]))")]
    private static partial Regex QuestionNumber();

    [GeneratedRegex(@"\A([\[(【]?정?답\b[\])】]?\s?:?\s*|(?=[①-⑩]))")]
    private static partial Regex AnswerStart();
}
