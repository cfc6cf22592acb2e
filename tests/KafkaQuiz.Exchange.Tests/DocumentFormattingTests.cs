using KafkaQuiz.Exchange.Importing;
using static KafkaQuiz.Exchange.Tests.DocumentFiles;
using static KafkaQuiz.Exchange.Tests.Imports;

namespace KafkaQuiz.Exchange.Tests;

/// <summary>Text arrives as it is printed, and a question from which something was left out waits for confirmation.</summary>
public sealed class DocumentFormattingTests
{
    private const string White = "<color val='FFFFFF'/>";

    [Theory]
    [InlineData("<strike/>", "Struck-out")]
    [InlineData("<dstrike/>", "Struck-out")]
    [InlineData("<rStyle val='Old'/>", "Struck-out")]
    [InlineData("<vanish/>", "Hidden")]
    [InlineData(White, "Hidden")]
    [InlineData("<color val='000000'/><shd fill='000000'/>", "Hidden")]
    public void An_8_that_word_does_not_show_is_no_part_of_the_key_12(string properties, string cause)
    {
        var report = ReadWord(
            Paragraphs("1. How many?", Run("Answer: ") + Run("8", properties) + Run("12")),
            ("word/styles.xml", "<styles><style styleId='Old'><rPr><strike/></rPr></style></styles>"));

        AssertHeldBack(report, "How many? | numeric: 12", cause);
    }

    [Theory]
    [InlineData("<charPr id='1'><strikeout shape='SOLID'/></charPr>", "Struck-out")]
    [InlineData("<charPr id='1'><strikeout shape='DOUBLE_SLIM'/></charPr>", "Struck-out")]
    [InlineData("<charPr id='1'><underline type='CENTER'/></charPr>", "Struck-out")]
    [InlineData("<charPr id='1' textColor='#FFFFFF' shadeColor='none'/>", "Hidden")]
    public void An_8_that_hangul_does_not_show_is_no_part_of_the_key_12(string style, string cause) => AssertHeldBack(
        ReadHangul(style, HangulRun("1. How many?"), HangulRun("Answer: ") + HangulRun("8", 1) + HangulRun("12")),
        "How many? | numeric: 12",
        cause);

    [Theory]
    [InlineData("", "90 687 m 95.5 687 l S", "Struck-out")]
    [InlineData("", "90 686.7 5.5 0.6 re f", "Struck-out")]
    [InlineData("1 g", "", "Hidden")]
    [InlineData("3 Tr", "", "Hidden")]
    public void An_8_that_a_pdf_does_not_show_is_no_part_of_the_key_12(string state, string drawing, string cause) => AssertHeldBack(
        ReadPdf($"{PdfLines(50, 700, "1. How many?", "Answer:")} q {state} {PdfLines(90, 684, "8")} Q {PdfLines(96, 684, "12")} {drawing}"),
        "How many? | numeric: 12",
        cause);

    [Theory]
    [InlineData("<charPr id='1'><strikeout shape='NONE'/></charPr>")]
    [InlineData("<charPr id='1'><strikeout shape='3D'/></charPr>")]
    [InlineData("<charPr id='1' textColor='#FFFFFF' shadeColor='#000080'/>")]
    [InlineData("<borderFill id='2'><fillBrush><gradation/></fillBrush></borderFill>"
        + "<charPr id='1' textColor='#FFFFFF' borderFillIDRef='2'/>")]
    public void Text_that_hangul_shows_is_kept(string style) =>
        AssertSure(ReadHangul(style, HangulRun("1. How ") + HangulRun("many?", 1), HangulRun("Answer: 12")), "How many? | numeric: 12");

    [Fact]
    public void White_text_of_hangul_is_kept_in_a_painted_range_of_cells()
    {
        const string styles = "<borderFill id='2'><fillBrush><winBrush faceColor='#000080'/></fillBrush></borderFill>"
            + "<charPr id='1' textColor='#FFFFFF'/>";
        const string zone = "<cellzone startRowAddr='0' endRowAddr='0' startColAddr='0' endColAddr='1' borderFillIDRef='2'/>";
        string cell = $"<tc><p>{HangulRun("1. How many?", 1)}</p><cellAddr rowAddr='0' colAddr='1'/></tc>";
        string table = $"<run><tbl><cellzoneList>{zone}</cellzoneList><tr>{cell}</tr></tbl></run>";

        var report = ReadHangul(styles, table, HangulRun("Answer: 12"));

        AssertSure(report, "How many? | numeric: 12");
    }

    [Theory]
    [InlineData("", "<strike val='0'/>")]
    [InlineData("", White + "<highlight val='black'/>")]
    [InlineData("<pPr><shd fill='000080'/></pPr>", White)]
    public void Text_that_word_shows_is_kept(string paragraph, string run) =>
        AssertSure(ReadWord(Paragraphs(paragraph + Run("1. How ") + Run("many?", run), "Answer: 12")), "How many? | numeric: 12");

    [Theory]
    [InlineData("50 698 m 115 698 l S")]
    [InlineData("20 703 m 500 703 l S")]
    [InlineData("40 670 200 50 re f 1 g")]
    [InlineData("3 Tr")]
    public void Text_of_a_pdf_is_kept_if_it_is_underlined_on_a_border_white_on_black_or_recognised_from_a_scan(string before) =>
        AssertSure(ReadPdf($"{before} {PdfLines(50, 700, "1. How many?", "Answer: 12")}"), "How many? | numeric: 12");

    [Fact]
    public void An_answer_in_white_leaves_its_blank_empty()
    {
        var item = ReadWord(Paragraphs(Run("1. 레코드의 위치를 (") + Run("오프셋", White) + Run(")이라고 한다."), "정답: 오프셋")).Items.Single();

        Assert.Matches(@"\A레코드의 위치를 \(\s+\)이라고 한다\. \| text: 오프셋\z", Summarize(item));
        Assert.True(item.NeedsConfirmation);
    }

    [Theory]
    [InlineData("", "Answer: 12")]
    [InlineData("Answer: ", "12")]
    public void An_answer_line_in_white_is_still_the_key(string shown, string white) =>
        AssertSure(ReadWord(Paragraphs("1. How many?", Run(shown) + Run(white, White))), "How many? | numeric: 12");

    [Fact]
    public void A_paragraph_that_is_wholly_struck_out_holds_back_only_its_own_question()
    {
        var report = ReadWord(Paragraphs("1. How many?", Run("Count twice.", "<strike/>"), "Answer: 12", "2. And now?", "Answer: 13"));

        Assert.Equal(["Struck-out text is left out: Count twice.", ""], report.Items.Select(Doubts));
    }

    [Theory]
    [InlineData("subscript", "2", " in decimal?", "100₂ in decimal?")]
    [InlineData("subscript", "max", " in decimal?", "100_max in decimal?")]
    [InlineData("superscript", "10", " in decimal?", "100^10 in decimal?")]
    [InlineData("superscript", "n+1", " in decimal?", "100^(n+1) in decimal?")]
    [InlineData("superscript", "2", "5 in decimal?", "100^(2)5 in decimal?")]
    [InlineData("superscript", "th", " in decimal?", "100th in decimal?")]
    public void Raised_and_lowered_text_stays_apart_from_its_neighbours(string position, string script, string after, string asked)
    {
        string runs = string.Concat(script.Select(letter => Run(letter.ToString(), $"<vertAlign val='{position}'/>")));

        AssertSure(ReadWord(Paragraphs(Run("1. 100") + runs + Run(after), "Answer: 14")), asked + " | numeric: 14");
    }

    [Fact]
    public void Hangul_and_pdf_keep_a_subscript()
    {
        const string style = "<charPr id='1'><subscript/></charPr>";
        const string page = "BT /F 10 Tf 50 700 Td (1. 100) Tj /F 7 Tf -2 Ts (2) Tj /F 10 Tf 0 Ts ( is?) Tj ET\n";
        string question = HangulRun("1. 100") + HangulRun("2", 1) + HangulRun(" is?");

        AssertSure(ReadHangul(style, question, HangulRun("Answer: 4")), "100₂ is? | numeric: 4");
        AssertSure(ReadPdf(page + PdfLines(50, 684, "Answer: 4")), "100₂ is? | numeric: 4");
    }

    [Fact]
    public void A_key_with_a_subscript_can_be_typed_without_it()
    {
        var report = ReadWord(Paragraphs("1. Water?", Run("Answer: H") + Run("2", "<vertAlign val='subscript'/>") + Run("O")));

        Assert.Equal(1, Grade(report.Items.Single().Question!, "H2O"));
    }

    [Fact]
    public void Underlined_spaces_are_a_blank() => AssertSure(
        ReadWord(Paragraphs(Run("1. Writes go to the ") + Run("      ", "<u val='single'/>"), "Answer: leader")),
        "Writes go to the ＿＿＿＿ | text: leader");

    [Theory]
    [InlineData("<r><rPr><rFonts ascii='Symbol' hAnsi='Symbol'/></rPr><t>m</t></r>", "μ")]
    [InlineData("<r><rPr><rFonts ascii='Symbol'/></rPr><t>\uF06D</t></r>", "μ")]
    [InlineData("<r><sym font='Symbol' char='F06D'/></r>", "μ")]
    [InlineData("<r><rPr><rFonts ascii='Symbol'/></rPr><t>\u00B3 2 \u00B4 DW초</t></r>", "≥ 2 × ΔΩ초")]
    [InlineData("<r><rPr><rFonts ascii='Wingdings'/></rPr><t>\u00E0</t></r>", "→")]
    [InlineData("<r><rPr><rFonts ascii='Segoe UI Symbol'/></rPr><t>m</t></r>", "m")]
    [InlineData("<r><rPr><rFonts cs='Symbol'/></rPr><t>m</t></r>", "m")]
    public void A_letter_in_a_symbol_font_is_read_as_it_is_printed(string run, string printed) =>
        AssertSure(ReadWord(Paragraphs(Run("1. Is 5 ") + run + Run("s short?"), "Answer: True")), $"Is 5 {printed}s short? | true");

    [Theory]
    [InlineData("<font face='Symbol'>m</font>")]
    [InlineData("<span style='font-family: Symbol'><span>m</span></span>")]
    public void Html_that_was_pasted_from_word_keeps_its_symbols(string symbol) =>
        Assert.Equal("Is 5 μs short? | true", Summarize(Read($"### 1. Is 5 {symbol}s short?\nAnswer: True").Items[0]));

    [Theory]
    [InlineData("<r><rPr><rFonts ascii='Wingdings'/></rPr><t>J</t></r>")]
    [InlineData("<r><t>\uE034\uE035</t></r>")]
    [InlineData("<r><t>\U000F02B1</t></r>")]
    [InlineData("<r><instrText>EQ \\f(1,2)</instrText></r>")]
    public void A_symbol_that_only_its_font_or_field_can_draw_makes_the_question_incomplete(string symbol)
    {
        var item = ReadWord(Paragraphs(Run("1. Twice ") + symbol + Run(" is?"), "Answer: 24")).Items.Single();

        Assert.True(item.IsIncomplete);
        Assert.Contains("symbol", Losses(item), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("<b/>")]
    [InlineData("<color val='FF0000'/>")]
    [InlineData("<highlight val='yellow'/>")]
    [InlineData("<u val='single'/>")]
    public void The_choice_that_is_formatted_unlike_the_others_is_proposed_as_the_key(string properties)
    {
        var report = ReadWord(Paragraphs(
            Run("1. 하나?", properties), "① x", Run("② y", properties), "③ z",
            "2. 둘?", Run("① x  ② y  ") + Run("③", properties) + Run(" z"),
            "3. 셋?", Run("① x", properties), "② y", "③ z", "정답: ②",
            "4. 넷?", Run("① x", properties), Run("② y", properties), Run("③ z", properties)));

        Assert.Equal(
            ["하나? | x / *y / z", "둘? | x / y / *z", "셋? | x / *y / z", "skipped: No answer is given."], report.Items.Select(Summarize));
        Assert.Equal([true, true, false, false], report.Items.Select(item => item.NeedsConfirmation));
    }

    [Fact]
    public void No_key_is_proposed_if_bold_and_red_mark_different_choices()
    {
        var report = ReadWord(Paragraphs("1. 하나?", Run("① x", "<b/>"), Run("② y", "<color val='FF0000'/>"), "③ z"));

        Assert.Equal("skipped: No answer is given.", Summarize(report.Items.Single()));
    }

    [Fact]
    public void A_red_choice_is_proposed_in_hangul_and_pdf()
    {
        const string red = "<charPr id='1' textColor='#FF0000'/>";
        string page = $"{PdfLines(50, 700, "1. Who?", "A. x")} 1 0 0 rg {PdfLines(50, 668, "B. y")}";

        AssertHeldBack(ReadHangul(red, HangulRun("1. Who?"), HangulRun("A. x"), HangulRun("B. y", 1)), "Who? | x / *y", "coloured");
        AssertHeldBack(ReadPdf(page), "Who? | x / *y", "coloured");
    }

    private static void AssertHeldBack(ImportReport report, string summary, string cause)
    {
        var item = Assert.Single(report.Items);
        Assert.Equal(summary, Summarize(item));
        Assert.True(item.NeedsConfirmation);
        Assert.Contains(cause, Doubts(item), StringComparison.Ordinal);
    }

    private static void AssertSure(ImportReport report, string summary)
    {
        var item = Assert.Single(report.Items);
        Assert.Equal(summary, Summarize(item));
        Assert.Empty(item.Doubts);
        Assert.False(item.IsIncomplete);
    }
}
