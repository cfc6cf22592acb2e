using System.IO.Compression;
using System.Text;
using ClosedXML.Excel;
using KafkaQuiz.Content.Questions.Kinds;
using KafkaQuiz.Exchange.Importing;
using static KafkaQuiz.Exchange.Tests.Imports;

namespace KafkaQuiz.Exchange.Tests;

public sealed class SheetLayoutTests
{
    [Theory]
    [InlineData("문제,보기1,보기2,보기3,정답(0부터)\nQ,x,y,z,1", "Q | x / *y / z")]
    [InlineData("문제,보기1,보기2,보기3,정답\nQ,x,y,z,\"x, z\"", "Q | several: *x / y / *z")]
    [InlineData("Question,A,B,C,Answer\nQ,x,y,z,AC", "Q | several: *x / y / *z")]
    [InlineData("문제,보기,선택지1,선택지2,정답\nQ,ㄱ. 리더,ㄱ,없음,1", "Q\n\nㄱ. 리더 | *ㄱ / 없음")]
    [InlineData("Question,Answer\n\"Q\nA. x\nB. y\",B", "Q | x / *y")]
    [InlineData("Wording of the question,Answer,\"Options, separated by |\"\nQ,B,x|y|z", "Q | x / *y / z")]
    [InlineData("Question wording,List of options (separated by ;),The correct answer\nQ,x; y,y", "Q | x / *y")]
    [InlineData("Enter your question here,A,B,Letter of the correct option\nQ,x,y,B", "Q | x / *y")]
    [InlineData("Text of the question,Answer to the question\nQ,ISR", "Q | text: ISR")]
    [InlineData("문제를 입력하세요,선택지(쉼표로 구분),정답을 입력하세요\nQ,\"x,y\",②", "Q | x / *y")]
    [InlineData("Question,Options,Answer\nQ,x|y,y", "Q | x / *y")]
    [InlineData("유형,문제,정답\n단답형,Q,T", "Q | text: T")]
    [InlineData("유형,문제\n서술형,Q", "Q | essay: ")]
    [InlineData("\"Blooket\nImport Template\",,,,,\nQuestion #,Question Text,Answer 1,\"Answer 2\n(Optional)\","
        + "\"Time Limit (sec)\n(Max: 300 seconds)\",\"Correct Answer(s)\n(Only include Answer #)\"\n1,Q,2,3,20,2\n2,,,,,", "Q | 2 / *3")]
    public void A_layout_gives_its_question_without_a_loss(string file, string expected)
    {
        var item = Assert.Single(Read(file).Items);

        Assert.Equal((expected, ""), (Summarize(item), Losses(item)));
    }

    [Fact]
    public void A_udemy_sheet_keeps_its_type_and_the_feedback_of_each_choice()
    {
        var question = Only<MultipleChoiceQuestion>("""
            Question,Question Type,Answer Option 1,Explanation 1,Answer Option 2,Explanation 2,Correct Answers,Overall Explanation,Domain
            Q,multi-select,2,too few,3,enough,2,A quorum,
            """);

        Assert.Equal([(false, "too few"), (true, "enough")], question.Choices.Select(choice => (choice.Correct, choice.Why.En)));
        Assert.Equal("A quorum", question.Info.Explain!.En);
    }

    [Theory]
    [InlineData("Question,A,B,C,answer_index\nQ,x,y,z,1")]
    [InlineData("Question,A,B,C,Answer\nQ,x,y,z,1\nR,x,y,z,\"0,2\"")]
    [InlineData("문제,보기1,보기2,보기3,정답(첫째=0)\nQ,x,y,z,1")]
    public void The_user_is_asked_whether_choices_count_from_zero(string file)
    {
        Assert.True(Read(file).NeedsFirstChoice);
        Assert.All(Read(file).Items, item => Assert.Null(item.Question));
        Assert.Equal("y", RightChoice(ReadWith(file, new() { CountsFromZero = true }).Items[0].Question));
        Assert.Equal("x", RightChoice(ReadWith(file, new() { CountsFromZero = false }).Items[0].Question));
    }

    [Theory]
    [InlineData("Q;1, 2;1, 3;2, 3;1,3\nR;x;y;z;1")]
    [InlineData("Q;2;3;4;2,3")]
    public void The_user_is_asked_about_a_list_that_may_be_numbers_or_texts(string rows) =>
        Assert.True(Read("문제;보기1;보기2;보기3;정답\n" + rows).NeedsAnswerColumn);

    [Theory]
    [InlineData("내용,보기1,보기2,정답", "none is called 'Question'")]
    [InlineData("문제,갑,을,정답", "No choices")]
    [InlineData("내용,갑,을,키", "were not found")]
    public void Unknown_headers_are_named_as_the_cause_and_can_be_mapped(string header, string cause)
    {
        string file = header + "\nQ,x,y,2";
        var mapping = new ImportOptions { Columns = ImportOptions.ParseColumns("question,choice,choice,answer")! };

        var report = Read(file);

        Assert.Contains(cause, (report.Refusal ?? report.Items[0].SkipReason)!.En, StringComparison.Ordinal);
        Assert.Equal(["Q", "x", "y", "2"], report.Columns.Select(column => column.Sample));
        Assert.Equal("Q | x / *y", Summarize(Assert.Single(ReadWith(file, mapping).Items)));
        Assert.Equal(2, ReadWith(file, mapping with { HasNoHeader = true }).Items.Count);
    }

    [Theory]
    [InlineData(3.1, "0.00", "3.10")]
    [InlineData(7, "000", "007")]
    [InlineData(1048576, "#,##0\" B\"", "1,048,576 B")]
    [InlineData(0.5, "0.0%", "50.0%")]
    [InlineData(0.25, "# ?/?", "1/4")]
    [InlineData(0.375, "h:mm", "9:00")]
    [InlineData(46023, "yyyy-mm-dd", "2026-01-01")]
    public void A_cell_reads_as_the_spreadsheet_shows_it(double value, string format, string shown)
    {
        var items = ReadWorkbook(sheet => sheet.Cell("C2").SetValue(value).Style.NumberFormat.Format = format);

        Assert.Equal($"Q | *{shown} / y", Summarize(items[0]));
    }

    [Theory]
    [InlineData("B2", XLError.CellReference, "#REF!")]
    [InlineData("D2", XLError.NameNotRecognized, "#NAME?")]
    [InlineData("E2", XLError.NoValueAvailable, "#N/A")]
    public void A_row_with_a_formula_error_is_skipped_with_the_cause(string cell, XLError error, string shown)
    {
        var items = ReadWorkbook(sheet => sheet.Cell(cell).SetValue(error));

        Assert.Contains($"formula error ({shown})", Summarize(items[0]), StringComparison.Ordinal);
        Assert.Equal("R | x / *y", Summarize(items[1]));
    }

    [Fact]
    public void Hidden_rows_and_sheets_are_skipped_and_a_hidden_column_is_named()
    {
        var items = ReadWorkbook(sheet =>
        {
            sheet.CopyTo("내년").Hide();
            sheet.Row(3).Hide();
            sheet.Column(4).Hide();
        });

        Assert.Contains("hidden column '보기2'", Losses(items[0]), StringComparison.Ordinal);
        Assert.Contains("row is hidden", Summarize(items[1]), StringComparison.Ordinal);
        Assert.Contains("sheet is hidden", Summarize(items[2]), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("hidden=\"1\"", "hidden=\"true\"")]
    [InlineData("http://schemas.openxmlformats.org/spreadsheetml/2006/main", "http://purl.oclc.org/ooxml/spreadsheetml/main")]
    public void A_workbook_of_LibreOffice_or_in_the_strict_format_reads_as_one_of_Excel(string usual, string other)
    {
        using var file = new MemoryStream();
        file.Write(WriteWorkbook(sheet => sheet.Row(3).Hide()));
        using (var archive = new ZipArchive(file, ZipArchiveMode.Update, leaveOpen: true))
        {
            foreach (var entry in archive.Entries)
            {
                using var part = entry.Open();
                using var reader = new StreamReader(part);
                string xml = reader.ReadToEnd();
                part.SetLength(0);
                part.Write(Encoding.UTF8.GetBytes(xml.Replace(usual, other, StringComparison.Ordinal)));
            }
        }

        var items = QuestionImporter.Read(file.ToArray()).Items;

        Assert.Equal("Q | *x / y", Summarize(items[0]));
        Assert.Contains("row is hidden", Summarize(items[1]), StringComparison.Ordinal);
    }

    [Fact]
    public void A_merged_passage_belongs_to_each_row_and_its_lost_underlining_is_named()
    {
        var items = ReadWorkbook(sheet =>
        {
            sheet.Cell("B2").CreateRichText().AddText("acks=").AddText("0").SetUnderline();
            sheet.Range("B2:B3").Merge();
        });

        Assert.Equal("R\n\nacks=0 | x / *y", Summarize(items[1]));
        Assert.Contains("Underlining", Losses(items[1]), StringComparison.Ordinal);
    }

    private static IReadOnlyList<ImportedItem> ReadWorkbook(Action<IXLWorksheet> change) =>
        QuestionImporter.Read(WriteWorkbook(change)).Items;

    private static byte[] WriteWorkbook(Action<IXLWorksheet> change)
    {
        using var workbook = new XLWorkbook();
        var sheet = workbook.AddWorksheet("기말");
        object[][] rows = [["문제", "지문", "보기1", "보기2", "정답"], ["Q", "", "x", "y", 1], ["R", "", "x", "y", 2]];
        sheet.Cell(1, 1).InsertData(rows);
        change(sheet);
        using var file = new MemoryStream();
        workbook.SaveAs(file);
        return file.ToArray();
    }
}
