using System.Xml;

namespace KafkaQuiz.Sheets.Reading;

/// <summary>
/// Copies a part of an .xlsx file, and respells what ExcelDataReader would silently misread. The list is in
/// docs/contributing/features.md.
/// </summary>
internal sealed class XlsxPart(XmlReader reader, XmlWriter writer)
{
    private const string Main = "http://schemas.openxmlformats.org/spreadsheetml/2006/main";
    private const string Relationships = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const string FirstUnreadCell = "SG1";
    private const string DateFormat = "14";
    private const int LastRowOfExcel = 1_048_576;

    private readonly HashSet<string> customFormats = [];
    private int row;
    private int column;

    public static void Copy(XmlReader reader, Stream target)
    {
        using var writer = XmlWriter.Create(target, new() { NewLineHandling = NewLineHandling.Entitize });
        new XlsxPart(reader, writer).CopyNodes();
    }

    private void CopyNodes()
    {
        bool isValue = false;
        while (reader.Read())
        {
            switch (reader.NodeType)
            {
                case XmlNodeType.Element:
                    isValue = reader.LocalName is "t" or "v" && !reader.IsEmptyElement;
                    CopyElement();
                    break;
                case XmlNodeType.EndElement:
                    isValue = false;
                    writer.WriteEndElement();
                    break;
                case XmlNodeType.Text or XmlNodeType.CDATA or XmlNodeType.Whitespace or XmlNodeType.SignificantWhitespace when isValue:
                    writer.WriteString(reader.Value);
                    break;
            }
        }
    }

    private void CopyElement()
    {
        var (name, isEmpty) = (reader.LocalName, reader.IsEmptyElement);
        if (name == "numFmt") customFormats.Add(reader.GetAttribute("numFmtId") ?? "");
        if (name == "row") BeginRow();
        if (name == "c") column = CellRange.ColumnOf(reader.GetAttribute("r")) ?? column + 1;
        bool isTooFarRight = name == "c" && column >= RawRow.MostColumns;
        if (isTooFarRight && isEmpty) return;

        writer.WriteStartElement(name, Main);
        if (name == "row") writer.WriteAttributeString("r", XmlConvert.ToString(row));
        // Or the library trims each run of a text, and so joins its words.
        if (name == "t") writer.WriteAttributeString("xml", "space", null, "preserve");
        if (isTooFarRight) writer.WriteAttributeString("r", FirstUnreadCell);
        if (name == "col" && reader.GetAttribute("width") is null) writer.WriteAttributeString("width", "8");
        while (reader.MoveToNextAttribute())
        {
            if (reader.NamespaceURI.Length == 0 && Respell(name) is { } value)
                writer.WriteAttributeString(reader.LocalName, value);
            else if (name == "sheet" && reader.LocalName == "id")
                writer.WriteAttributeString("id", Relationships, reader.Value);
        }

        if (isEmpty) writer.WriteEndElement();
    }

    // A number that is missing or does not go up is counted on.
    private void BeginRow()
    {
        row = int.TryParse(reader.GetAttribute("r"), out int number) && number > row && number <= LastRowOfExcel ? number : row + 1;
        column = -1;
    }

    /// <summary>The value to write for the current attribute; null to leave it out.</summary>
    private string? Respell(string element) => (element, reader.LocalName, reader.Value) switch
    {
        ("row", "r", _) => null,
        ("c", "r", var cell) => column < RawRow.MostColumns && CellRange.ColumnOf(cell) is not null ? cell.ToUpperInvariant() : null,
        ("c", "t", "e") => "str",
        // The library gives these times of Korean Excel their Chinese formats.
        ("xf", "numFmtId", "32" or "33") when !customFormats.Contains(reader.Value) => DateFormat,
        // The library reports a row without a height as it does a hidden one.
        (_, "defaultRowHeight", _) => null,
        (_, "hidden" or "customHeight" or "customWidth", "true") => "1",
        (_, _, var value) => value,
    };
}
