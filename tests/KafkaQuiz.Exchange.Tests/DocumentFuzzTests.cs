using System.Globalization;
using System.Xml.Linq;
using KafkaQuiz.Exchange.Importing;
using static KafkaQuiz.Exchange.Tests.DocumentFiles;

namespace KafkaQuiz.Exchange.Tests;

/// <summary>
/// A scrambled document is read or refused, and never throws. The files stay well-formed, so that the changes reach our readers.
/// KAFKAQUIZ_FUZZ_SEED draws other cases.
/// </summary>
[Trait("Category", "Slow")]
public sealed class DocumentFuzzTests
{
    private const int Cases = 300;

    private static readonly string[] values =
        ["", " ", "0", "1", "-1", "2147483647", "FFFFFF", "1.", "②", "정답: ②", "A. x", "\n", "\t", "\uE000", "⟦그림 picture⟧", "[1~2]", "{x}"];

    private readonly Random random =
        new(int.Parse(Environment.GetEnvironmentVariable("KAFKAQUIZ_FUZZ_SEED") ?? "1", CultureInfo.InvariantCulture));

    [Fact]
    public void A_scrambled_word_file_never_throws()
    {
        const string merged = "<tbl><tr><tc><tcPr><gridSpan val='2'/><vMerge/></tcPr><p><r><t>x</t></r></p></tc></tr></tbl>";
        string body = Paragraphs(
            Run("1. Who?") + Run("2", "<vertAlign val='subscript'/>") + Run("old", "<strike/>") + "<r><footnoteReference id='1'/></r>",
            "<r><drawing><inline><blip embed='r1'/></inline></drawing><br/><endnoteReference id='1'/></r>",
            $"<r><drawing><txbxContent>{Paragraphs("A passage")}</txbxContent></drawing></r>")
            + Table("Log|One", "P0|leader") + merged + Paragraphs(Run("① x", "<color val='FF0000'/>"), "② y")
            + Table("번호|문제|정답", "2|둘?/① x/② y|②");
        string notes = $"<notes><footnote id='1'>{Paragraphs("If so.")}</footnote><endnote id='1'>{Paragraphs("정답 ②")}</endnote></notes>";
        const string relationships = "<Relationships><Relationship Id='r1' Target='media/image1.png'/></Relationships>";

        AssertNeverThrows(() => ReadArchive(
            ("word/document.xml", ScrambleXml($"<document><body>{body}</body></document>")),
            ("word/footnotes.xml", ScrambleXml(notes)),
            ("word/endnotes.xml", ScrambleXml(notes)),
            ("word/_rels/document.xml.rels", relationships)));
    }

    [Fact]
    public void A_scrambled_hangul_file_never_throws()
    {
        static string Cell(int column, string text) =>
            $"<tc><subList><p>{HangulRun(text)}</p></subList><cellAddr colAddr='{column}'/><cellSpan rowSpan='1' colSpan='1'/></tc>";
        string section = $"""
            <sec>
              <p><run><ctrl><endNote number='1'><p>{HangulRun("정답 ②")}</p></endNote></ctrl></run>
                {HangulRun("Who?")}{HangulRun("old", 1)}</p>
              <p><run><tbl><tr>{Cell(0, "Log")}{Cell(1, "One")}</tr><tr>{Cell(0, "P0")}{Cell(1, "leader")}</tr></tbl></run></p>
              <p><run><pic><pos treatAsChar='1'/></pic><equation><script>1+1</script></equation></run></p>
              <p>{HangulRun("① x<tab/><markpenBegin/>② y<markpenEnd/><lineBreak/>")}</p>
            </sec>
            """;
        const string header =
            "<head><charPr id='0' textColor='#000000'/><charPr id='1'><strikeout shape='SOLID'/><supscript/></charPr></head>";

        AssertNeverThrows(() => ReadArchive(("Contents/section0.xml", ScrambleXml(section)), ("Contents/header.xml", ScrambleXml(header))));
    }

    [Fact]
    public void A_scrambled_pdf_never_throws()
    {
        string page = PdfLines(50, 700, "1. Who?", "Log", "P0", "A. x", "B. y", "Answer: B") + PdfLines(105, 684, "One", "leader")
            + "100 660 m 100 695 l S 50 703 m 80 703 l S 1 g 300 300 50 50 re f " + PdfLines(320, 700, "2. How many?", "Answer: 12");
        string[] numbers = ["0", "1", "-5", "7", "99999999999", "0.0001", "300", "684", "700"];
        string Scramble(string word) => word.All(char.IsAsciiDigit) && random.Next(12) == 0 ? numbers[random.Next(numbers.Length)] : word;

        AssertNeverThrows(() => ReadPdf(string.Join(' ', page.Split(' ').Select(Scramble))));
    }

    private static void AssertNeverThrows(Func<ImportReport> read)
    {
        var reports = Enumerable.Range(0, Cases).Select(_ => read()).ToList();

        // The files are whole, so "damaged" would be an exception of ours that was caught.
        Assert.DoesNotContain(reports, report => report.Refusal?.En.Contains("damaged", StringComparison.Ordinal) == true);
        Assert.Contains(reports, report => report.Items.Any(item => item.Question is not null));
    }

    private string ScrambleXml(string xml)
    {
        var root = XElement.Parse(xml, LoadOptions.PreserveWhitespace);
        for (int changes = random.Next(6); changes > 0 && root.Descendants().ToList() is [_, ..] elements; changes--)
        {
            var element = elements[random.Next(elements.Count)];
            var other = new XElement(elements[random.Next(elements.Count)]);
            string value = values[random.Next(values.Length)];
            switch (random.Next(5))
            {
                case 0:
                    element.Remove();
                    break;
                case 1:
                    element.Add(other);
                    break;
                case 2:
                    element.AddAfterSelf(other);
                    break;
                case 3:
                    element.Attributes().FirstOrDefault(attribute => attribute.Name.Namespace != XNamespace.Xml)?.SetValue(value);
                    break;
                default:
                    element.Value = value;
                    break;
            }
        }

        return root.ToString(SaveOptions.DisableFormatting);
    }
}
