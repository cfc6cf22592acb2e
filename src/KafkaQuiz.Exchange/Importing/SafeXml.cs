using System.Text;
using System.Xml;
using System.Xml.Linq;
using KafkaQuiz.Content;

namespace KafkaQuiz.Exchange.Importing;

/// <summary>Reads XML without a DTD, so no entity is expanded and nothing is fetched. Elements are found by their local names.</summary>
internal static class SafeXml
{
    // QTI files often have a DOCTYPE, so it is ignored rather than refused.
    private static readonly XmlReaderSettings settings = new() { DtdProcessing = DtdProcessing.Ignore, XmlResolver = null, IgnoreComments = true };

    // XmlReader looks code pages up by name.
    static SafeXml() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>The text of a file. Unicode wins over an XML declaration, which pasted XML keeps from its file.</summary>
    public static string Decode(byte[] file) => SavedText.Read(file, out _, FindCodePage(file)) ?? throw new ImportException(
        "텍스트 파일이 아니거나 인코딩을 알 수 없습니다(BOM이 없는 UTF-16 등). UTF-8로 저장해 주세요.",
        "This is not a text file, or its encoding is unknown, such as UTF-16 without a byte-order mark. Save it as UTF-8.");

    public static XElement Parse(string text)
    {
        try
        {
            text = text.TrimStart();
            // Nesting is checked first: building a very deep tree takes quadratic time.
            using (var scan = XmlReader.Create(new StringReader(text), settings))
            {
                int elements = 0;
                while (scan.Read())
                {
                    if (scan.Depth > ImportLimits.MaxDepth)
                        throw TooDeep();
                    if (scan.NodeType == XmlNodeType.Element && ++elements > ImportLimits.MaxElements)
                        throw TooManyElements();
                }
            }

            using var reader = XmlReader.Create(new StringReader(text), settings);
            return XDocument.Load(reader, LoadOptions.SetLineInfo).Root!;
        }
        catch (XmlException error)
        {
            throw new ImportException($"XML을 읽을 수 없습니다: {error.Message}", $"The XML cannot be read: {error.Message}");
        }
    }

    public static ImportException TooDeep() =>
        new($"요소가 {ImportLimits.MaxDepth}단계보다 깊게 중첩되어 있습니다.", $"Elements are nested deeper than {ImportLimits.MaxDepth} levels.");

    public static ImportException TooManyElements() => new(
        $"파일의 내용이 너무 많습니다(XML 요소 {ImportLimits.MaxElements}개 초과). 파일을 나눠 주세요.",
        $"The file has too much content (more than {ImportLimits.MaxElements} XML elements). Split it.");

    public static IEnumerable<XElement> Children(this XElement? parent, string name) =>
        parent?.Elements().Where(element => element.Name.LocalName == name) ?? [];

    public static XElement? Child(this XElement? parent, string name) => parent.Children(name).FirstOrDefault();

    public static IEnumerable<XElement> Below(this XElement? parent, string name) =>
        parent?.Descendants().Where(element => element.Name.LocalName == name) ?? [];

    /// <summary>The trimmed text of a child; empty if there is no such child.</summary>
    public static string ChildText(this XElement? parent, string name) => parent.Child(name)?.Value.Trim() ?? "";

    public static string AttributeText(this XElement? element, string name) => element?.Attribute(name)?.Value.Trim() ?? "";

    public static int Line(this XElement element) => ((IXmlLineInfo)element).LineNumber;

    // Windows programs declare ISO-8859-1 and EUC-KR but write their supersets, which XmlReader would misread without an error.
    private static int FindCodePage(byte[] file)
    {
        using var reader = new XmlTextReader(new MemoryStream(file)) { DtdProcessing = DtdProcessing.Prohibit, XmlResolver = null };
        try
        {
            return (file.AsSpan().StartsWith("<?xml"u8) && reader.Read() ? reader.Encoding?.WebName : null) switch
            {
                "iso-8859-1" => 1252,
                null or "euc-kr" => SavedText.KoreanCodePage,
                var name => CodePagesEncodingProvider.Instance.GetEncoding(name)?.CodePage ?? SavedText.KoreanCodePage,
            };
        }
        catch (XmlException)
        {
            // It does not know the names that Python and Java write, cp949 and MS949.
            return SavedText.KoreanCodePage;
        }
    }
}
