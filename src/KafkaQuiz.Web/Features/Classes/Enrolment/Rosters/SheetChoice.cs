using KafkaQuiz.Sheets.Rosters;

namespace KafkaQuiz.Web.Features.Classes.Enrolment.Rosters;

/// <summary>
/// How to read an uploaded file, as a query string or a form says it. A column is a letter (<c>A</c> is the first), or <c>none</c> for a field
/// that is not to be read. What is left out is found by the file's titles.
/// </summary>
internal sealed class SheetChoice
{
    public const string None = "none";

    /// <summary>The name of the preview's button that reads the file again.</summary>
    public const string ReadAgainField = "readAgain";

    /// <summary>Name of the sheet; left out, the first that lists people.</summary>
    public string? Sheet { get; init; }

    /// <summary>The column of student numbers.</summary>
    public string? NumberColumn { get; init; }

    /// <summary>The column of names; of given names if <see cref="FamilyNameColumn"/> is read too.</summary>
    public string? NameColumn { get; init; }

    /// <summary>The column of family names, where a name is in two columns.</summary>
    public string? FamilyNameColumn { get; init; }

    /// <summary>The column of e-mail addresses.</summary>
    public string? EmailColumn { get; init; }

    /// <summary>The column of departments.</summary>
    public string? DepartmentColumn { get; init; }

    /// <summary>The column of sections or groups.</summary>
    public string? GroupColumn { get; init; }

    /// <summary>The column of teams.</summary>
    public string? TeamColumn { get; init; }

    /// <summary>The column that says who is on leave or has withdrawn.</summary>
    public string? StatusColumn { get; init; }

    /// <summary>The column that tells the staff from the learners.</summary>
    public string? RoleColumn { get; init; }

    /// <summary>The form field that holds the column of a roster field.</summary>
    public static string FieldName(RosterField field) => field switch
    {
        RosterField.Number => "numberColumn",
        RosterField.Name => "nameColumn",
        RosterField.Email => "emailColumn",
        RosterField.Department => "departmentColumn",
        RosterField.Section => "groupColumn",
        RosterField.Team => "teamColumn",
        RosterField.Status => "statusColumn",
        RosterField.FamilyName => "familyNameColumn",
        RosterField.Role => "roleColumn",
        _ => throw new ArgumentOutOfRangeException(nameof(field)),
    };

    /// <summary>Whether the columns in a form were chosen for the sheet that it now asks for.</summary>
    public static bool HasSameSheet(IFormCollection form) => form["sheet"].ToString() == form["shownSheet"].ToString();

    /// <summary>Whether a preview's form must not be saved: the user asks to read the file again, or changed how it is read.</summary>
    public static bool NeedsNewPreview(IFormCollection form)
    {
        if (form.ContainsKey(ReadAgainField)) return true;
        if (form.ContainsKey("sheet") && !HasSameSheet(form)) return true;
        var changes = form.Changes();
        return ShownFields.Of(form).Any(shown => changes.ContainsKey(shown.Name[ShownFields.Prefix.Length..]));
    }

    public static SheetChoice FromForm(IFormCollection form)
    {
        return new()
        {
            Sheet = form["sheet"],
            NumberColumn = Column(RosterField.Number),
            NameColumn = Column(RosterField.Name),
            EmailColumn = Column(RosterField.Email),
            DepartmentColumn = Column(RosterField.Department),
            GroupColumn = Column(RosterField.Section),
            TeamColumn = Column(RosterField.Team),
            StatusColumn = Column(RosterField.Status),
            FamilyNameColumn = Column(RosterField.FamilyName),
            RoleColumn = Column(RosterField.Role),
        };

        string? Column(RosterField field) => HasSameSheet(form) ? form[FieldName(field)].ToString() : null;
    }

    /// <param name="canAsk">Whether a page will let the user choose columns, so that unknown titles are no reason to refuse the file.</param>
    public RosterOptions ToOptions(bool canAsk)
    {
        (RosterField Field, string? Letter)[] columns =
        [
            (RosterField.Number, NumberColumn),
            (RosterField.Name, NameColumn),
            (RosterField.Email, EmailColumn),
            (RosterField.Department, DepartmentColumn),
            (RosterField.Section, GroupColumn),
            (RosterField.Team, TeamColumn),
            (RosterField.Status, StatusColumn),
            (RosterField.FamilyName, FamilyNameColumn),
            (RosterField.Role, RoleColumn),
        ];
        return new()
        {
            MostBytes = SheetUpload.MaxBytes,
            MaxPeople = SheetUpload.MaxPeople,
            // Printed lists repeat their titles and subtotals.
            MostRows = SheetUpload.MaxPeople * 2,
            Sheet = string.IsNullOrWhiteSpace(Sheet) ? null : Sheet,
            AllowsUnknownTitles = canAsk,
            Mapping = columns
                .Where(column => !string.IsNullOrWhiteSpace(column.Letter))
                .ToDictionary(column => column.Field, column => column.Letter == None ? "" : column.Letter!.Trim()),
        };
    }
}
