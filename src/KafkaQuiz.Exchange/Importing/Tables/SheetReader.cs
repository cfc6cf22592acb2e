using System.Text.RegularExpressions;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Exchange.Importing.Written;

namespace KafkaQuiz.Exchange.Importing.Tables;

/// <summary>Reads one question from each row of a sheet.</summary>
internal sealed partial class SheetReader(Sheet sheet, TableColumns columns, ImportOptions options)
{
    private readonly ChoiceColumn[] choiceColumns = columns.FindChoices();
    private readonly int[] passageColumns = columns.FindAll(ColumnRole.Passage);
    private readonly int[] distractorColumns = columns.FindAll(ColumnRole.Distractor);
    private readonly int[] usedColumns = [.. Enumerable.Range(0, columns.Roles.Length).Except(columns.FindAll(ColumnRole.Ignore))];
    private readonly bool isGame = columns.Titles.Any(ColumnTitles.IsTimer);

    // Kahoot numbers its rows in a first column without a header.
    private int[] UnknownColumns => field ??=
    [
        .. from column in columns.FindAll(ColumnRole.Ignore)
           let title = columns.Titles[column]
           where !columns.IsMapped && !ColumnTitles.IsIrrelevant(title) && !(isGame && title.Length == 0)
           select column,
    ];

    /// <param name="unused">Takes the rows that are neither the header nor a question.</param>
    public IEnumerable<SourceItem> Read(List<SourceLine> unused)
    {
        var below = sheet.Rows.Skip(columns.HeaderIndex + 1).ToLookup(columns.IsRepeatedBy);
        foreach (var row in sheet.Rows.Take(columns.HeaderIndex).Concat(below[true]))
            unused.Add(SourceLine.Create(row.Number, string.Join(" | ", row.Cells.Where(IsShown)), QuestionParts.None));

        // Templates number their empty rows in advance.
        var rows = below[false].Where(row => usedColumns.Concat(UnknownColumns).Any(column => row[column].Length > 0)).ToList();
        FillMergedCells(rows);
        ImportLimits.CheckTextLength(rows.SelectMany(row => row.Cells).Sum(cell => (long)cell.Length));
        var questions = rows.ConvertAll(ReadRow);
        var convention = FindConvention(questions);
        int width = FindWidth(rows);
        return rows.Zip(questions, (row, question) => new SourceItem(Locate(row), builder =>
        {
            string title = row[columns[ColumnRole.Question]];
            builder.SourceKind = "row";
            builder.Title = title == WorkbookFile.DateCell ? "" : title;
            CheckCells(row, width);
            CheckQuestion(row, question);
            WrittenKeys.Build(builder, question, convention);
            if (row[columns[ColumnRole.Source]] is { Length: > 0 } source and not WorkbookFile.DateCell)
                builder.Tree["source"] = source;
            ReportUnknownColumns(builder, row);
            ReportChanges(builder, row, question);
            if (MayHaveUnknownChoices(row, question))
                builder.Doubt(Doubts.ChoicesInUnknownColumns);
        })
        { Lines = Describe(row) });
    }

    private static bool IsShown(string cell) => cell.Length > 0 && cell != WorkbookFile.DateCell;

    private static QuestionParts ToParts(ColumnRole role) => role switch
    {
        ColumnRole.Question or ColumnRole.Passage => QuestionParts.Stem,
        ColumnRole.Choice or ColumnRole.Choices or ColumnRole.Distractor => QuestionParts.Choice,
        ColumnRole.Answer => QuestionParts.Key,
        ColumnRole.Explanation or ColumnRole.Feedback => QuestionParts.Explanation,
        ColumnRole.Points or ColumnRole.Kind or ColumnRole.Source => QuestionParts.Setting,
        _ => QuestionParts.None,
    };

    private List<SourceLine> Describe(SheetRow row) =>
    [
        .. from column in Enumerable.Range(0, row.Cells.Length)
           where IsShown(row[column])
           let title = QuestionBuilder.Shorten(columns.Titles.ElementAtOrDefault(column) ?? "")
           let text = IsShown(title) ? $"{title}: {row[column]}" : row[column]
           select SourceLine.Create(row.Number, text, ToParts(columns.Roles.ElementAtOrDefault(column))),
    ];

    private int CountUnknownCells(SheetRow row) =>
        UnknownColumns.Count(column => row[column].Length > 0 && !ColumnTitles.IsMetadata(columns.Titles[column]));

    private bool MayHaveUnknownChoices(SheetRow row, WrittenQuestion question) =>
        choiceColumns.Length == 0 && WrittenKeys.IsTypedByDefault(question) && CountUnknownCells(row) > 1;

    private LocalizedText Locate(SheetRow row) =>
        new LocalizedText($"{sheet.Name} {row.Number}행", $"{sheet.Name} row {row.Number}").Select(text => text.Trim());

    private AnswerConvention FindConvention(List<WrittenQuestion> questions)
    {
        string title = columns.Titles.ElementAtOrDefault(columns[ColumnRole.Answer]) ?? "";
        var decided = options with { CountsFromZero = options.CountsFromZero ?? ColumnTitles.CountsFromZero(title) };
        bool hasNumbers = decided.CountsFromZero is not null || ColumnTitles.IsIndex(title)
            || columns.Titles.Any(ColumnTitles.ImpliesNumbers);
        if (hasNumbers && options.AnswerColumn == AnswerColumn.Detect)
            decided = decided with { AnswerColumn = AnswerColumn.Number };
        return new(questions, decided, sheet.MayCountFromZero || ColumnTitles.IsIndex(title));
    }

    // Some programs end every row but the header with separators.
    private int FindWidth(List<SheetRow> rows)
    {
        int header = columns.Titles.Length;
        int narrowest = rows.Select(row => row.Cells.Length).DefaultIfEmpty(0).Min();
        return narrowest > header && rows.All(row => row[header].Length == 0) ? narrowest : header;
    }

    // A passage or a number of points that several questions share is stored in the first of their rows only.
    private void FillMergedCells(List<SheetRow> rows)
    {
        var merges = sheet.MergedCells.ToLookup(range => (range.FromRow + 1, range.FromColumn), range => range.ToRow + 1);
        foreach (int column in usedColumns.Where(column => merges.Count > 0 && columns.Roles[column] != ColumnRole.Question))
        {
            var (text, lastRow) = ("", 0);
            foreach (var row in rows)
            {
                if (row.Number <= lastRow)
                    row.Cells[column] = text;
                else
                    (text, lastRow) = (row[column], merges[(row.Number, column)].FirstOrDefault());
            }
        }
    }

    // Unless the header names it, a bar may be part of a command. It separates choices only if the answer names one of them.
    private List<WrittenChoice> SplitChoices(string listed, string answer)
    {
        char? stated = ColumnTitles.FindSeparator(columns.Titles.ElementAtOrDefault(columns[ColumnRole.Choices]) ?? "");
        string[] parts = listed.Split(stated ?? '|', StringSplitOptions.TrimEntries);
        bool hasLabel = CellText.ParseLabels(answer).Length > 0 && CellText.ParseNumber(answer) is null;
        bool isList = stated is not null || (!listed.Contains('\n') && (hasLabel || parts.Contains(answer)));
        return isList ? [.. parts.Select((text, index) => new WrittenChoice(index + 1, text)).Where(choice => choice.Text.Length > 0)] : [];
    }

    private WrittenQuestion ReadRow(SheetRow row)
    {
        string ask = row[columns[ColumnRole.Question]];
        string answer = CellText.UnifyCircled(row[columns[ColumnRole.Answer]]);
        string listed = row[columns[ColumnRole.Choices]];
        var kind = WrittenQuestion.ParseKind(row[columns[ColumnRole.Kind]]);
        var choices = choiceColumns.Where(choice => row[choice.Column].Length > 0)
            .Select(choice => new WrittenChoice(choice.Number, row[choice.Column], row[choice.FeedbackColumn])).ToList();

        var distractors = distractorColumns.Select(column => row[column]).Where(cell => cell.Length > 0).ToList();
        if (distractors.Count > 0)
            choices = [.. distractors.Prepend(row[columns[ColumnRole.Answer]]).Select((text, index) => new WrittenChoice(index + 1, text))];

        ChoiceList? found = null;

        // Exams that were typed for paper keep ① to ⑤ in one cell: in a column of their own, or after the question.
        if (choices.Count == 0 && kind is not (QuestionKind.Essay or QuestionKind.ShortText))
        {
            // A plain number may count the statements that the question lists, so only ②, 2번 or B shows that they are choices.
            bool namesChoice = CellText.ParseLabels(answer).Length > 0 && (kind is not null || CellText.ParseNumber(answer) is null);
            if (ChoiceList.Find(CellText.UnifyCircled(listed)) is { IsBroken: false } list)
                (listed, choices, found) = (list.Before, list.Choices, list);
            else if (namesChoice && ChoiceList.Find(CellText.UnifyCircled(ask)) is { IsBroken: false } inline)
                (ask, choices, found) = (inline.Before, inline.Choices, inline);
            else if (SplitChoices(listed, answer) is [_, _, ..] separated)
                (listed, choices) = ("", separated);
        }

        // Beside other choices, 보기 is the box of statements that they refer to.
        string[] parts = [ask, .. passageColumns.Select(column => row[column]), listed];
        string text = ask.Length == 0 ? "" : string.Join("\n\n", parts.Where(part => part.Length > 0));
        return new(text, choices, choices.Count == 0 ? ReadTypedAnswer(row, answer) : answer)
        {
            Kind = kind,
            ChoiceDoubt = found?.FindDoubt(answer),
            IsKeyFirst = distractors.Count > 0,
            Explanation = row[columns[ColumnRole.Explanation]],
            Points = StoredNumber(row, ColumnRole.Points) ?? row[columns[ColumnRole.Points]],
        };
    }

    private string? StoredNumber(SheetRow row, ColumnRole role) => row.Numbers.ElementAtOrDefault(columns[role]);

    // The number 3 that is shown as "3개" or "003" is right in both forms.
    private string ReadTypedAnswer(SheetRow row, string shown) =>
        StoredNumber(row, ColumnRole.Answer) is { } stored && CellText.ParseNumber(shown) is null && !shown.EndsWith('%')
            ? $"{shown}\n{stored}"
            : shown;

    private void CheckCells(SheetRow row, int width)
    {
        if (row.IsHidden)
            throw new ImportException("숨겨진 행입니다. 가져오려면 숨기기나 필터를 해제하세요.", "This row is hidden or filtered out. Unhide it to import it.");

        // A separator within a cell that has no quotes moves every later cell, and with it the answer.
        if (row.Cells.Length > width)
        {
            throw new ImportException(
                "이 행은 제목 행보다 칸이 많습니다. 쉼표 같은 구분자가 들어 있는 칸은 큰따옴표로 감싸세요.",
                "This row has more cells than the header. Put double quotes around a cell that contains a separator, such as a comma.");
        }

        var cells = usedColumns.Where(column => columns.Roles[column] != ColumnRole.Source).Select(column => row[column]).ToList();
        if (cells.Contains(WorkbookFile.DateCell))
        {
            throw new ImportException(
                "날짜로 바뀐 셀이 있습니다. 셀 서식을 텍스트로 바꾸고 다시 입력하세요.", "A cell was converted to a date. Format it as text and type it again.");
        }

        if (cells.Find(FormulaError().IsMatch) is { } error)
        {
            throw new ImportException(
                $"수식 오류({error})가 있는 셀이 있습니다. 셀 서식을 텍스트로 바꾸고 다시 입력하세요.",
                $"A cell contains a formula error ({error}). Format it as text and type it again.");
        }
    }

    private void CheckQuestion(SheetRow row, WrittenQuestion question)
    {
        if (question.Choices.Count > 0)
            return;
        if (question.Ask.ToUpperInvariant() is "합계" or "총점" or "계" or "TOTAL" or "SUM")
            throw new ImportException("문제가 아니라 합계 행입니다.", "This row is a total, not a question.");
        if (WrittenKeys.MayLackChoices(question) && (CountUnknownCells(row) > 1 || row[columns[ColumnRole.Choices]].Length > 0))
            throw WrittenKeys.NoChoices(question.Answer);

        string? stored = StoredNumber(row, ColumnRole.Answer);
        if (stored is not null && CellText.ParseNumber(question.Answer) is { } shown && shown != CellText.ParseNumber(stored))
        {
            throw new ImportException(
                $"정답 셀에 보이는 값({question.Answer})과 저장된 값({stored})이 다릅니다. 정답으로 쓸 값을 직접 입력하세요.",
                $"The answer cell shows {question.Answer} but holds {stored}. Type the value that is the answer.");
        }
    }

    private void ReportUnknownColumns(QuestionBuilder builder, SheetRow row)
    {
        foreach (int column in UnknownColumns.Where(column => row[column].Length > 0))
        {
            string title = QuestionBuilder.Shorten(columns.Titles[column]);
            builder.IsIncomplete |= ColumnTitles.IsImage(title);
            if (title.Length > 0)
                builder.Lose($"'{title}' 열은 가져오지 않습니다.", $"The column '{title}' is left out.");
            else
                builder.Lose($"제목이 없는 {column + 1}번째 열은 가져오지 않습니다.", $"Column {column + 1}, which has no header, is left out.");
        }
    }

    private void ReportChanges(QuestionBuilder builder, SheetRow row, WrittenQuestion question)
    {
        foreach (int column in usedColumns.Where(column => row[column].Length > 0))
        {
            string title = columns.Titles[column];
            if (sheet.HiddenColumns.Contains(column) && columns.Roles[column] != ColumnRole.Answer)
                builder.Lose($"숨겨진 '{title}' 열도 가져옵니다.", $"The hidden column '{title}' is imported too.");
            if (sheet.FormattedTexts.Contains(row[column].ReplaceLineEndings("\n")))
                builder.Lose("셀 안의 밑줄, 취소선, 첨자는 유지되지 않습니다.", "Underlining, strikethrough and superscripts within a cell are not kept.");
        }

        if (question.Kind is null && QuestionBuilder.Shorten(row[columns[ColumnRole.Kind]]) is { Length: > 0 } kind and not "주관식")
            builder.Lose($"유형 '{kind}' 대신 정답에 맞는 유형으로 가져옵니다.", $"The type '{kind}' is unknown, so the answer decided the kind.");
        if (isGame && builder.Tree["kind"]?.ToString() == "multiple-choice")
        {
            builder.Lose(
                "정답을 모두 골라야 점수를 받습니다. Kahoot이나 Blooket에서는 하나만 골라도 정답일 수 있습니다.",
                "Learners must select all correct choices. In Kahoot or Blooket, one of them may have been enough.");
        }
    }

    [GeneratedRegex(@"\A#(N/A|NAME\?|(REF|VALUE|DIV/0|NUM|NULL)!)\z")]
    private static partial Regex FormulaError();
}
