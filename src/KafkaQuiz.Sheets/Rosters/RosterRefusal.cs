using KafkaQuiz.Content;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>Why a whole file was refused.</summary>
/// <param name="Cause">The reason.</param>
/// <param name="Limit">The limit that it exceeds: bytes or rows.</param>
/// <param name="Name">The format's name, or that of the sheet.</param>
public sealed record RosterRefusal(RosterRefusalCause Cause, long? Limit = null, string? Name = null)
{
    private const string Save = "Excel에서 파일을 열고 '다른 이름으로 저장'에서 'Excel 통합 문서(*.xlsx)'를 고르세요.";
    private const string SaveInEnglish = "Open it in Excel and save it as an Excel workbook (.xlsx).";

    /// <summary>Replaces the general <see cref="Message"/> of <see cref="RosterRefusalCause.NotRead"/>.</summary>
    public LocalizedText? Reason { get; init; }

    /// <summary>Replaces the general <see cref="Fix"/> of <see cref="RosterRefusalCause.NotRead"/>.</summary>
    public LocalizedText? Advice { get; init; }

    /// <summary>What is wrong.</summary>
    public LocalizedText Message => Cause switch
    {
        RosterRefusalCause.NotRead => Reason ?? new("파일을 끝까지 읽지 못했습니다.", "The file could not be read to its end."),
        RosterRefusalCause.Empty => new("빈 파일입니다.", "The file is empty."),
        RosterRefusalCause.TooLarge => new($"파일이 너무 큽니다. {Limit / 1024 / 1024}MB까지 읽을 수 있습니다.", $"The file is too large. The limit is {Limit / 1024 / 1024} MB."),
        RosterRefusalCause.TooManyRows => new($"행이 너무 많습니다. {Limit:N0}행까지 읽을 수 있습니다.", $"The file has too many rows. The limit is {Limit:N0}."),
        RosterRefusalCause.TooMuchInside => new("통합 문서의 데이터가 너무 많습니다.", "The workbook contains too much data."),
        RosterRefusalCause.OldExcel => new("손상되었거나 지원하지 않는 Excel 파일(.xls)입니다.", "This Excel file (.xls) is damaged or in an unsupported format."),
        RosterRefusalCause.TooManyPeople => new($"인원이 너무 많습니다. {Limit:N0}명까지 읽을 수 있습니다.", $"The file lists too many people. The limit is {Limit:N0}."),
        RosterRefusalCause.TooManyColumns => new($"열이 너무 많습니다. {Limit:N0}열까지 읽을 수 있습니다.", $"The file has too many columns. The limit is {Limit:N0}."),
        RosterRefusalCause.NoSuchColumn => new($"파일에 '{Name}' 열이 없습니다.", $"The file has no column '{Name}'."),
        RosterRefusalCause.Hwp => new("한글 문서는 명단으로 읽을 수 없습니다.", "A Hangul document (HWP) cannot be read as a roster."),
        RosterRefusalCause.OtherFormat => new($"{Name} 파일은 명단으로 읽을 수 없습니다.", $"{Name} files cannot be read as a roster."),
        RosterRefusalCause.Password => new("암호가 걸린 통합 문서입니다.", "The workbook is protected by a password."),
        RosterRefusalCause.DocumentSecurity => new("문서 보안(DRM)으로 암호화된 파일입니다.", "The file is encrypted by document security (DRM)."),
        RosterRefusalCause.Damaged => new("통합 문서가 손상되어 읽을 수 없습니다.", "The workbook is damaged and cannot be read."),
        RosterRefusalCause.UnknownEncoding => new(
            "파일의 문자 인코딩을 알 수 없습니다. UTF-8도, BOM이 있는 UTF-16도, CP949도 아닙니다.",
            "The file's character encoding is not recognised: it is not UTF-8, UTF-16 with a byte-order mark, or CP949."),
        RosterRefusalCause.NoTitles => new("'학번', '이름', '이메일' 같은 열 제목을 찾지 못했습니다.", "No column headers such as 'Student ID', 'Name' or 'Email' were found."),
        RosterRefusalCause.NoSuchSheet => new($"'{Name}' 시트가 없습니다.", $"There is no sheet '{Name}'."),
    };

    /// <summary>What to do about it.</summary>
    public LocalizedText Fix => Cause switch
    {
        RosterRefusalCause.NotRead => Advice ?? new(Save, SaveInEnglish),
        RosterRefusalCause.Empty or RosterRefusalCause.NoSuchSheet => new("명단이 들어 있는지 확인하고 다시 선택하세요.", "Check that it contains the roster, and select it again."),
        RosterRefusalCause.TooLarge or RosterRefusalCause.TooMuchInside => new("명단만 새 통합 문서에 '값 붙여넣기'로 옮겨 저장하세요.", "Copy the roster alone into a new workbook (paste values) and save that."),
        RosterRefusalCause.TooManyColumns => new("필요 없는 열을 지우고 다시 저장하세요.", "Delete the columns that you do not need, and save it again."),
        RosterRefusalCause.NoSuchColumn => new("열을 A, B, C 같은 문자로 지정하세요.", "Specify a column by its letter, such as A, B or C."),
        RosterRefusalCause.TooManyRows or RosterRefusalCause.TooManyPeople => new("명단을 여러 파일로 나누세요.", "Split the roster into several files."),
        RosterRefusalCause.OldExcel => new(Save, SaveInEnglish),
        RosterRefusalCause.Hwp or RosterRefusalCause.OtherFormat => new("표를 Excel에 붙여 넣고 Excel 통합 문서(*.xlsx)로 저장하세요.", "Paste the table into Excel and save it as an Excel workbook (.xlsx)."),
        RosterRefusalCause.Password => new("Excel에서 열고 '파일 > 정보 > 통합 문서 보호 > 암호 설정'에서 암호를 지운 뒤 저장하세요.", "Open it in Excel, clear the password under File > Info > Protect Workbook > Encrypt with Password, and save it."),
        RosterRefusalCause.DocumentSecurity => new("문서 보안을 해제한 파일을 선택하세요.", "Remove the protection and select the file again."),
        RosterRefusalCause.Damaged => new("파일을 다시 내려받거나, Excel에서 열어 새 이름으로 저장하세요.", "Download it again, or open it in Excel and save it under a new name."),
        RosterRefusalCause.UnknownEncoding => new("Excel에서 'CSV UTF-8(쉼표로 분리)'이나 Excel 통합 문서(*.xlsx)로 저장하세요.", "In Excel, save it as 'CSV UTF-8' or as an Excel workbook (.xlsx)."),
        _ => new("명단 첫 행에 '학번', '이름', '이메일'처럼 열 제목을 넣으세요.", "Add column headers such as 'Student ID', 'Name' and 'Email' to the first row of the roster."),
    };
}

/// <summary>Why a file was refused.</summary>
public enum RosterRefusalCause
{
    /// <summary>No byte that means anything.</summary>
    Empty,

    /// <summary>More bytes than <see cref="RosterOptions.MostBytes"/>.</summary>
    TooLarge,

    /// <summary>More rows than <see cref="RosterOptions.MostRows"/>.</summary>
    TooManyRows,

    /// <summary>The workbook unpacks to more than <see cref="RosterOptions.MostUnpackedBytes"/>, or holds too much text.</summary>
    TooMuchInside,

    /// <summary>A binary workbook (.xls) that cannot be read.</summary>
    OldExcel,

    /// <summary>한글 (.hwp, .hwpx).</summary>
    Hwp,

    /// <summary>Another known format, which <see cref="RosterRefusal.Name"/> names.</summary>
    OtherFormat,

    /// <summary>A workbook that opens with a password.</summary>
    Password,

    /// <summary>Encrypted by document security as Korean offices use it (Fasoo, SoftCamp, NASCA).</summary>
    DocumentSecurity,

    /// <summary>A broken workbook.</summary>
    Damaged,

    /// <summary>Text that is neither Unicode nor CP949.</summary>
    UnknownEncoding,

    /// <summary>No row names a student number, a name or an e-mail address.</summary>
    NoTitles,

    /// <summary>The workbook has no visible sheet of the name <see cref="RosterOptions.Sheet"/>.</summary>
    NoSuchSheet,

    /// <summary>More people than <see cref="RosterOptions.MaxPeople"/>.</summary>
    TooManyPeople,

    /// <summary>The column titles go on beyond the last column that is read.</summary>
    TooManyColumns,

    /// <summary><see cref="RosterOptions.Mapping"/> names a column that the file does not have.</summary>
    NoSuchColumn,

    /// <summary>The caller stopped the reader, as at a limit of time or memory. <see cref="RosterRefusal.Reason"/> says why.</summary>
    NotRead,
}
