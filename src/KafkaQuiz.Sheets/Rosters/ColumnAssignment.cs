using KafkaQuiz.Sheets.Reading;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>Decides which column is read as which field: what the user mapped, else what a title says unambiguously.</summary>
internal static class ColumnAssignment
{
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
        ResolveLogin(columns, rows.Skip(found.Last + 1));
        // A file's only grouping is the class's group, whatever it is called.
        if (!found.Columns.ContainsKey(TitleKind.Section) && columns.Remove(TitleKind.Team, out var team)) columns[TitleKind.Section] = team;

        var mapping = options.Mapping ?? new Dictionary<RosterField, string>();
        foreach (var (field, letter) in mapping) Map(columns, field, letter, found, rows);
        var ambiguous = found.Ambiguous.Where(kind => RosterTitles.FieldsOf(kind).Any(field => !mapping.ContainsKey(field)));
        return found with { Columns = columns, Ambiguous = [.. ambiguous] };
    }

    public static bool AcceptsUnknownTitles(RosterOptions options) => options.AllowsUnknownTitles || options.Mapping is { Count: > 0 };

    private static void ResolveLogin(Dictionary<TitleKind, (int Column, string Title)> columns, IEnumerable<RawRow> people)
    {
        if (!columns.Remove(TitleKind.Login, out var login)) return;
        // Beside a login, a plain "ID" is the internal key of the LMS.
        if (columns.TryGetValue(TitleKind.Number, out var number) && RosterTitles.Word(number.Title) == "id") columns.Remove(TitleKind.Number);
        var values = people.Select(row => row[login.Column].Text).Where(text => text.Length > 0).ToList();
        bool holdsAddresses = values.Count(text => text.Contains('@', StringComparison.Ordinal)) * 2 > values.Count;
        columns.TryAdd(holdsAddresses ? TitleKind.Email : TitleKind.Number, login);
    }

    private static void Map(
        Dictionary<TitleKind, (int Column, string Title)> columns, RosterField field, string letter, RosterTitles titles, List<RawRow> rows)
    {
        var kinds = columns.Keys.Where(kind => RosterTitles.FieldsOf(kind).Contains(field)).ToList();
        int? column = null;
        if (letter.Length > 0)
        {
            column = letter.All(char.IsAsciiLetter) ? CellRange.ColumnOf(letter) : null;
            if (column is null || !rows.Exists(row => row.Cells.Count > column))
                throw new RefusedFileException(RosterRefusalCause.NoSuchColumn, name: letter);
            // A form sends back what it showed. A name in two columns, or in one cell with the number, then stays as it was found.
            if (kinds.Count > 0 && kinds.Min(kind => columns[kind].Column) == column) return;
        }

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
        _ => TitleKind.Status,
    };
}
