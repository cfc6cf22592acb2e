using System.Text.RegularExpressions;
using KafkaQuiz.Content.Korean;
using KafkaQuiz.Sheets.Reading;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>Says of every row of a file whom it names, or why it names nobody.</summary>
internal sealed partial class RosterExplainer(RosterTitles titles, Roles roles)
{
    private const int ExcerptLength = 80;

    // Shorter numbers count something, from 1 up, and never had zeros before them.
    private const int ShortestWithZeros = 5;

    private readonly List<RosterRow> explained = [];

    // Rows whose number a spreadsheet may have stored as a number, which has no leading zeros.
    private readonly HashSet<int> storedAsNumber = [];

    public static IReadOnlyList<RosterRow> Explain(IReadOnlyList<RawRow> rows, RosterTitles titles)
    {
        var explainer = new RosterExplainer(titles, Roles.Find(titles, rows));
        int next = 1;
        for (int at = 0; at < rows.Count; at++)
        {
            var row = rows[at];
            if (row.Number > next) explainer.explained.Add(new(next, row.Number - 1, null, [new(RosterCause.Empty)]));
            if (at < titles.First) explainer.explained.Add(Skipped(row, RosterCause.AboveTitles));
            else if (at == titles.First) explainer.explained.Add(explainer.TitleRow(row));
            else if (at <= titles.Last) explainer.explained.Add(Skipped(row, RosterCause.Titles));
            else explainer.explained.Add(explainer.Read(row));
            next = row.Number + 1;
        }

        explainer.DoubtShortNumbers();
        SamePeople.Find(explainer.explained);
        return explainer.explained;
    }

    private RosterRow TitleRow(RawRow row)
    {
        var fields = titles.Ambiguous.SelectMany(RosterTitles.FieldsOf).Distinct();
        return Skipped(row, RosterCause.Titles) with
        {
            Notes =
            [
                new(RosterCause.Titles), .. fields.Select(field => new RosterNote(RosterCause.AmbiguousTitle, field)), .. titles.OpenChoices,
            ],
        };
    }

    /// <summary>Whether the row has a label such as "Points", first or in place of a person, and names nobody.</summary>
    private bool IsLabelled(RawRow row, Regex label)
    {
        var filled = titles.Columns.Where(column => column.Key <= TitleKind.Email).Select(column => row[column.Value.Column])
            .Where(cell => !cell.IsEmpty).ToList();
        return filled.Count <= 1 && label.IsMatch(RosterTitles.Word(filled.Concat(row.Cells).First(cell => !cell.IsEmpty).Text));
    }

    private RosterRow Read(RawRow row)
    {
        if (titles.StandIn(row)) return Skipped(row, RosterCause.Titles);
        if (IsLabelled(row, MaximumWord())) return Skipped(row, RosterCause.MaximumPoints);
        // "Date" is also a family name, so it is a label only where a person would have a number or an address as well.
        bool hasIdentifiers = titles.Columns.ContainsKey(TitleKind.Number) || titles.Columns.ContainsKey(TitleKind.Email);
        if (hasIdentifiers && IsLabelled(row, DateWord())) return Skipped(row, RosterCause.Titles);
        var notes = new List<RosterNote>();
        if (row.HasOpenQuote) notes.Add(new(RosterCause.OpenQuote));
        if (row.IsHidden) notes.Add(new(RosterCause.Hidden));

        string? email = Email(row, notes);
        var numberCell = Cell(row, TitleKind.Number);
        // A column of IDs may hold addresses.
        string? number = null;
        if (EmailAddress().IsMatch(numberCell.Text)) email ??= numberCell.Text;
        else number = StudentNumber.Read(numberCell, notes);
        string? name = Name(row, ref number, notes);

        if (email is null && (name is null || number is null) && row.Cells.Any(cell => Footer().IsMatch(Letters().Replace(cell.Text, "")))) return Skipped(row, RosterCause.Footer);
        if (name is null && number is null && email is null && notes.All(note => note.Cause is RosterCause.OddNumber or RosterCause.OpenQuote or RosterCause.Hidden)) return Skipped(row, RosterCause.Nobody);

        notes.AddRange(titles.OpenChoices);
        if (titles.PossibleTitleRows.Contains(row.Number)) notes.Add(new(RosterCause.MayBeTitles));
        bool hasNames = titles.Columns.Keys.Any(kind => kind is TitleKind.Name or TitleKind.NameAndNumber or TitleKind.FamilyName or TitleKind.GivenName);
        if (name is null && hasNames) notes.Add(new(RosterCause.NoName, RosterField.Name));
        if (number is null && email is null && notes.All(note => note.Field is not (RosterField.Number or RosterField.Email))) notes.Add(new(RosterCause.NameAlone));
        else if (number is null) AddMissing(RosterField.Number, TitleKind.Number);
        else if (email is null) AddMissing(RosterField.Email, TitleKind.Email);

        if (number is not null && numberCell.Kind is CellKind.Number or CellKind.Plain) storedAsNumber.Add(row.Number);
        var person = new RosterPerson(
            number, name, email, Text(row, TitleKind.Department, RosterField.Department, notes), Text(row, TitleKind.YearOfStudy, RosterField.YearOfStudy, notes),
            Text(row, TitleKind.Section, RosterField.Section, notes))
        {
            Team = Text(row, TitleKind.Team, RosterField.Team, notes),
        };
        if (Text(row, TitleKind.Status, RosterField.Status, notes) is { } status
            && Statuses.Doubt(titles.Columns[TitleKind.Status].Title, status) is { } doubt)
        {
            notes.Add(doubt);
        }

        if (Text(row, TitleKind.Role, RosterField.Role, notes) is { } role && roles.MayBeStaff(role))
            notes.Add(new(RosterCause.NotLearner, RosterField.Role, role));
        return new(row.Number, row.Number, person, notes);

        void AddMissing(RosterField field, TitleKind kind)
        {
            if (titles.Columns.ContainsKey(kind) && notes.All(note => note.Field != field)) notes.Add(new(RosterCause.Missing, field));
        }
    }

    private string? Name(RawRow row, ref string? number, List<RosterNote> notes)
    {
        string? written = Text(row, TitleKind.Name, RosterField.Name, notes);
        string? family = Text(row, TitleKind.FamilyName, RosterField.Name, notes);
        if (written is not null && family is not null && PersonName.Includes(written, family)) family = null;
        string? name = PersonName.Of(family, written ?? Text(row, TitleKind.GivenName, RosterField.Name, notes));
        bool isBoth = name is null;
        name ??= Text(row, TitleKind.NameAndNumber, RosterField.Name, notes);
        if (name is not null && PersonName.TrySplit(name, isBoth, out string alone, out string inName))
        {
            // Two different numbers: the brackets mean something else, and the name stays as it is written.
            if (number is null) notes.Add(new(RosterCause.NumberFromName, RosterField.Name, name));
            if ((number ??= inName) == inName) name = alone;
        }

        return PersonName.Joined(name);
    }

    private string? Email(RawRow row, List<RosterNote> notes)
    {
        if (Text(row, TitleKind.Email, RosterField.Email, notes) is not { } written)
            return Cell(row, TitleKind.Login).Text is var login && EmailAddress().IsMatch(login) ? login : null;
        // A link, or an address as mail programs copy it: 학생 가 <ga@example.ac.kr>
        string email = written.StartsWith("mailto:", StringComparison.OrdinalIgnoreCase) ? written[7..] : written;
        if (email.EndsWith('>') && email.Contains('<', StringComparison.Ordinal)) email = email[(email.LastIndexOf('<') + 1)..^1];
        if (EmailAddress().IsMatch(email)) return email;
        notes.Add(new(RosterCause.OddEmail, RosterField.Email, written));
        return null;
    }

    private string? Text(RawRow row, TitleKind kind, RosterField field, List<RosterNote> notes)
    {
        var cell = Cell(row, kind);
        if (Blank.Is(cell.Text)) return null;
        if (ResidentNumber.IsIn(cell.Text)) notes.Add(new(RosterCause.ResidentNumber, field));
        else if (cell.Kind == CellKind.Date && field is RosterField.YearOfStudy or RosterField.Section or RosterField.Team) notes.Add(new(RosterCause.TurnedIntoDate, field, cell.Text));
        // Programs that calculate write a year or a section as 3.0.
        else if (cell.Kind != CellKind.Error) return field is RosterField.YearOfStudy or RosterField.Section or RosterField.Team ? ZeroFraction().Replace(cell.Text, "") : cell.Text;
        else if (field is RosterField.Name or RosterField.Email) notes.Add(new(RosterCause.CellError, field, cell.Text));
        return null;
    }

    private RawCell Cell(RawRow row, TitleKind kind) => titles.Columns.TryGetValue(kind, out var column) ? row[column.Column] : RawCell.Empty;

    private static RosterRow Skipped(RawRow row, RosterCause cause) => new(row.Number, row.Number, null, [new(cause)], Excerpt(row));

    private static string Excerpt(RawRow row)
    {
        string text = ResidentNumber.Hidden(string.Join(" · ", row.Cells.Where(cell => !cell.IsEmpty).Take(3).Select(cell => cell.Text)));
        return text.Length <= ExcerptLength ? text : string.Concat(text.AsSpan(0, ExcerptLength - 1), "…");
    }

    /// <summary>Excel makes 123456 of 00123456. A number that is shorter than most others is doubtful, unless it was stored as text.</summary>
    private void DoubtShortNumbers()
    {
        var numbers = explained.Where(row => row.Person?.Number is { } number && number.All(char.IsAsciiDigit)).ToList();
        if (numbers.Count == 0) return;
        var most = numbers.GroupBy(row => row.Person!.Number!.Length).OrderByDescending(length => length.Count()).ThenByDescending(length => length.Key).First();
        if (most.Key < ShortestWithZeros || most.Count() * 2 < numbers.Count) return;
        for (int at = 0; at < explained.Count; at++)
        {
            var row = explained[at];
            if (!storedAsNumber.Contains(row.Number) || row.Person?.Number is not { } number || number.Length >= most.Key || !number.All(char.IsAsciiDigit)) continue;
            explained[at] = row with { Notes = [.. row.Notes, new(RosterCause.NumberTooShort, RosterField.Number, number, $"{most.Key}")] };
        }
    }

    // As browsers check it, with a dot in the domain. The login of a guest in Microsoft's directory only looks like one.
    [GeneratedRegex(@"^(?!.*#EXT#@)[^\s@<>(),;:""]+@[A-Za-z0-9가-힣-]+(\.[A-Za-z0-9가-힣-]+)+$")]
    private static partial Regex EmailAddress();

    [GeneratedRegex("^(date|duedate|날짜|기한|마감일)$")]
    private static partial Regex DateWord();

    [GeneratedRegex(
        "^((possible)?(points|pts)(possible|available)?|max(imum)?(points|pts|score|marks?|grade)|maximum|outof|fullmarks"
        + "|만점|배점|점수|포인트|가능한점수|최대점수)$")]
    private static partial Regex MaximumWord();

    [GeneratedRegex(@"(?<=^[0-9]+)\.0+$")]
    private static partial Regex ZeroFraction();

    [GeneratedRegex(@"[^\p{L}\p{Nd}]")]
    private static partial Regex Letters();

    [GeneratedRegex(
        @"^((합계|총계|소계|누계|계|총|총원|총인원|인원|수강인원|total|subtotal|grandtotal|sum)(\d+명?)?|이하여백|이하빈칸|끝|pointspossible|\d+명|(출력|인쇄|작성|조회)(일|일시|일자|시간)\d*.*|page\d+(of\d+)?)$",
        RegexOptions.IgnoreCase)]
    private static partial Regex Footer();
}
