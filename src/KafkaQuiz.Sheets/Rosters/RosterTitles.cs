using System.Text;
using KafkaQuiz.Sheets.Reading;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>What a column holds.</summary>
internal enum TitleKind
{
    Number,
    Name,

    /// <summary>Both in one cell: 이름(학번).</summary>
    NameAndNumber,
    FamilyName,
    GivenName,
    Email,
    Department,
    YearOfStudy,
    Section,
    Team,
    Status,
    Role,

    /// <summary>The login of an LMS or a directory: an address at some schools, the student number at others.</summary>
    Login,
}

/// <summary>The column titles of a roster: where they stand and what the columns hold.</summary>
/// <param name="First">Index of their first row among the rows read, or <see cref="NoRow"/>.</param>
/// <param name="Last">Index of their last row: titles may take two.</param>
/// <param name="Columns">The column of each kind that was found, and its title.</param>
internal sealed record RosterTitles(int First, int Last, IReadOnlyDictionary<TitleKind, (int Column, string Title)> Columns)
{
    /// <summary>Titles are looked for in so many rows. Above them stand a heading, the course and the date, hardly ever more than ten rows.</summary>
    public const int Depth = 50;

    /// <summary>The index of the titles of a file that begins with its first person.</summary>
    public const int NoRow = -1;

    /// <summary>A gradebook of KafkaQuiz begins with number, name, department, group and address.</summary>
    private const int OwnPersonColumns = 5;

    private const int MaxTitleLength = 60;

    // The words that student record systems, learning platforms and offices use, without blanks and signs. Of two columns of a kind the earlier word wins.
    // 번호 is the running number and 주민등록번호 is never read, so neither is here.
    private static readonly Dictionary<TitleKind, string[]> words = new()
    {
        [TitleKind.Number] = [.. NumberColumns.Titles],
        [TitleKind.Name] =
        [
            "이름", "성명", "학생이름", "학생명", "학생성명", "한글이름", "한글성명", "이름한글", "성명한글", "국문성명", "성함", "수강생명", "수강자명", "교육생명", "참가자명", "사용자명", "name", "fullname",
            "studentname", "displayname", "학생", "수강생", "수강자", "교육생", "참가자", "student", "learner", "영문이름", "영문성명", "이름영문", "성명영문", "englishname",
        ],
        [TitleKind.NameAndNumber] = ["이름학번", "성명학번", "학번이름", "학번성명", "학생명학번", "학번학생명", "학생학번", "학번및이름", "학번및성명", "namestudentid", "studentidname", "nameid", "idname"],
        [TitleKind.FamilyName] = ["성", "성씨", .. WithOwners("lastname", "familyname", "surname", "last", "lname")],
        [TitleKind.GivenName] = WithOwners(
            "firstname", "givenname", "firstnames", "givennames", "forename", "forenames", "first", "fname",
            "firstmiddle", "firstmiddlename", "firstandmiddlename"),
        [TitleKind.Email] =
        [
            "이메일", "이메일주소", "학교이메일", "학생이메일", "전자우편", "전자우편주소", "전자메일", "전자메일주소", "메일", "메일주소", "e메일", "email", "emailaddress", "email주소", "학교email", "emailid", "mail", "mail주소",
            "회사이메일", "회사메일", "사내메일", "사내이메일", "업무메일", "업무이메일", "학교메일", "workemail", "companyemail", "schoolemail", "studentemail",
            "primaryemail",
        ],
        [TitleKind.Department] =
        [
            "학과", "학과명", "소속학과", "학과부", "학부과", "학부학과", "학과학부", "학과전공", "학부전공", "전공", "전공명", "주전공", "제1전공", "학부", "학부명", "소속", "소속명", "부서", "부서명", "department", "dept",
            "major", "program",
        ],
        [TitleKind.YearOfStudy] = ["학년", "현재학년", "이수학년", "yearofstudy", "schoolyear", "yearlevel", "classyear", "year"],
        [TitleKind.Section] =
        [
            "분반", "분반명", "분반번호", "강좌분반", "수강분반", "반", "학급", "섹션", "section", "sections", "classsection", "class",
        ],
        [TitleKind.Team] = ["조", "조이름", "조번호", "모둠", "팀", "팀명", "group", "groups", "groupname", "team", "teamname"],
        [TitleKind.Status] =
        [
            "수강상태", "학적상태", "학적", "학적구분", "재학상태", "재학구분", "재직상태", "enrollmentstatus", "enrolmentstatus", "상태", "status",
            "enableduser", "enabled", "active", "availability", "accountenabled", "accountstatus", "계정상태", .. Statuses.BlockingTitles,
        ],
        [TitleKind.Role] =
        [
            "역할", "강좌역할", "role", "roles", "courserole", "userrole", "rolename", "role1", "enrollmenttype", "enrolmenttype", "usertype",
            "권한", "신분", "사용자구분", "구분", "type",
        ],
        [TitleKind.Login] = ["sisloginid", "sis로그인id", "loginid", "로그인id", "userprincipalname", "upn", "사용자계정이름"],
    };

    private static readonly Dictionary<string, (TitleKind Kind, int Rank)> kinds = words
        .SelectMany(kind => kind.Value.Select((word, rank) => (word, kind.Key, rank)))
        .ToDictionary(word => word.word, word => (word.Key, word.rank), StringComparer.Ordinal);

    /// <summary>Kinds for which several columns have an equally good title.</summary>
    public IReadOnlyList<TitleKind> Ambiguous { get; init; } = [];

    /// <summary>The numbers of the rows that are read as people, but may as well be titles.</summary>
    public IReadOnlyList<int> PossibleTitleRows { get; init; } = [];

    /// <summary>What the user has to say about the columns before any row is sure.</summary>
    public IReadOnlyList<RosterNote> OpenChoices { get; init; } = [];

    public bool HasRow => First != NoRow;

    /// <summary>The row, or two rows, whose titles tell the most; null where none names people.</summary>
    public static RosterTitles? Find(IReadOnlyList<RawRow> rows)
    {
        RosterTitles? best = null;
        int last = Math.Min(rows.Count, Depth) - 1;
        for (int at = 0; at <= last; at++) Consider(Understand(rows, at, at));
        // Merged titles: 학번 over both rows, 연락처 above 이메일 and 전화.
        for (int at = 0; at < last; at++)
        {
            if (rows[at + 1].Number == rows[at].Number + 1) Consider(Understand(rows, at, at + 1));
        }

        return best;

        void Consider(RosterTitles found)
        {
            if (found.NamesPeople && found.Columns.Count > (best?.Columns.Count ?? 0)) best = found;
        }
    }

    /// <summary>The fields that were found, as the result names them.</summary>
    public IReadOnlyList<RosterColumn> ForPeople() => [.. Columns
        .SelectMany(found => FieldsOf(found.Key), (found, field) => new { found.Value, field })
        .OrderBy(found => found.Value.Column)
        .Select(found => new RosterColumn(found.field, found.Value.Title, Letter(found.Value.Column)))];

    /// <summary>Whether a row says the titles again. Printed lists do on every page.</summary>
    public bool StandIn(RawRow row) =>
        HasRow && Columns.Count > 0 && Columns.Values.All(column => row[column.Column].Text == column.Title);

    private bool NamesPeople => Columns.Keys.Any(kind => kind is <= TitleKind.Email or TitleKind.Login);

    /// <summary>The title of a column. Of titles in two rows the lower one stands nearer to the values.</summary>
    public string TitleOf(IReadOnlyList<RawRow> rows, int column)
    {
        if (!HasRow) return "";
        return rows[Last][column] is { IsEmpty: false } below ? below.Text : rows[First][column].Text;
    }

    /// <summary>The columns that may say something about a person, with their titles.</summary>
    public IEnumerable<(int Column, string Title)> ListTitles(IReadOnlyList<RawRow> rows)
    {
        if (!HasRow) return [];
        // In our own export an assignment may be called "Team" or "Status".
        int width = IsOwnGradebook(rows[First]) ? OwnPersonColumns : Math.Max(rows[First].Cells.Count, rows[Last].Cells.Count);
        return Enumerable.Range(0, width).Select(column => (Column: column, Title: TitleOf(rows, column)))
            .Where(column => column.Title.Length is > 0 and <= MaxTitleLength);
    }

    /// <summary>Whether a title is one of the known words, with nothing added.</summary>
    public static bool IsKnown(string title) => kinds.ContainsKey(Word(title));

    /// <summary>Whether a row has the titles with which KafkaQuiz begins an exported gradebook.</summary>
    public static bool IsOwnGradebook(RawRow row)
    {
        string start = string.Join('|', row.Cells.Take(OwnPersonColumns + 1).Select(cell => cell.Text));
        return start is "학번|이름|학과|조|이메일|총점" or "Student number|Name|Department|Group|E-mail|Total"
            or "사번|이름|부서|조|이메일|총점" or "Employee number|Name|Department|Group|E-mail|Total";
    }

    private static RosterTitles Understand(IReadOnlyList<RawRow> rows, int first, int last)
    {
        var found = new Dictionary<TitleKind, (int Column, string Title)>();
        var ranks = new Dictionary<TitleKind, int>();
        var ambiguous = new List<TitleKind>();
        var titles = new RosterTitles(first, last, found) { Ambiguous = ambiguous };
        foreach (var (column, title) in titles.ListTitles(rows))
        {
            if (KindOf(title) is not { } kind) continue;
            int best = ranks.GetValueOrDefault(kind.Kind, int.MaxValue);
            if (best == kind.Rank && !ambiguous.Contains(kind.Kind)) ambiguous.Add(kind.Kind);
            if (best <= kind.Rank) continue;
            ambiguous.Remove(kind.Kind);
            ranks[kind.Kind] = kind.Rank;
            found[kind.Kind] = (column, title);
        }

        return titles;
    }

    public static (TitleKind Kind, int Rank)? KindOf(string title)
    {
        if (kinds.TryGetValue(Word(title), out var kind)) return kind;
        return kinds.TryGetValue(WordBeforeBrackets(title), out kind) ? (kind.Kind, kind.Rank + 100) : null;
    }

    // "Student Last" and "Legal First Name" are parts of a name too.
    private static string[] WithOwners(params string[] parts) =>
        [.. from owner in (string[])["", "student", "legal", "learner", "user", "employee"] from part in parts select owner + part];

    /// <summary>학번(필수), Email (school): what the brackets add matters only where the whole title is a known one.</summary>
    public static string WordBeforeBrackets(string title) => Word(title.Split('(', '[', '<')[0]);

    public static string Word(string title) => string.Concat(title.Normalize(NormalizationForm.FormKC).Where(char.IsLetterOrDigit)).ToLowerInvariant();

    public static RosterField[] FieldsOf(TitleKind kind) => kind switch
    {
        TitleKind.Number => [RosterField.Number],
        TitleKind.Name or TitleKind.GivenName => [RosterField.Name],
        TitleKind.FamilyName => [RosterField.FamilyName],
        TitleKind.NameAndNumber => [RosterField.Name, RosterField.Number],
        TitleKind.Email => [RosterField.Email],
        TitleKind.Department => [RosterField.Department],
        TitleKind.YearOfStudy => [RosterField.YearOfStudy],
        TitleKind.Section => [RosterField.Section],
        TitleKind.Team => [RosterField.Team],
        TitleKind.Status => [RosterField.Status],
        TitleKind.Role => [RosterField.Role],
        _ => [],
    };

    public static string Letter(int column) => column < 26 ? $"{(char)('A' + column)}" : Letter((column / 26) - 1) + Letter(column % 26);
}
