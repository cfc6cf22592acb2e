using System.Text.RegularExpressions;
using KafkaQuiz.Content.Korean;
using KafkaQuiz.Sheets.Reading;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>Decides which column is read as which field: what the user mapped, else what a title says unambiguously.</summary>
internal static partial class ColumnAssignment
{
    private const int MaxNamedColumns = 5;

    /// <exception cref="RefusedFileException">The file has no titles, too many columns, or not the column that was mapped.</exception>
    public static RosterTitles Decide(List<RawRow> rows, RosterOptions options)
    {
        var found = RosterTitles.Find(rows);
        if (found is not null && FirstRows.ArePerson(found, rows)) found = null;
        if (found is null && AcceptsUnknownTitles(options)) found = FirstRows.FindUnknownTitles(rows);
        if (found is null) throw new RefusedFileException(RosterRefusalCause.NoTitles);
        if (found.HasRow ? rows[found.First].IsTooWide || rows[found.Last].IsTooWide : rows[0].IsTooWide)
            throw new RefusedFileException(RosterRefusalCause.TooManyColumns, RawRow.MostColumns);

        var columns = found.Columns.Where(column => !found.Ambiguous.Contains(column.Key)).ToDictionary();
        var numbers = NumberColumns.Find(found, rows);
        if (numbers is { IsCertain: true, Candidates: [var number] }) columns[TitleKind.Number] = number;
        else columns.Remove(TitleKind.Number);
        ResolveLogin(columns, rows.Skip(found.Last + 1));
        if (!numbers.IsCertain) columns.Remove(TitleKind.Number);
        ResolveName(columns, rows.Skip(found.Last + 1));
        PreferColumnWith(TitleKind.Role, (_, role) => Roles.IsStaff(role));
        PreferColumnWith(TitleKind.Status, (title, status) => Statuses.Doubt(title, status) is not null);
        // A file's only grouping is the class's group, whatever it is called.
        if (!found.Columns.ContainsKey(TitleKind.Section) && columns.Remove(TitleKind.Team, out var team)) columns[TitleKind.Section] = team;

        var mapping = options.Mapping ?? new Dictionary<RosterField, string>();
        if (mapping.ContainsKey(RosterField.FamilyName)) columns.Remove(TitleKind.FamilyName);
        // The column of family names comes after that of names, whose change resets it.
        foreach (var (field, letter) in mapping.OrderBy(chosen => chosen.Key)) Map(columns, field, letter, found, rows);
        var ambiguous = found.Ambiguous
            .Where(kind => kind != TitleKind.Number && !columns.ContainsKey(kind))
            .Where(kind => RosterTitles.FieldsOf(kind).Any(field => !mapping.ContainsKey(field)));
        var open = new List<RosterNote>();
        if (!numbers.IsCertain && !mapping.ContainsKey(RosterField.Number)) open.Add(Ask(RosterField.Number, numbers.Candidates));
        if (!mapping.ContainsKey(RosterField.Name) && AskForName(columns, found, rows) is { } name) open.Add(name);
        return found with { Columns = columns, Ambiguous = [.. ambiguous], OpenChoices = open };

        // Of several columns of roles or statuses, the one that rules somebody out must not go unread.
        void PreferColumnWith(TitleKind kind, Func<string, string, bool> rulesOut)
        {
            var excluding = found.ListTitles(rows)
                .Where(column => RosterTitles.KindOf(column.Title)?.Kind == kind)
                .Where(column => rows.Skip(found.Last + 1).Any(row => rulesOut(column.Title, row[column.Column].Text)))
                .OrderBy(column => RosterTitles.KindOf(column.Title)?.Rank);
            if (excluding.ToList() is [var best, ..]) columns[kind] = best;
        }
    }

    public static bool AcceptsUnknownTitles(RosterOptions options) => options.AllowsUnknownTitles || options.Mapping is { Count: > 0 };

    private static RosterNote Ask(RosterField field, IEnumerable<(int Column, string Title)> candidates) =>
        new(RosterCause.ColumnNotChosen, field, Describe(candidates));

    private static string Describe(IEnumerable<(int Column, string Title)> columns) =>
        string.Join(", ", columns.Take(MaxNamedColumns)
            .Select(column => $"{RosterTitles.Letter(column.Column)} ({ResidentNumber.Hidden(column.Title)})"));

    /// <summary>Null if whole names were found, or the file seems to have none.</summary>
    private static RosterNote? AskForName(Dictionary<TitleKind, (int Column, string Title)> columns, RosterTitles titles, List<RawRow> rows)
    {
        if (columns.ContainsKey(TitleKind.Name) || columns.ContainsKey(TitleKind.NameAndNumber)) return null;
        var parts = columns.Where(column => column.Key is TitleKind.FamilyName or TitleKind.GivenName).Select(column => column.Value).ToList();
        if (parts.Count > 0) return parts.Count == 1 ? new(RosterCause.HalfName, RosterField.Name, Describe(parts)) : null;
        var candidates = titles.ListTitles(rows).Except(columns.Values)
            .Where(column => NameWord().IsMatch(column.Title) && !OtherSubject().IsMatch(column.Title)).ToList();
        return candidates.Count > 0 ? Ask(RosterField.Name, candidates) : null;
    }

    /// <summary>Beside a column of given names, "Name" is the whole name, or else the family name.</summary>
    private static void ResolveName(Dictionary<TitleKind, (int Column, string Title)> columns, IEnumerable<RawRow> people)
    {
        if (!columns.TryGetValue(TitleKind.Name, out var name) || !columns.TryGetValue(TitleKind.GivenName, out var given)) return;
        var named = people.Where(row => !row[name.Column].IsEmpty).ToList();
        bool isFamilyName = !columns.ContainsKey(TitleKind.FamilyName) && RosterTitles.Word(name.Title) == "name"
            && named.Count(row => PersonName.MayBeFamilyName(row[name.Column].Text, row[given.Column].Text)) * 2 > named.Count;
        bool hasGaps = people.Any(row => row[name.Column].IsEmpty && !row[given.Column].IsEmpty);
        if (isFamilyName) columns[TitleKind.FamilyName] = name;
        if (isFamilyName || (hasGaps && columns.ContainsKey(TitleKind.FamilyName)))
        {
            columns.Remove(TitleKind.Name);
            return;
        }

        columns.Remove(TitleKind.GivenName);
        // 이름 is the whole name, but the given name beside 성.
        if (RosterTitles.Word(name.Title) != "이름") columns.Remove(TitleKind.FamilyName);
    }

    private static void ResolveLogin(Dictionary<TitleKind, (int Column, string Title)> columns, IEnumerable<RawRow> people)
    {
        if (!columns.Remove(TitleKind.Login, out var login)) return;
        // Beside a login, a plain "ID" is the internal key of the LMS.
        if (columns.TryGetValue(TitleKind.Number, out var number) && RosterTitles.Word(number.Title) == "id") columns.Remove(TitleKind.Number);
        var values = people.Select(row => row[login.Column].Text).Where(text => text.Length > 0).ToList();
        bool holdsAddresses = values.Count(text => text.Contains('@', StringComparison.Ordinal)) * 2 > values.Count;
        // Beside a column of addresses, the login fills its gaps.
        if (!columns.TryAdd(holdsAddresses ? TitleKind.Email : TitleKind.Number, login) && holdsAddresses) columns[TitleKind.Login] = login;
    }

    private static void Map(
        Dictionary<TitleKind, (int Column, string Title)> columns, RosterField field, string letter, RosterTitles titles, List<RawRow> rows)
    {
        var kinds = columns.Keys.Where(kind => RosterTitles.FieldsOf(kind).Contains(field)).ToList();
        // A name that is taken from another column is whole, unless a column of family names is chosen too.
        if (field == RosterField.Name && columns.ContainsKey(TitleKind.FamilyName)) kinds.Add(TitleKind.FamilyName);
        int? column = null;
        if (letter.Length > 0)
        {
            column = letter.All(char.IsAsciiLetter) ? CellRange.ColumnOf(letter) : null;
            if (column is null || !rows.Exists(row => row.Cells.Count > column))
                throw new RefusedFileException(RosterRefusalCause.NoSuchColumn, name: letter);
            // A form sends back what it showed. A name in two columns, or in one cell with the number, then stays as it was found.
            if (kinds.Exists(kind => columns[kind].Column == column)) return;
        }

        if (field == RosterField.Email) columns.Remove(TitleKind.Login);
        // The column of name and number still holds the name when the number is taken from elsewhere.
        foreach (var kind in kinds.Where(kind => kind != TitleKind.NameAndNumber || field == RosterField.Name)) columns.Remove(kind);
        if (column is { } chosen) columns[KindOf(field)] = (chosen, titles.TitleOf(rows, chosen));
    }

    private static TitleKind KindOf(RosterField field) => field switch
    {
        RosterField.Number => TitleKind.Number,
        RosterField.Name => TitleKind.Name,
        RosterField.Email => TitleKind.Email,
        RosterField.Department => TitleKind.Department,
        RosterField.YearOfStudy => TitleKind.YearOfStudy,
        RosterField.Section => TitleKind.Section,
        RosterField.Team => TitleKind.Team,
        RosterField.FamilyName => TitleKind.FamilyName,
        RosterField.Role => TitleKind.Role,
        _ => TitleKind.Status,
    };

    [GeneratedRegex("name|이름|성명", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex NameWord();

    [GeneratedRegex(
        "user ?name|login|course|section|class|group|team|school|file|assignment|과목|강좌|과제|파일|팀",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex OtherSubject();
}
