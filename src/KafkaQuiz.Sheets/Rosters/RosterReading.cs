namespace KafkaQuiz.Sheets.Rosters;

/// <summary>What came of a file: a <see cref="Roster"/> or a <see cref="RefusedRoster"/>.</summary>
public closed record RosterReading;

/// <summary>The file could not be read as a roster.</summary>
/// <param name="Refusal">Why, and what to do.</param>
public sealed record RefusedRoster(RosterRefusal Refusal) : RosterReading;

/// <summary>A roster with all its rows. Nothing of it is decided: a page shows it, and people confirm it.</summary>
/// <param name="Sheet">The sheet it was read from; null for a file without sheets.</param>
/// <param name="OtherSheets">Other visible sheets that hold a roster too and were not read (<see cref="RosterOptions.Sheet"/>).</param>
/// <param name="Columns">Which columns were understood, and as what.</param>
/// <param name="Rows">Every row of the file in its order, up to the last that has a value.</param>
public sealed record Roster(string? Sheet, IReadOnlyList<string> OtherSheets, IReadOnlyList<RosterColumn> Columns, IReadOnlyList<RosterRow> Rows) : RosterReading
{
    /// <summary>Titles of the other columns, in their order; none unless they were asked for (<see cref="RosterOptions.WithOthers"/>).</summary>
    public IReadOnlyList<string> Others { get; init; } = [];

    /// <summary>The columns of <see cref="Others"/>, in the same order.</summary>
    public IReadOnlyList<SheetColumn> OtherColumns { get; init; } = [];

    /// <summary>Every column that has a title or a value, for choosing a <see cref="RosterOptions.Mapping"/>.</summary>
    public IReadOnlyList<SheetColumn> AllColumns { get; init; } = [];

    /// <summary>Whether the file is a gradebook that KafkaQuiz exported.</summary>
    public bool IsOwnGradebook { get; init; }

    /// <summary>The people of all rows that were taken without a doubt.</summary>
    public IEnumerable<RosterPerson> People => Rows.Where(row => row.Verdict == RosterVerdict.Taken).Select(row => row.Person!);

    /// <summary>How many rows have this verdict; rows that follow each other and are empty count once.</summary>
    public int Count(RosterVerdict verdict) => Rows.Count(row => row.Verdict == verdict);
}

/// <summary>A column that was understood.</summary>
/// <param name="Field">As what.</param>
/// <param name="Title">Its title as the file has it.</param>
/// <param name="Letter">The spreadsheet column letter: <c>A</c> for the first column.</param>
public sealed record RosterColumn(RosterField Field, string Title, string Letter);

/// <summary>A column of the file, regardless of its content.</summary>
/// <param name="Letter">The spreadsheet column letter: <c>A</c> for the first column.</param>
/// <param name="Title">The column header; may be empty.</param>
/// <param name="Example">The column's first value in a person's row; may be empty.</param>
public sealed record SheetColumn(string Letter, string Title, string Example)
{
    /// <summary>The column's value in the maximum points row ("Points Possible", 만점); empty if there is none.</summary>
    public string MaximumPoints { get; init; } = "";
}
