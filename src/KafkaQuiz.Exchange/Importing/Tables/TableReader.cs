using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Exchange.Importing.Texts;

namespace KafkaQuiz.Exchange.Importing.Tables;

/// <summary>Reads one question from each row of a spreadsheet.</summary>
internal sealed partial class TableReader(AnswerColumn answerColumn)
{
    /// <summary>Stands for a cell that Excel turned into a date, as it does with "1-3". What was typed cannot be known.</summary>
    public const string DateCell = "\0date";

    /// <summary>What the rows of a sheet show together.</summary>
    /// <param name="Columns">Its header.</param>
    /// <param name="Reading">How an answer is read that is one choice's number and another's text.</param>
    /// <param name="Width">The number of cells that a row may have.</param>
    /// <param name="ZeroRow">A row whose answer suggests that the choices are counted from 0.</param>
    private sealed record Layout(TableColumns Columns, AnswerColumn Reading, int Width, int? ZeroRow);

    /// <summary>Whether a row was skipped because its answer reads as one choice's number and another's text.</summary>
    public bool NeedsAnswerColumn { get; private set; }

    public static ImportException NoAnswerColumn() => new(
        "'문제'와 선택지 열은 있지만 '정답' 열이 없습니다. 정답이 있는 열의 제목을 '정답'으로 바꾸세요.",
        "There are columns for the question and its choices, but none is called 'Answer'. Rename the column that contains the "
        + "answers to 'Answer'.");

    public IEnumerable<SourceItem> Read(List<Sheet> sheets)
    {
        if (sheets.All(sheet => TableColumns.Find(sheet) is null))
            throw sheets.Any(TableColumns.LacksAnswer) ? NoAnswerColumn() : NoHeader();
        return sheets.Where(sheet => sheet.Rows.Count > 0).SelectMany(ReadSheet);
    }

    private static ImportException NoHeader() =>
        new("'문제'와 '정답' 열 제목을 찾지 못했습니다.", "The column headers 'Question' and 'Answer' were not found.");

    private IEnumerable<SourceItem> ReadSheet(Sheet sheet)
    {
        if (TableColumns.Find(sheet) is not { } columns)
            return [new SourceItem(LocalizedText.Same(sheet.Name), _ => throw NoHeader())];
        var rows = sheet.Rows.Skip(columns.HeaderIndex + 1).Select(row => new TableRow(row.Number, row.Cells, columns)).ToList();
        var layout = FindLayout(columns, sheet.Rows[columns.HeaderIndex].Cells.Length, rows);
        return rows.Select(row => new SourceItem(
            new LocalizedText($"{sheet.Name} {row.Number}행", $"{sheet.Name} row {row.Number}").Select(text => text.Trim()),
            builder => Build(builder, row, layout)));
    }

    private Layout FindLayout(TableColumns columns, int headerWidth, List<TableRow> rows)
    {
        // Rows that can be read in one way only show how the whole column is meant, if they all agree.
        bool hasNumbers = rows.Any(row => row.ByNumber.Length > 0 && row.ByText.Length == 0);
        bool hasTexts = rows.Any(row => row.ByText.Length > 0 && row.ByNumber.Length == 0);
        var reading = answerColumn;
        if (reading == AnswerColumn.Detect && hasNumbers != hasTexts)
            reading = hasNumbers ? AnswerColumn.Number : AnswerColumn.Text;

        // Some programs end every row but the header with separators.
        int narrowest = rows.Select(row => row.CellCount).DefaultIfEmpty(0).Min();
        int width = narrowest > headerWidth && rows.All(row => row[headerWidth].Length == 0) ? narrowest : headerWidth;

        // Counted from 0, no answer reaches the number of the last choice. If one does, the 0 is a slip in its own row.
        bool countsFromOne = rows.Any(row => row.IsPlainNumber && row.NamesLastChoice && row.ByText.Length == 0);
        return new(columns, reading, width, countsFromOne ? null : rows.Find(row => row.NamesChoiceZero)?.Number);
    }

    private void Build(QuestionBuilder builder, TableRow row, Layout layout)
    {
        var columns = layout.Columns;
        builder.SourceKind = "row";
        builder.Title = row.Question == DateCell ? "" : row.Question;
        CheckCells(row, layout);
        builder.Ask(SourceText.Plain(row.Question));
        if (row.Answer.Length == 0)
            throw new ImportException("정답 칸이 비어 있습니다.", "The answer cell is empty.");
        if (row.HasChoices)
            BuildChoices(builder, row, layout);
        else
            BuildTyped(builder, row.Answer);

        builder.Explain(SourceText.Plain(row[columns.Explanation]));
        string points = CellText.ToHalfWidth(row[columns.Points]).TrimEnd('점');
        builder.Points(DecimalComma().IsMatch(points) ? points.Replace(',', '.') : points);
        if (row[columns.Source] is { Length: > 0 } source and not DateCell)
            builder.Tree["source"] = source;
        foreach (var (index, title) in columns.Unused)
        {
            if (row[index].Length == 0 || (index == columns.ChoiceList && row.UsesChoiceList))
                continue;
            if (title.Length > 0)
                builder.Lose($"'{title}' 열은 가져오지 않습니다.", $"The column '{title}' is left out.");
            else
                builder.Lose($"제목이 없는 {index + 1}번째 열은 가져오지 않습니다.", $"Column {index + 1}, which has no header, is left out.");
        }
    }

    private static void CheckCells(TableRow row, Layout layout)
    {
        // A separator within a cell that has no quotes moves every later cell, and with it the answer.
        if (row.CellCount > layout.Width)
        {
            throw new ImportException(
                "이 행은 제목 행보다 칸이 많습니다. 쉼표 같은 구분자가 들어 있는 칸은 큰따옴표로 감싸세요.",
                "This row has more cells than the header. Put double quotes around a cell that contains a separator, such as a comma.");
        }

        string[] cells = [row.Question, row.Answer, row[layout.Columns.Explanation], row[layout.Columns.Points], .. row.Choices];
        if (cells.Contains(DateCell))
        {
            throw new ImportException(
                "날짜로 바뀐 셀이 있습니다. 셀 서식을 텍스트로 바꾸고 다시 입력하세요.", "A cell was converted to a date. Format it as text and type it again.");
        }

        if (cells.FirstOrDefault(FormulaError().IsMatch) is { } error)
        {
            throw new ImportException(
                $"수식 오류({error})가 있는 셀이 있습니다. 셀 서식을 텍스트로 바꾸고 다시 입력하세요.",
                $"A cell contains a formula error ({error}). Format it as text and type it again.");
        }

        if (!row.HasChoices && row.Question.ToUpperInvariant() is "합계" or "총점" or "계" or "TOTAL" or "SUM")
            throw new ImportException("문제가 아니라 합계 행입니다.", "This row is a total, not a question.");
    }

    private static void BuildTyped(QuestionBuilder builder, string answer)
    {
        string word = CellText.ToHalfWidth(answer).ToUpperInvariant();
        bool isTrue = word is "O" or "○" or "◯" or "참" or "TRUE";
        if (isTrue || word is "X" or "×" or "✕" or "거짓" or "FALSE")
        {
            builder.TrueFalse(isTrue);
            return;
        }

        if (CellText.ParseNumber(answer) is { } number)
        {
            builder.Numeric([new(number, 0, 100)]);
            return;
        }

        if (DecimalComma().IsMatch(answer))
        {
            builder.Lose(
                $"정답 '{answer}'은(는) 글자 그대로 비교합니다. 소수라면 쉼표 대신 마침표를 쓰세요.",
                $"The answer '{answer}' is compared as text. If it is a decimal number, write it with a point.");
        }

        var accepted = answer.Split('\n').Select(text => new WeightedAnswer(SourceText.Plain(text), 100));
        builder.ShortText([.. accepted], caseMatters: false, wildcards: false);
    }

    private void BuildChoices(QuestionBuilder builder, TableRow row, Layout layout)
    {
        bool isByNumber = ReadsAsNumber(builder, row, layout.Reading);
        if (isByNumber && row.IsPlainNumber && layout.ZeroRow is { } zeroRow)
        {
            throw new ImportException(
                $"{zeroRow}행의 정답이 0입니다. 선택지를 0부터 세었다면 정답이 모두 하나씩 밀립니다. 선택지 번호는 1부터 세어 주세요.",
                $"The answer in row {zeroRow} is 0. If choices are counted from 0, every key would be off by one. Count them from 1.");
        }

        int[] right = isByNumber ? row.ByNumber : row.ByText;
        if (right.Length == 0)
            throw new ImportException($"정답에 해당하는 선택지가 없습니다: '{row.Answer}'", $"No choice matches the answer '{row.Answer}'.");
        var answers = row.Choices.Index().Where(choice => choice.Item.Length > 0)
            .Select(choice => new WeightedAnswer(SourceText.Plain(choice.Item), right.Contains(choice.Index) ? 100 : 0)).ToList();
        if (right.Length == 1)
            builder.SingleChoice(answers);
        else
            builder.MultipleChoice(answers, allOrNothing: true);

        // An exam from paper refers to its choices by number, in other choices and in its explanations.
        builder.Tree["shuffle"] = false;
    }

    /// <summary>Whether the answer is taken as the number of a choice. A reading that the author may not expect is named.</summary>
    private bool ReadsAsNumber(QuestionBuilder builder, TableRow row, AnswerColumn reading)
    {
        if (row.ByNumber.Length == 0)
            return false;
        if (row.ByText.Length == 0)
        {
            if (answerColumn == AnswerColumn.Text)
                builder.Lose("정답과 내용이 같은 선택지가 없어 선택지 번호로 읽었습니다.", "No choice has the answer's text, so it was read as a number.");
            return true;
        }

        if (row.ByNumber.SequenceEqual(row.ByText))
            return reading != AnswerColumn.Text;
        if (reading == AnswerColumn.Detect)
        {
            NeedsAnswerColumn = true;
            throw new ImportException(
                $"정답 '{row.Answer}'이(가) 선택지 번호인지 선택지 내용인지 알 수 없습니다. 정답 열을 어느 쪽으로 읽을지 정해 주세요.",
                $"The answer '{row.Answer}' may be a choice's number or its text. Specify how to read the answer column.");
        }

        if (answerColumn == AnswerColumn.Detect)
        {
            var (ko, en) = reading == AnswerColumn.Number ? ("번호", "number") : ("내용", "text");
            builder.Lose($"다른 행과 마찬가지로 정답을 선택지의 {ko} 기준으로 읽었습니다.", $"The answer was read as a choice's {en}, as in the other rows.");
        }

        return reading == AnswerColumn.Number;
    }

    [GeneratedRegex(@"\A-?[0-9]+,[0-9]{1,2}\z")]
    private static partial Regex DecimalComma();

    [GeneratedRegex(@"\A#(N/A|NAME\?|(REF|VALUE|DIV/0|NUM|NULL)!)\z")]
    private static partial Regex FormulaError();
}
