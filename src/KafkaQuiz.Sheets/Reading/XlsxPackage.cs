using System.IO.Compression;
using System.Text;
using System.Xml;
using System.Xml.Linq;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Sheets.Reading;

/// <summary>Repacks an .xlsx file for ExcelDataReader, which expects the parts as Excel writes them.</summary>
public sealed class XlsxPackage
{
    private static readonly XNamespace relationships = "http://schemas.openxmlformats.org/package/2006/relationships";
    private static readonly XmlReaderSettings settings =
        new() { XmlResolver = null, DtdProcessing = DtdProcessing.Prohibit, CloseInput = true };

    private readonly Dictionary<string, ZipArchiveEntry> parts = new(StringComparer.OrdinalIgnoreCase);
    private long bytesLeft;

    private XlsxPackage(ZipArchive archive, long maxUnpackedBytes)
    {
        bytesLeft = maxUnpackedBytes;
        // Some programs write Windows' separators into the archive.
        foreach (var entry in archive.Entries) parts.TryAdd(entry.FullName.Replace('\\', '/').TrimStart('/'), entry);
    }

    /// <summary>The workbook as ExcelDataReader needs it. Throws if the file is no workbook, is damaged or unpacks to too much.</summary>
    /// <param name="maxUnpackedBytes">For all parts that are read. The command line has no limited process to stop it.</param>
    public static byte[] Repack(byte[] file, long maxUnpackedBytes)
    {
        using var source = new ZipArchive(new MemoryStream(file, writable: false), ZipArchiveMode.Read);
        using var repacked = new MemoryStream();
        using (var target = new ZipArchive(repacked, ZipArchiveMode.Create))
            new XlsxPackage(source, maxUnpackedBytes).CopyTo(target);
        return repacked.ToArray();
    }

    private void CopyTo(ZipArchive target)
    {
        string main = ReadRelations("").Find(relation => relation.Type == "officeDocument")?.Part ?? "xl/workbook.xml";
        if (!parts.ContainsKey(main) || !main.EndsWith(".xml", StringComparison.OrdinalIgnoreCase)) throw NoWorkbook();
        var relations = ReadRelations(main);
        var sheets = relations.FindAll(relation => relation.Type == "worksheet");

        Copy(main, "xl/workbook.xml");
        WriteRelations("_rels/.rels", [new("main", "officeDocument", "xl/workbook.xml")]);

        var copied = new List<Relation>();
        foreach (string type in (string[])["styles", "sharedStrings"])
        {
            if (relations.Find(relation => relation.Type == type) is { } found) CopyRelated(found, $"{type}.xml");
        }

        foreach (var (index, sheet) in sheets.Index()) CopyRelated(sheet, $"sheet{index}.xml");
        WriteRelations("xl/_rels/workbook.xml.rels", copied);

        void CopyRelated(Relation relation, string name)
        {
            Copy(relation.Part, $"xl/{name}");
            copied.Add(relation with { Part = name });
        }

        void WriteRelations(string name, List<Relation> list)
        {
            using var part = Create(name);
            new XElement(relationships + "Relationships", list.Select(relation => relation.ToXml())).Save(part);
        }

        Stream Create(string name) => target.CreateEntry(name, CompressionLevel.Fastest).Open();

        void Copy(string part, string name)
        {
            using var reader = Open(part)!;
            using var copy = Create(name);
            XlsxPart.Copy(reader, copy);
        }
    }

    /// <summary>The parts of the archive that a part refers to; the type without its namespace.</summary>
    private List<Relation> ReadRelations(string of)
    {
        int slash = of.LastIndexOf('/') + 1;
        var found = new List<Relation>();
        using var reader = Open($"{of[..slash]}_rels/{of[slash..]}.rels");
        while (reader?.Read() == true)
        {
            if (reader.LocalName != "Relationship" || reader.GetAttribute("TargetMode") == "External") continue;
            string type = reader.GetAttribute("Type") ?? "";
            string part = Resolve(of[..slash], reader.GetAttribute("Target") ?? "");
            if (parts.ContainsKey(part)) found.Add(new(reader.GetAttribute("Id") ?? "", type[(type.LastIndexOf('/') + 1)..], part));
        }

        return found;
    }

    private static string Resolve(string folder, string target) =>
        Uri.TryCreate(new Uri($"package://xlsx/{folder}"), target.Replace('\\', '/'), out var path)
            ? Uri.UnescapeDataString(path.AbsolutePath).TrimStart('/')
            : "";

    private XmlReader? Open(string part) =>
        parts.TryGetValue(part, out var entry) ? XmlReader.Create(Unpack(entry), settings) : null;

    // ZipArchive inflates no more than an entry declares. Many sheets can name the same part, so each reading counts.
    private Stream Unpack(ZipArchiveEntry entry)
    {
        ulong size = Math.Max((ulong)entry.Length, (ulong)entry.CompressedLength);
        if (size > (ulong)bytesLeft) throw new RefusedFileException(RosterRefusalCause.TooMuchInside);
        bytesLeft -= (long)size;
        return entry.Open();
    }

    private RefusedFileException NoWorkbook()
    {
        string type = parts.TryGetValue("mimetype", out var entry)
            ? new StreamReader(Unpack(entry), Encoding.ASCII).ReadLine() ?? ""
            : "";
        if (type.Contains("hwp", StringComparison.Ordinal)) return new(RosterRefusalCause.Hwp);
        string name = type.Contains("opendocument", StringComparison.Ordinal) ? "OpenDocument"
            : parts.ContainsKey("xl/workbook.bin") ? "Excel Binary (.xlsb)"
            : parts.ContainsKey("word/document.xml") ? "Word"
            : parts.ContainsKey("ppt/presentation.xml") ? "PowerPoint"
            : parts.Keys.Any(part => part.EndsWith(".iwa", StringComparison.OrdinalIgnoreCase)) ? "Numbers"
            : "ZIP";
        return new(RosterRefusalCause.OtherFormat, name: name);
    }

    private sealed record Relation(string Id, string Type, string Part)
    {
        public XElement ToXml() => new(
            relationships + "Relationship",
            new XAttribute("Id", Id),
            new XAttribute("Type", $"http://schemas.openxmlformats.org/officeDocument/2006/relationships/{Type}"),
            new XAttribute("Target", Part));
    }
}
