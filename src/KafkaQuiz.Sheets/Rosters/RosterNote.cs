using KafkaQuiz.Content;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>Something to say about a row.</summary>
/// <param name="Cause">What.</param>
/// <param name="Field">The field it is about, where there is one.</param>
/// <param name="Value">The value as the file has it.</param>
/// <param name="Expected">What was read instead, how many digits other numbers have, or the title above a yes or no.</param>
/// <param name="Row">The other row that it is about.</param>
public sealed record RosterNote(RosterCause Cause, RosterField? Field = null, string? Value = null, string? Expected = null, int? Row = null)
{
    /// <summary>What this means for the row.</summary>
    public RosterVerdict Verdict => Cause switch
    {
        RosterCause.NotEnrolled or RosterCause.MayBeTitles or RosterCause.NotLearner => RosterVerdict.Doubtful,
        RosterCause.ColumnNotChosen or RosterCause.HalfName => RosterVerdict.Doubtful,
        < RosterCause.NumberTooShort => RosterVerdict.Taken,
        < RosterCause.Empty => RosterVerdict.Doubtful,
        _ => RosterVerdict.Skipped,
    };

    /// <summary>The sentence for people.</summary>
    public LocalizedText Text => Cause switch
    {
        RosterCause.NumberRestored => new($"'{Value}'로 적힌 학번을 {Expected}로 읽었습니다.", $"The student number written as '{Value}' was read as {Expected}."),
        RosterCause.NumberFromName => new($"'{Value}'에서 이름과 학번을 나누어 읽었습니다.", $"The name and the student number were both read from '{Value}'."),
        RosterCause.Missing => new($"{Of(Language.Ko)}이 없습니다.", $"There is no {Of(Language.En)}."),

        RosterCause.NumberTooShort => new(
            $"학번 {Value}의 자릿수가 다른 학번({Expected}자리)보다 적습니다. Excel이 앞자리 0을 지웠을 수 있습니다.",
            $"Student number {Value} is shorter than the others, which have {Expected} digits. Excel may have dropped leading zeros."),
        RosterCause.DigitsLost => new(
            $"학번이 '{Value}'로 저장되어 일부 자리가 사라졌습니다. 원본 파일에서 학번 열의 표시 형식을 '텍스트'로 바꾸고 학번을 다시 넣으세요.",
            $"The student number was saved as '{Value}', so some of its digits are lost. In the original file, format the column as text and enter the numbers again."),
        RosterCause.TurnedIntoDate => new(
            $"{Of(Language.Ko)} 값이 Excel에서 날짜({Value})로 바뀌었습니다. 원래 값을 확인하세요.",
            $"Excel turned the {Of(Language.En)} into a date ({Value}). Check what it was."),
        RosterCause.CellError => new($"{Of(Language.Ko)} 칸의 수식에 오류({Value})가 있습니다.", $"The formula for the {Of(Language.En)} has an error ({Value})."),
        RosterCause.OddNumber => new($"'{Value}'는 학번으로 보이지 않습니다.", $"'{Value}' does not look like a student number."),
        RosterCause.OddEmail => new($"'{Value}'는 올바른 이메일 주소가 아닙니다.", $"'{Value}' is not a valid e-mail address."),
        RosterCause.ResidentNumber => new(
            $"{Of(Language.Ko)} 칸에 주민등록번호로 보이는 값이 있어 읽지 않았습니다. 파일에서 지우세요.",
            $"The {Of(Language.En)} looks like a resident registration number and was not read. Delete it from the file."),
        RosterCause.NoName => new("이름이 없습니다.", "The name is missing."),
        RosterCause.NameAlone => new("학번과 이메일이 모두 없어 누구인지 확실하지 않습니다.", "There is neither a student number nor an e-mail address, so the person cannot be identified."),
        RosterCause.Differs => new(
            $"{Row}행과 같은 사람으로 보이는데 {Of(Language.Ko)}이 다릅니다.",
            $"This seems to be the same person as in row {Row}, but the {Of(Language.En)} differs."),
        RosterCause.OpenQuote => new("따옴표(\")가 닫히지 않아 값이 다른 칸으로 밀렸을 수 있습니다.", "A quotation mark (\") is never closed, so values may have shifted to other columns."),
        RosterCause.Hidden => new("Excel에서 필터로 걸러지거나 숨긴 행입니다. 명단에 추가할 사람인지 확인하세요.", "This row is filtered out or hidden in Excel. Check whether the person belongs on the roster."),

        RosterCause.Empty => new("빈 행입니다.", "Empty row."),
        RosterCause.AboveTitles => new("열 제목 위에 있는 행입니다.", "Row above the header."),
        RosterCause.Titles => new("열 제목입니다.", "Header row."),
        RosterCause.Footer => new("합계나 꼬리말입니다.", "A total or a footer."),
        RosterCause.Nobody => new("학번, 이름, 이메일이 모두 없는 행입니다.", "No student number, name or e-mail address."),
        RosterCause.Duplicate => new($"{Row}행과 같은 사람입니다.", $"The same person as in row {Row}."),
        RosterCause.NotEnrolled when Expected is { } title => new(
            $"비활성 계정입니다({title}: {Value}).", $"The account is disabled ({title}: {Value})."),
        RosterCause.NotEnrolled => new($"학적상태가 '{Value}'입니다.", $"The enrolment status is '{Value}'."),
        RosterCause.MayBeTitles => new(
            "열 제목일 수도 있는 행입니다. 사람이 맞으면 선택하세요.", "This row may be the header. Select it if it is a person."),
        RosterCause.MaximumPoints => new("만점이 적힌 행입니다.", "Row of maximum points."),
        RosterCause.AmbiguousTitle => new(
            $"{Of(Language.Ko)} 열이 여러 개여서 읽지 않았습니다. 열을 직접 선택하세요.",
            $"Several columns could hold the {Of(Language.En)}, so none was read. Choose the column."),
        RosterCause.NotLearner => new(
            $"역할이 '{Value}'입니다. 학습자가 맞을 때만 선택하세요.", $"The role is '{Value}'. Select this row only if the person is a learner."),
        RosterCause.ColumnNotChosen => new(
            $"{Of(Language.Ko)} 열이 확실하지 않아 읽지 않았습니다. 후보는 {Value}입니다. 열을 선택하고 다시 읽으세요.",
            $"The {Of(Language.En)} was not read, as its column is uncertain: {Value}. Choose it and read the file again."),
        RosterCause.HalfName => new(
            $"{Value} 열에는 성과 이름 중 하나만 있습니다. 이름 열과 성 열을 확인하고 다시 읽으세요.",
            $"Column {Value} has only a part of the name. Check the name and family name columns, and read the file again."),
    };

    private string Of(Language language) => Field?.Title().In(language) ?? "";
}

/// <summary>Why a row is as it is. <see cref="RosterNote.Verdict"/> says what each means for the row.</summary>
public enum RosterCause
{
    /// <summary>A program had written the student number in another way (<c>2.0231234E7</c>), and all its digits were there.</summary>
    NumberRestored,

    /// <summary>Name and student number stood in one cell.</summary>
    NumberFromName,

    /// <summary>The roster has student numbers, or addresses, but not here.</summary>
    Missing,

    /// <summary>The number may have lost leading zeros.</summary>
    NumberTooShort,

    /// <summary>Digits of the number are gone for certain (<c>2.02E+09</c>).</summary>
    DigitsLost,

    /// <summary>A spreadsheet made a date of the value (분반 1-2).</summary>
    TurnedIntoDate,

    /// <summary>The value is an error of a formula.</summary>
    CellError,

    /// <summary>The student number has letters or signs that none has.</summary>
    OddNumber,

    /// <summary>The e-mail address is none, or there are several.</summary>
    OddEmail,

    /// <summary>A resident registration number stands where something else belongs, mostly the student number. It is in no property of the result.</summary>
    ResidentNumber,

    /// <summary>The roster has names, but not here.</summary>
    NoName,

    /// <summary>Nothing but a name tells who this is.</summary>
    NameAlone,

    /// <summary>Two rows have the same number or address but are not the same person in every respect. Both are doubtful.</summary>
    Differs,

    /// <summary>A quote of the CSV file is not closed.</summary>
    OpenQuote,

    /// <summary>The workbook does not show the row: somebody filtered or hid it, perhaps those who left.</summary>
    Hidden,

    /// <summary>One or more empty rows.</summary>
    Empty,

    /// <summary>A title, a date or the like above the column titles.</summary>
    AboveTitles,

    /// <summary>The column titles; printed lists repeat them on every page.</summary>
    Titles,

    /// <summary>합계, 이하 여백, 출력일.</summary>
    Footer,

    /// <summary>Values, but none that names a person.</summary>
    Nobody,

    /// <summary>The person was in an earlier row.</summary>
    Duplicate,

    /// <summary>The status column says that the person is on leave or has withdrawn. The row is doubtful.</summary>
    NotEnrolled,

    /// <summary>The row holds each column's maximum: "Points Possible", 만점.</summary>
    MaximumPoints,

    /// <summary>On the row of titles: several columns have an equally good title for a field, so the field was not read.</summary>
    AmbiguousTitle,

    /// <summary>In a file without known titles, nothing tells whether this row is a person or the titles. The row is doubtful.</summary>
    MayBeTitles,

    /// <summary>The role column says that the person is staff, or something other than a student. The row is doubtful.</summary>
    NotLearner,

    /// <summary>The titles do not settle which column has the number or the name. Every row is doubtful until the user chooses.</summary>
    ColumnNotChosen,

    /// <summary>Only family names or only given names were found. Every row is doubtful until the user chooses the columns.</summary>
    HalfName,
}
