using System.Globalization;
using KafkaQuiz.Exchange.Importing;
using static KafkaQuiz.Exchange.Tests.HwpFiles;
using static KafkaQuiz.Exchange.Tests.Imports;

namespace KafkaQuiz.Exchange.Tests;

/// <summary>A .hwp file is read as the .hwpx file that Hangul would save it as.</summary>
[Trait("Category", "Slow")]
public sealed class HwpTests
{
    private static readonly byte[] choices = [.. Paragraph("① 팔로워 ② 리더"), .. Paragraph("정답: ②")];

    private static readonly byte[] table =
    [
        .. Paragraph(Anchor), .. Record(71, 1, [.. Kind("tbl "), .. Integers(1)]), .. Record(77, 2, []),
        .. Cell(0, 0, "로그"), .. Cell(0, 1, "하나"), .. Cell(0, 2, "둘"), .. Cell(1, 0, "P0"), .. Cell(1, 1, ""), .. Cell(1, 2, "리더"),
    ];

    private static readonly byte[] picture =
    [
        .. Paragraph(Anchor), .. Record(71, 1, [.. Kind("gso "), .. Integers(1)]), .. Record(76, 2, Kind("$pic")),
        .. Record(85, 3, [.. new byte[52], .. Integers(75, 75), .. new byte[11], 1, 0, .. new byte[9], .. Integers(75, 75)]),
    ];

    [Theory]
    [InlineData(0, 0)]
    [InlineData(1, 0)]
    [InlineData(0, 100)]
    public void Paragraphs_arrive_with_their_automatic_numbers(int flags, int emptyLines)
    {
        byte[] gap = [.. Enumerable.Repeat(Paragraph(""), emptyLines).SelectMany(bytes => bytes)];
        byte[] section = [.. Paragraph("하나?", shape: 1), .. choices, .. gap, .. Paragraph("둘?", shape: 1), .. choices];

        var report = QuestionImporter.Read(Write(section, flags));

        Assert.Equal(["하나? | 팔로워 / *리더", "둘? | 팔로워 / *리더"], report.Items.Select(Summarize));
        Assert.Contains("2. 둘?", report.ExtractedText, StringComparison.Ordinal);
    }

    [Fact]
    public void Formatting_marks_the_key_raises_an_exponent_and_strikes_out_a_word()
    {
        var item = ReadOne([.. Paragraph("1. 옛 210은?", changes: [3, 2, 5, 0, 6, 3, 8, 0]), .. Paragraph("① 20 ② 1024", changes: [5, 1])]);

        Assert.Equal("2^10은? | 20 / *1024", Summarize(item));
        Assert.Contains("Struck-out text is left out: 옛", DocumentFiles.Doubts(item), StringComparison.Ordinal);
    }

    [Fact]
    public void A_table_keeps_its_empty_cell_and_a_picture_becomes_the_image()
    {
        var item = ReadOne([.. Paragraph("1. 하나?"), .. table, .. picture, .. choices]);

        Assert.Matches(@"\| P0 \| +\| 리더 \|", item.Question!.Vary(0).Ask.Ko);
        Assert.Equal(DocumentFiles.Png, item.Image?.Bytes);
        Assert.Empty(item.Doubts);
    }

    [Fact]
    public void An_endnote_gives_the_key_and_a_formula_holds_its_question_back()
    {
        var item = ReadOne(
        [
            .. Paragraph($"1. {Anchor}은?{Anchor}"),
            .. Record(71, 1, Kind("eqed")), .. Record(88, 2, [.. Integers(0), .. Text("sqrt {2}")]),
            .. Record(71, 1, [.. Kind("en  "), .. Integers(1)]), .. Record(72, 2, []), .. Paragraph("정답 ②", level: 2),
            .. Paragraph("① 유리수 ② 무리수"),
        ]);

        Assert.Equal(("무리수", true), (RightChoice(item.Question), item.IsIncomplete));
    }

    [Theory]
    [InlineData(1 << 1, "password")]
    [InlineData(1 << 2, "locked for distribution")]
    [InlineData(1 << 14, "tracked changes")]
    public void A_file_that_cannot_be_read_as_printed_is_refused_with_the_cause(int flags, string cause) =>
        Assert.Contains(cause, QuestionImporter.Read(Write(choices, flags)).Refusal?.En, StringComparison.Ordinal);

    [Fact]
    public void A_scrambled_file_never_throws()
    {
        var random = new Random(int.Parse(Environment.GetEnvironmentVariable("KAFKAQUIZ_FUZZ_SEED") ?? "1", CultureInfo.InvariantCulture));
        byte[] whole = Write([.. Paragraph("하나?", shape: 1, changes: [1, 1]), .. table, .. picture, .. choices], flags: 0);
        ImportReport ReadScrambled()
        {
            byte[] file = [.. whole];
            for (int changes = random.Next(1, 20); changes > 0; changes--)
                file[random.Next(4, file.Length)] = (byte)(random.Next(3) == 0 ? 0xFF : random.Next(random.Next(2) == 0 ? 8 : 256));
            return QuestionImporter.Read(random.Next(10) == 0 ? file[..random.Next(file.Length)] : file);
        }

        var reports = Enumerable.Range(0, 1000).Select(_ => ReadScrambled()).ToList();

        Assert.Contains(reports, report => report.Refusal is null);
    }

    private static byte[] Cell(int row, int column, string text) =>
        [.. Record(72, 2, Integers(0, 0, column | (row << 16), 0x10001)), .. Paragraph(text, level: 2)];

    private static ImportedItem ReadOne(byte[] section) => Assert.Single(QuestionImporter.Read(Write(section)).Items);
}
