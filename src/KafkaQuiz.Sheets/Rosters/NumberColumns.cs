using System.Text.RegularExpressions;
using KafkaQuiz.Sheets.Reading;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>The columns that may hold the student number. An LMS exports its own keys beside the institution's number.</summary>
/// <param name="Candidates">The best ones; several if only the user can choose.</param>
/// <param name="IsCertain">Whether there is at most one, and its title says that it is the student number.</param>
internal sealed partial record NumberColumns(List<(int Column, string Title)> Candidates, bool IsCertain)
{
    // From this level on, a title may also be what an LMS calls its own key: Canvas has a "Student ID" beside the "Student SIS ID".
    private const int FirstVagueLevel = 2;

    // A column of a lower level wins. The titles of one level are equally good.
    private static readonly string[][] levels =
    [
        ["학번"],
        [
            "학생번호", "학적번호", "studentno", "studentnumber", "studentidnumber", "sisuserid", "sis사용자id", "sisid", "studentsisid",
            "sisstudentid", "usersisid", "orgdefinedid", "matriculationnumber", "matricnumber", "matricno",
        ],
        ["studentid", "sid", "idnumber", "id번호"],
        ["사번", "사원번호", "직원번호", "교번", "employeeid", "employeeno", "employeenumber"],
        ["수험번호"],
        ["아이디", "사용자아이디", "username", "userid", "id"],
    ];

    public static IEnumerable<string> Titles => levels.SelectMany(level => level);

    public static NumberColumns Find(RosterTitles titles, List<RawRow> rows)
    {
        var people = rows.Skip(titles.Last + 1).Where(row => !titles.StandIn(row)).ToList();
        var all = titles.ListTitles(rows)
            .Where(column => Rank(column.Title)?.Level < FirstVagueLevel || !HoldsDirectoryKeys(column.Column, people)).ToList();
        var best = all.GroupBy(column => Rank(column.Title)).Where(group => group.Key is not null).MinBy(group => group.Key);
        List<(int Column, string Title)> known = best is null ? [] : WithoutCopies([.. best], people);
        bool isVague = best is null ? !titles.Columns.ContainsKey(TitleKind.NameAndNumber) : best.Key!.Value.Level >= FirstVagueLevel;
        if (!isVague) return new(known, IsCertain: known.Count <= 1);

        var unknown = all.Where(column => MayNameIdentifier(column.Title) && HoldsIdentifiers(column.Column, people));
        var candidates = WithoutCopies([.. known.Union(unknown)], people);
        return new(candidates, IsCertain: candidates.Count <= 1 && candidates.SequenceEqual(known));
    }

    private static (int Level, bool HasBrackets)? Rank(string title)
    {
        bool hasBrackets = !RosterTitles.IsKnown(title);
        string word = hasBrackets ? RosterTitles.WordBeforeBrackets(title) : RosterTitles.Word(title);
        int level = Array.FindIndex(levels, words => words.Contains(word));
        return level < 0 ? null : (level, hasBrackets);
    }

    private static bool MayNameIdentifier(string title) =>
        !RosterTitles.IsKnown(title) && IdentifierWord().IsMatch(title) && !OtherSubject().IsMatch(title);

    private static bool HoldsDirectoryKeys(int column, List<RawRow> people) =>
        people.Count(row => DirectoryKey().IsMatch(row[column].Text)) * 2 > people.Count;

    // The number of a course or a term is the same in every row.
    private static bool HoldsIdentifiers(int column, List<RawRow> people)
    {
        var values = people.Select(row => row[column].Text).Where(text => !Blank.Is(text)).ToList();
        var identifiers = values.Where(text => text.Count(char.IsAsciiDigit) >= FirstRows.MinDigitsOfId)
            .Where(text => StudentNumber.Read(RawCell.Of(text, CellKind.Text), []) is not null);
        return identifiers.Distinct().Count() * 2 > values.Count;
    }

    /// <summary>Leaves out the columns that are empty or repeat an earlier one, but never all of them.</summary>
    private static List<(int Column, string Title)> WithoutCopies(List<(int Column, string Title)> columns, List<RawRow> people)
    {
        var distinct = columns.Where(column => people.Exists(row => !Blank.Is(row[column.Column].Text)))
            .DistinctBy(column => string.Join('\n', people.Select(row => StudentNumbers.Normalize(row[column.Column].Text))))
            .ToList();
        return distinct.Count > 0 ? distinct : [.. columns.Take(1)];
    }

    // A GUID, a security identifier of Windows, or a user's key in Okta.
    [GeneratedRegex(@"^(\{?[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}\}?|S-1(-[0-9]+){3,}|00u[0-9A-Za-z]{17})$")]
    private static partial Regex DirectoryKey();

    [GeneratedRegex(@"(?i:id|identifier|number|nummer|\bnum|\bno|\bnr|code)(\b|_)|번호|#")]
    private static partial Regex IdentifierWord();

    [GeneratedRegex(
        @"canvas|moodle|\blms|internal|course|section|class|group|team|term|phone|mobile|\btel|fax|zip|post|pass|submission"
        + "|전화|휴대|핸드폰|연락|우편|주민|비밀|계좌|과목|강좌",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex OtherSubject();
}
