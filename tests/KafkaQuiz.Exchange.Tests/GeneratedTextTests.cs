using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using ClosedXML.Excel;
using FsCheck;
using FsCheck.Fluent;
using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Exchange.Exporting;
using KafkaQuiz.Exchange.Importing;

namespace KafkaQuiz.Exchange.Tests;

/// <summary>Sends generated text through each format. The expected text is the generator's, not the importer's.</summary>
public sealed partial class GeneratedTextTests
{
    private static readonly string[] pieces =
    [
        "리더", "(leader)", "가", "KStream<String, Long>", "<name>", "acks=all", "__consumer_offsets", "poll();",
        "{", "}", "{{", "{n}", "*", "**",
        "_", "~", "~~", "#", "\\", "|", "&", "&lt;", "<", ">", "<b>", "[x](y)", "![", "]]>", "-", "---",
        "+", "=", ":", "\"", "'", ",", "%", "7",
        "https://example.org/a_b", "<a.b@example.org>", "😀", " ", " ", " ",
    ];

    private static readonly Gen<string> line =
        Gen.Elements(pieces).ArrayOf(5).Select(parts => Spaces().Replace(string.Concat(parts), " ").Trim());

    private static readonly Gen<Sample> samples =
        from lines in Gen.Elements("", "", "  ", "    ").Zip(line, (indentation, text) => $"{indentation}{text}끝").ArrayOf(3)
        from choices in line.ArrayOf(3)
        from right in Gen.Choose(0, 2)
        select new Sample("질문?\n" + string.Join('\n', lines), [.. choices.Select((text, index) => $"{text}값{index}")], right);

    [Theory]
    [InlineData("gift")]
    [InlineData("moodle")]
    [InlineData("moodle with emphasis")]
    [InlineData("qti")]
    [InlineData("csv")]
    [InlineData("xlsx")]
    [InlineData("pasted")]
    [InlineData("markdown")]
    public void An_import_shows_the_same_text_and_gives_the_same_grades(string format) =>
        Prop.ForAll(samples.ToArbitrary(), sample => Compare(sample, Write(sample, format))).Check(PropertyRuns.Of(40));

    [Theory]
    [InlineData(ExportFormat.Moodle)]
    [InlineData(ExportFormat.Qti)]
    [InlineData(ExportFormat.Yaml)]
    public void An_export_shows_the_same_text_and_gives_the_same_grades(ExportFormat format) => Prop.ForAll(samples.ToArbitrary(), sample =>
    {
        var question = QuestionImporter.Read(Write(sample, "csv")).Items[0].Question!;
        Compare(sample, QuestionExporter.Write([question], new(format, "시험", Language.Ko)).File);
    }).Check(PropertyRuns.Of(40));

    private static void Compare(Sample sample, byte[] file)
    {
        var item = Assert.Single(QuestionImporter.Read(file).Items);
        Assert.Null(item.SkipReason);
        var variant = (SingleChoiceVariant)item.Question!.Vary(0);

        Assert.Equal(sample.Ask, Shown(variant.Ask));
        Assert.Equal(sample.Choices, variant.Choices.Select(choice => Shown(choice.Text)).OrderBy(text => text[^1]));
        var right = Assert.Single(variant.Choices, choice => Grader.Grade(variant, Response.Of("choice", choice.Key)).IsRight);
        Assert.Equal(sample.Choices[sample.Right], Shown(right.Text));
        Assert.DoesNotContain("differs", Imports.Losses(item), StringComparison.Ordinal);
    }

    private static string Shown(LocalizedText markdown)
    {
        string html = QuestionMarkdown.ToHtml(markdown.Ko);

        // A browser shows a line break within a paragraph only after <br>.
        html = Paragraph().Replace(
            html, paragraph => paragraph.Value.Replace('\n', ' ').Replace("<br /> ", "\n", StringComparison.Ordinal));
        string text = TypedText.Visible(WebUtility.HtmlDecode(Tag().Replace(html, ""))).Replace('\u00A0', ' ');
        return string.Join('\n', text.Split('\n', StringSplitOptions.RemoveEmptyEntries));
    }

    private static byte[] Write(Sample sample, string format)
    {
        string Each(Func<string, int, string> write) => string.Concat(sample.Choices.Select(write));
        string Moodle(Func<string, string> html) => $"""
            <quiz><question type="multichoice"><questiontext format="html"><text>{Encode(html(sample.Ask))}</text></questiontext>
            {Each((text, at) =>
                $"<answer format='html' fraction='{(at == sample.Right ? 100 : 0)}'><text>{Encode(html(text))}</text></answer>")}
            </question></quiz>
            """;
        string[][] rows = [["문제", "A", "B", "C", "정답"], [sample.Ask, .. sample.Choices, $"{sample.Right + 1}"]];
        return format == "xlsx" ? Workbook(rows) : Encoding.UTF8.GetBytes(format switch
        {
            "gift" => $"[plain]{Gift(sample.Ask)} {{{Each((text, at) => $"\n{(at == sample.Right ? '=' : '~')}[plain]{Gift(text)}")}\n}}",
            "moodle" => Moodle(Html),
            "moodle with emphasis" => Moodle(Emphasised),
            "qti" => $"""
                <questestinterop><item><presentation><mattext>{Encode(sample.Ask)}</mattext><response_lid ident="r">
                {Each((text, at) => $"<response_label ident='{at}'><mattext>{Encode(text)}</mattext></response_label>")}
                </response_lid></presentation>
                <respcondition><varequal respident="r">{sample.Right}</varequal><setvar>1</setvar></respcondition></item></questestinterop>
                """,
            "csv" => string.Join('\n', rows.Select(row => string.Join(',', row.Select(Quote)))),
            "pasted" => $"1. {sample.Ask}{Each((text, at) => $"\n{"①②③"[at]} {text}")}\n정답: {"①②③"[sample.Right]}",
            _ => $"## Q1\n```\n{sample.Ask}\n```{Each((text, at) => $"\n- {"ABC"[at]}. `{text}`")}\n\n**Answer:** {"ABC"[sample.Right]}",
        });
    }

    private static string Encode(string text) => WebUtility.HtmlEncode(text);

    private static string Quote(string cell) => '"' + cell.Replace("\"", "\"\"", StringComparison.Ordinal) + '"';

    private static string Gift(string text) => GiftSign().Replace(text, @"\$0");

    private static string Html(string text) =>
        Encode(text).Replace(" ", "&nbsp;", StringComparison.Ordinal).Replace("\n", "<br>", StringComparison.Ordinal);

    // The style changes every three characters, so that delimiters meet punctuation, spaces and each other.
    private static string Emphasised(string text)
    {
        string[] tags = ["b", "span", "i", "b", "code", "s"];
        var chunks = text.EnumerateRunes().Chunk(3).Select(runes => Html(string.Concat(runes)));
        return string.Concat(chunks.Select((chunk, index) => $"<{tags[index % tags.Length]}>{chunk}</{tags[index % tags.Length]}>"));
    }

    private static byte[] Workbook(string[][] rows)
    {
        using var workbook = new XLWorkbook();

        // As in Excel, a first apostrophe only says that the cell is text.
        workbook.AddWorksheet().Cell(1, 1).InsertData(rows.Select(row => row.Select(cell => "'" + cell).ToArray()));
        using var file = new MemoryStream();
        workbook.SaveAs(file);
        return file.ToArray();
    }

    [GeneratedRegex(" +")]
    private static partial Regex Spaces();

    [GeneratedRegex("<[^>]+>")]
    private static partial Regex Tag();

    [GeneratedRegex("<p>.*?</p>", RegexOptions.Singleline)]
    private static partial Regex Paragraph();

    [GeneratedRegex(@"[\\~=#{}:]")]
    private static partial Regex GiftSign();

    private sealed record Sample(string Ask, string[] Choices, int Right);
}
