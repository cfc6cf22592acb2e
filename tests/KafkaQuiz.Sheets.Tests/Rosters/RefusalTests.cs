using System.IO.Compression;
using System.Text;
using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Sheets.Tests.Rosters;

public sealed class RefusalTests
{
    private static readonly byte[] oldOffice = [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1];

    public static TheoryData<RosterRefusalCause, string?, byte[]> Files => new()
    {
        { RosterRefusalCause.Empty, null, [] },
        { RosterRefusalCause.Empty, null, "\r\n \r\n"u8.ToArray() },
        { RosterRefusalCause.Empty, null, [0xEF, 0xBB, 0xBF] },
        { RosterRefusalCause.OldExcel, null, [.. oldOffice, .. new byte[600], .. Encoding.Unicode.GetBytes("Workbook"), .. new byte[100]] },
        { RosterRefusalCause.Password, null, [.. oldOffice, .. new byte[600], .. Encoding.Unicode.GetBytes("EncryptedPackage"), .. new byte[100]] },
        { RosterRefusalCause.Hwp, null, [.. oldOffice, .. new byte[600], .. Encoding.Unicode.GetBytes("\u0005HwpSummaryInformation"), .. new byte[100]] },
        { RosterRefusalCause.Hwp, null, Archive(("mimetype", "application/hwp+zip"), ("Contents/section0.xml", "<x/>")) },
        { RosterRefusalCause.DocumentSecurity, null, [0x9B, .. " DRMONE  This Document is encrypted and protected by Fasoo DRM "u8, 0, 1, 2] },
        { RosterRefusalCause.DocumentSecurity, null, [.. "SCDSA002"u8, 0, 1, 2] },
        { RosterRefusalCause.OtherFormat, "PDF", "%PDF-1.7\n..."u8.ToArray() },
        { RosterRefusalCause.OtherFormat, "XML", "<?xml version=\"1.0\"?><students/>"u8.ToArray() },
        { RosterRefusalCause.Damaged, null, "<?xml version=\"1.0\"?><Workbook><Worksheet><Table><Row>"u8.ToArray() },
        { RosterRefusalCause.NoTitles, null, "<?xml version=\"1.0\"?><Workbook><Worksheet><Table><Row><Cell><Data>1</Data></Cell></Row></Table></Worksheet></Workbook>"u8.ToArray() },
        { RosterRefusalCause.OtherFormat, "OpenDocument", Archive(("mimetype", "application/vnd.oasis.opendocument.spreadsheet"), ("content.xml", "<x/>")) },
        { RosterRefusalCause.OtherFormat, "Word", Archive(("[Content_Types].xml", "<x/>"), ("word/document.xml", "<x/>")) },
        { RosterRefusalCause.OtherFormat, "Excel Binary (.xlsb)", Archive(("xl/workbook.bin", "x")) },
        { RosterRefusalCause.OtherFormat, "ZIP", Archive(("roster.csv", Sample.Csv)) },
        { RosterRefusalCause.Damaged, null, [.. "PK\u0003\u0004"u8, .. new byte[500]] },
        { RosterRefusalCause.Damaged, null, WorkbookTests.Bare("<row><c></row>") },
        { RosterRefusalCause.Damaged, null, WorkbookTests.Bare("<!DOCTYPE x [<!ENTITY a \"b\">]>&a;") },
        { RosterRefusalCause.UnknownEncoding, null, [0xC7, 0xD0, 0xFF, 0xFF, 0x80, 0x80] },
        { RosterRefusalCause.NoTitles, null, "20230001,학생 가\n20230002,학생 나\n"u8.ToArray() },
        { RosterRefusalCause.NoTitles, null, WorkbookTests.Bare("") },
    };

    [Theory]
    [MemberData(nameof(Files))]
    public void A_file_that_holds_no_roster_is_refused_by_name(RosterRefusalCause cause, string? name, byte[] file) => Assert.Equal(new RosterRefusal(cause, Name: name), Sample.Refusal(file));

    [Fact]
    public void A_file_past_a_limit_is_refused_as_a_whole()
    {
        byte[] file = Encoding.UTF8.GetBytes(Sample.Csv);
        Assert.Equal(new(RosterRefusalCause.TooLarge, file.Length - 1), Sample.Refusal(file, new() { MostBytes = file.Length - 1 }));
        Assert.Equal(new(RosterRefusalCause.TooManyRows, 2), Sample.Refusal(file, new() { MostRows = 2 }));
        Assert.Equal(2, Sample.Roster(file, new() { MostBytes = file.Length, MostRows = 3 }).People.Count());
        byte[] workbook = WorkbookTests.Bare("<row><c t=\"inlineStr\"><is><t>학번</t></is></c></row><row><c><v>20230001</v></c></row><row><c><v>20230002</v></c></row>");
        Assert.Equal(new(RosterRefusalCause.TooManyRows, 2), Sample.Refusal(workbook, new() { MostRows = 2 }));
        Assert.Equal(2, Sample.Roster(workbook, new() { MostRows = 3 }).People.Count());
    }

    [Fact]
    public void A_small_workbook_that_unpacks_to_much_is_refused_where_the_limit_is_reached()
    {
        byte[] file = WorkbookTests.Bare(string.Concat(Enumerable.Repeat("<row/>", 500_000)));
        Assert.True(file.Length < 50_000);
        Assert.Equal(new(RosterRefusalCause.TooMuchInside), Sample.Refusal(file, new() { MostUnpackedBytes = 1_000_000 }));
    }

    [Fact]
    public void A_part_that_understates_its_size_is_not_unpacked_beyond_it()
    {
        string rows = "<row><c t=\"str\"><v>학번</v></c></row>" + string.Concat(Enumerable.Repeat("<row/>", 500_000));
        byte[] file = WorkbookTests.Bare(rows);
        byte[] size = BitConverter.GetBytes(Encoding.UTF8.GetByteCount($"<worksheet><sheetData>{rows}</sheetData></worksheet>"));
        while (file.AsSpan().IndexOf(size) is >= 0 and var at) BitConverter.GetBytes(1000).CopyTo(file, at);

        Assert.Equal(new(RosterRefusalCause.Damaged), Sample.Refusal(file, new() { MostUnpackedBytes = 1_000_000 }));
    }

    [Fact]
    public void Rows_and_columns_that_no_spreadsheet_has_cost_nothing()
    {
        var roster = Sample.Roster(WorkbookTests.Bare("""
            <row r="1"><c r="A1" t="inlineStr"><is><t>학번</t></is></c></row>
            <row r="2147483647"><c r="A2"><v>20230001</v></c><c r="ZZZZZZZZ2"><v>1</v></c><c r="XFD2"><v>1</v></c></row>
            """));
        Assert.Equal(["1 Skipped Titles", "2 Taken 20230001 ?"], Sample.Lines(roster));
    }

    [Fact]
    public void A_broken_file_never_throws()
    {
        byte[] workbook = Sample.Workbook(book => book.AddWorksheet("명단").Cell("A1").InsertData(new object[][] { ["학번", "이름"], [20230001, "학생 가"] }));
        for (int length = 0; length < workbook.Length; length += 211) Sample.Read(workbook[..length]);
        for (int at = 0; at < workbook.Length; at += 97)
        {
            byte[] changed = [.. workbook];
            changed[at] ^= 0xFF;
            Sample.Read(changed);
        }
    }

    public static TheoryData<RosterRefusalCause> Causes => [.. Enum.GetValues<RosterRefusalCause>()];

    [Theory]
    [MemberData(nameof(Causes))]
    public void Every_refusal_says_what_is_wrong_and_what_to_do(RosterRefusalCause cause)
    {
        var refusal = new RosterRefusal(cause, 10_485_760, "PDF");
        Assert.All([refusal.Message, refusal.Fix], text => Assert.True(text.Ko.EndsWith('.') && text.En.EndsWith('.') && text.En.All(letter => letter < 'ㄱ'), text.En));
    }

    private static byte[] Archive(params (string Name, string Content)[] parts)
    {
        using var file = new MemoryStream();
        using (var archive = new ZipArchive(file, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var (name, content) in parts)
            {
                using var part = archive.CreateEntry(name).Open();
                part.Write(Encoding.UTF8.GetBytes(content));
            }
        }

        return file.ToArray();
    }
}
