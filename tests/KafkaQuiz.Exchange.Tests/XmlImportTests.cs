using System.Text;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Exchange.Importing;
using static KafkaQuiz.Exchange.Tests.Imports;

namespace KafkaQuiz.Exchange.Tests;

public sealed class XmlImportTests
{
    private static string Moodle(string html, string file = "") => $"""
        <quiz><question type="shortanswer"><questiontext format="html"><text><![CDATA[{html}]]></text>{file}</questiontext>
        <answer fraction="100"><text>ISR</text></answer></question></quiz>
        """;

    [Theory]
    [InlineData("<p>하나<br>둘<br></p><p><br></p><p><b>셋 </b>넷</p>", "하나\\\n둘\n\n**셋** 넷")]
    [InlineData("<ul><li>a*b</li><li><code>a*b</code></li></ul>", "- a\\*b\n- `a*b`")]
    [InlineData("<pre>a {\n  b\n}</pre>", "```\na {{\n  b\n}\n```")]
    [InlineData("<table><tr><th>a</th><th>b</th></tr><tr><td>1</td></tr></table>", "| a | b |\n| --- | --- |\n| 1 |  |")]
    [InlineData("<p>if a:<br>&nbsp; b</p>", "if a:\\\n&nbsp;&nbsp;b")]
    [InlineData("<pre><div>a</div><div>  b</div></pre>", "```\na\n  b\n```")]
    [InlineData("<p>List<Object>와 --to <time></p>", "List<Object>와 --to <time>")]
    [InlineData("<ol start=3><li>a<li>b</ol>", "3. a\n4. b")]
    [InlineData("<ol style='list-style-type: upper-roman'><li>a<li><p>b</p></ol>", "I. a\n\nII. b")]
    [InlineData("<b>a</b><span style='font-weight: 700'>b<br>c</span>", "**ab**\\\n**c**")]
    [InlineData("<table><tr><td>a<br>b</td></tr></table>", "> a\\\n> b")]
    public void Html_becomes_markdown(string html, string expected) => Assert.Equal(expected, Only<ShortTextQuestion>(Moodle(html)).Info.Ask.Ko);

    [Theory]
    [InlineData("EUC-KR", 949, "똠방")]
    [InlineData("MS949", 949, "똠방")]
    [InlineData("UTF-8", 949, "똠방")]
    [InlineData("EUC-KR", 65001, "똠방")]
    [InlineData("UTF-8", 1200, "똠방")]
    [InlineData("ISO-8859-1", 1252, "“créé”")]
    [InlineData("windows-1252", 1252, "créé")]
    [InlineData("GB2312", 936, "分区")]
    public void Xml_is_read_as_it_was_saved(string declared, int codePage, string ask)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(codePage) ?? Encoding.GetEncoding(codePage);
        byte[] file = encoding.GetBytes($"<?xml version='1.0' encoding='{declared}'?>{Moodle(ask)}");

        var item = Assert.Single(QuestionImporter.Read(codePage == 1200 ? [.. encoding.Preamble, .. file] : file).Items);

        Assert.Equal(ask, item.Question!.Info.Ask.Ko);
    }

    [Fact]
    public void Scripts_handlers_and_foreign_images_are_removed_and_named()
    {
        var item = Read(Moodle("""<p onclick="x()">질문<script>x()</script><a href="javascript:x()">링크</a><img src="a.png"></p>""")).Items[0];

        Assert.Equal("질문링크", item.Question!.Info.Ask.Ko);
        Assert.Equal(3, item.Losses.Count);
    }

    [Fact]
    public void An_embedded_image_becomes_the_figure()
    {
        string file = $"""<file name="a b.png" encoding="base64">{Convert.ToBase64String([0x89, 0x50, 0x4E, 0x47, 1])}</file>""";

        var item = Read(Moodle("""질문<img src="@@PLUGINFILE@@/a%20b.png" alt="브로커">""", file)).Items[0];

        Assert.Equal((item.Image!.Path, "브로커"), (item.Question!.Info.Figure, item.Question.Info.FigureAlt!.Ko));
        Assert.Empty(item.Losses);
    }

    [Fact]
    public void A_reference_to_a_bank_that_the_export_lacks_is_named()
    {
        var item = Assert.Single(Read("""
            <questestinterop><assessment><section title="복제 문제"><selection_ordering><selection>
            <sourcebank_ref>g123</sourcebank_ref><selection_number>5</selection_number>
            </selection></selection_ordering></section></assessment></questestinterop>
            """).Items);

        Assert.Equal("복제 문제", item.Title);
        Assert.Contains("g123", item.SkipReason!.En, StringComparison.Ordinal);
    }

    [Fact]
    public void No_entity_is_resolved()
    {
        string path = Path.GetTempFileName();
        try
        {
            File.WriteAllText(path, "secret");
            var report = Read($"""<!DOCTYPE quiz [<!ENTITY e SYSTEM "{new Uri(path)}">]><quiz><question type="essay">&e;</question></quiz>""");

            Assert.Contains("undeclared entity", report.Refusal!.En, StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(path);
        }
    }

    [Fact]
    public void Files_past_a_limit_are_refused_with_that_limit()
    {
        static string Refusal(byte[] file) => QuestionImporter.Read(file).Refusal!.En;
        string deep = "<quiz>" + string.Concat(Enumerable.Repeat("<a>", 100_000));
        string many = string.Concat(Enumerable.Repeat("a {T}\n\n", ImportLimits.MaxItems + 1));

        Assert.Contains("20 MB", Refusal(new byte[ImportLimits.MaxFileBytes + 1]), StringComparison.Ordinal);
        Assert.Contains("64 MB", Refusal(Zip([("a.xml", new byte[ImportLimits.MaxUnpackedBytes + 1])])), StringComparison.Ordinal);
        Assert.Contains("2000", Refusal(Zip(Enumerable.Range(0, 2001).Select(number => ($"{number}", new byte[1])))), StringComparison.Ordinal);
        Assert.Contains("64 levels", Refusal(Encoding.UTF8.GetBytes(deep)), StringComparison.Ordinal);
        Assert.Contains("10000", Refusal(Encoding.UTF8.GetBytes(many)), StringComparison.Ordinal);
        Assert.NotNull(Read(Moodle(string.Concat(Enumerable.Repeat("<div>", 20_000)))).Items[0].SkipReason);
    }

    [Theory]
    [InlineData("""<matimage uri="a.png"/>""", "", "a.png")]
    [InlineData("""<mataudio uri="a.mp3"/>""", "", "Audio")]
    [InlineData("", """<itemfeedback ident="hint"><material><mattext>힌트</mattext></material></itemfeedback>""", "a hint")]
    public void What_a_qti_item_has_beside_its_texts_is_named(string inChoice, string inItem, string loss)
    {
        var item = Read($"""
            <questestinterop><item><presentation><material><mattext>질문</mattext></material><response_lid ident="r"><render_choice>
            <response_label ident="a"><material><mattext>가</mattext>{inChoice}</material></response_label>
            <response_label ident="b"><material><matemtext>나</matemtext></material></response_label>
            </render_choice></response_lid></presentation><resprocessing><respcondition>
            <conditionvar><varequal respident="r">b</varequal></conditionvar><setvar>1</setvar>
            </respcondition></resprocessing>{inItem}</item></questestinterop>
            """).Items[0];

        Assert.Equal("나", RightChoice(item.Question));
        Assert.Contains(loss, Assert.Single(item.Losses).En, StringComparison.Ordinal);
    }

    [Fact]
    public void A_qti_number_with_two_right_values_in_one_rule_is_skipped()
    {
        var item = Read("""
            <questestinterop><item><presentation><material><mattext>질문</mattext></material><response_num ident="r"/></presentation>
            <resprocessing><respcondition><conditionvar><or><varequal respident="r">1</varequal><varequal respident="r">5</varequal></or>
            </conditionvar><setvar>1</setvar></respcondition></resprocessing></item></questestinterop>
            """).Items[0];

        Assert.Contains("several", item.SkipReason!.En, StringComparison.Ordinal);
    }

    [Fact]
    public void An_image_that_a_menu_cannot_show_and_one_in_the_old_moodle_element_are_named()
    {
        var item = Read("""
            <quiz><question type="gapselect"><questiontext><text>질문 [[1]]</text></questiontext><image>old.png</image>
            <selectoption><text><![CDATA[가<img src="menu.png">]]></text></selectoption><selectoption><text>나</text></selectoption>
            </question></quiz>
            """).Items[0];

        Assert.Equal(["An image is left out: menu.png", "An image is left out: old.png"], item.Losses.Select(loss => loss.En));
    }

    [Fact]
    public void A_manifest_alone_and_an_image_are_refused_with_what_to_choose_instead()
    {
        Assert.Contains("whole zip", Read("<?xml version='1.0'?><manifest/>").Refusal!.En, StringComparison.Ordinal);
        Assert.Contains("Use GIFT", QuestionImporter.Read([0x89, 0x50, 0x4E, 0x47, 0, 0xFF]).Refusal!.En, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("<span style='display: none'>비밀</span>")]
    [InlineData("<p hidden>비밀</p>")]
    [InlineData("<font color='#FFFFFF'>비밀</font>")]
    [InlineData("<details><summary>답</summary>비밀</details>")]
    public void Hidden_text_is_left_out_and_named(string html)
    {
        var item = Read(Moodle("질문" + html)).Items[0];

        Assert.Equal("질문", item.Question!.Info.Ask.Ko);
        Assert.Contains("비밀", Losses(item), StringComparison.Ordinal);
    }

    [Fact]
    public void The_conversion_reports_a_difference_that_no_rule_foresees()
    {
        var item = Read(Moodle("<table><tr><td>a<br>b</td><td>c</td></tr></table>")).Items[0];

        Assert.Equal("The text differs from the source: 'a' is shown as 'a b'.", Losses(item));
    }

    [Theory]
    [InlineData(400_000, "")]
    [InlineData(QuestionImage.MaxBytes, "An image is left out because it is larger than 2 MB: embedded-image-1")]
    public void An_image_in_a_data_address_is_kept_unless_it_is_too_large(int size, string loss)
    {
        string data = Convert.ToBase64String([0x89, 0x50, 0x4E, 0x47, .. new byte[size]]);

        var item = Read(Moodle($"질문<img src=\"data:image/png;base64,{data}\">")).Items[0];

        Assert.Equal((loss, loss.Length > 0, loss.Length > 0), (Losses(item), item.Image is null, item.IsIncomplete));
    }

    [Fact]
    public void A_question_in_a_canvas_group_is_worth_the_points_of_the_group()
    {
        var question = Only<EssayQuestion>("""
            <questestinterop><section><selection_ordering><points_per_item>4</points_per_item></selection_ordering><item>
            <qtimetadatafield><fieldlabel>question_type</fieldlabel><fieldentry>essay_question</fieldentry></qtimetadatafield>
            <qtimetadatafield><fieldlabel>points_possible</fieldlabel><fieldentry>1</fieldentry></qtimetadatafield>
            <presentation><material><mattext>질문</mattext></material></presentation></item></section></questestinterop>
            """);

        Assert.Equal(4, question.Points);
    }

    [Theory]
    [InlineData("gapselect", "[[1]] [[3]]", "Blank 2, [[3]]: The drop-down for 'topic' needs 2 to 20 options, but has 1.")]
    [InlineData("gapselect", "[[1]] [[7]]", "Blank 2, [[7]]: No answer earns full marks.")]
    [InlineData("cloze", "{1:SA:=x} {1:MC:=y}", "Blank 2, {1:MC:=y}: The drop-down for 'y' needs 2 to 20 options, but has 1.")]
    [InlineData("cloze", "{1:MC:x~y}", "Blank 1, {1:MC:x~y}: No answer earns full marks.")]
    public void A_question_that_is_skipped_for_a_blank_names_it(string type, string text, string reason)
    {
        var report = Read($"""
            <quiz><question type="{type}"><questiontext><text>Fill {text}</text></questiontext>
            <selectoption><text>producer</text><group>1</group></selectoption>
            <selectoption><text>consumer</text><group>1</group></selectoption>
            <selectoption><text>topic</text><group>2</group></selectoption></question></quiz>
            """);

        Assert.Equal(reason, Assert.Single(report.Items).SkipReason!.En);
    }
}
