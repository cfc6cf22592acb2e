using KafkaQuiz.Content;
using KafkaQuiz.Sheets.Reading;

namespace KafkaQuiz.Sheets.Rosters;

/// <summary>
/// Reads a list of people from a file as registrars, learning platforms and spreadsheets export it: CSV and TSV in any usual encoding, workbooks (.xlsx, .xls, XML 2003), and
/// web pages that are named .xls. The format is told by the content; the file's name is not needed.
/// </summary>
public static class RosterReader
{
    /// <summary>Reads a file to its end, or to the first limit that it exceeds.</summary>
    /// <param name="file">The content, from its current position. It stays open.</param>
    /// <param name="options">Limits, and which sheet; null for the defaults.</param>
    /// <param name="cancellationToken">Ends the reading of the stream.</param>
    /// <returns>A <see cref="Roster"/> in which every row is explained, or a <see cref="RefusedRoster"/>. A bad file never throws.</returns>
    public static async Task<RosterReading> ReadAsync(Stream file, RosterOptions? options = null, CancellationToken cancellationToken = default)
    {
        options ??= new();
        try
        {
            byte[] bytes = await BytesAsync(file, options.MostBytes, cancellationToken);
            var kind = FileKinds.Of(bytes);
            return kind == FileKind.Text ? ReadText(bytes, options) : ReadSheet(ExcelWorkbook.Read(bytes, kind, options), options);
        }
        catch (RefusedFileException refused)
        {
            return new RefusedRoster(refused.Refusal);
        }
    }

    private static async Task<byte[]> BytesAsync(Stream file, long most, CancellationToken cancellationToken)
    {
        using var bytes = new MemoryStream();
        byte[] buffer = new byte[81920];
        for (int read; (read = await file.ReadAsync(buffer, cancellationToken)) > 0;)
        {
            if (bytes.Length + read > most) throw new RefusedFileException(RosterRefusalCause.TooLarge, most);
            bytes.Write(buffer, 0, read);
        }

        return bytes.ToArray();
    }

    private static Roster ReadText(byte[] bytes, RosterOptions options)
    {
        string text = SavedText.Read(bytes, out _) ?? throw new RefusedFileException(RosterRefusalCause.UnknownEncoding);
        if (string.IsNullOrWhiteSpace(text)) throw new RefusedFileException(RosterRefusalCause.Empty);
        if (XmlWorkbook.IsWorkbook(text)) return ReadSheet(XmlWorkbook.Read(text, options.MostRows), options);
        if (WebPageRows.IsWebPage(text)) return Explain(WebPageRows.Read(text, options.MostRows), options);
        if (text.AsSpan().TrimStart().StartsWith("<?xml")) throw new RefusedFileException(RosterRefusalCause.OtherFormat, name: "XML");
        string csv = CsvRows.WithoutHint(text);
        char separator = CsvSeparators.Rank(text).MaxBy(CountKnownTitles);
        return Explain(CsvRows.Read(csv, separator, options.MostRows), options);

        int CountKnownTitles(char candidate) => RosterTitles.Find(CsvRows.Read(csv, candidate, RosterTitles.Depth))?.Columns.Count ?? 0;
    }

    private static Roster ReadSheet(LoadedWorkbook workbook, RosterOptions options)
    {
        var visible = workbook.Sheets.Where(sheet => !sheet.IsHidden).ToList();
        var rosters = visible.FindAll(sheet => RosterTitles.Find(workbook.Read(sheet, RosterTitles.Depth)) is not null);
        if (rosters.Count == 0 && ColumnAssignment.AcceptsUnknownTitles(options)) rosters = visible;
        var chosen = options.Sheet is { } name
            ? visible.Find(sheet => string.Equals(sheet.Name, name, StringComparison.OrdinalIgnoreCase))
                ?? throw new RefusedFileException(RosterRefusalCause.NoSuchSheet, name: name)
            : rosters.FirstOrDefault() ?? throw new RefusedFileException(RosterRefusalCause.NoTitles);
        var roster = Explain(workbook.Read(chosen, options.MostRows), options);
        return roster with { Sheet = chosen.Name, OtherSheets = [.. rosters.Where(sheet => sheet != chosen).Select(sheet => sheet.Name)] };
    }

    private static Roster Explain(List<RawRow> rows, RosterOptions options)
    {
        bool hasTooManyRows = rows.Count > options.MostRows;
        // The limit of people is the one that users know, so it is named where both are exceeded.
        if (hasTooManyRows && options.MaxPeople >= options.MostRows) throw new RefusedFileException(RosterRefusalCause.TooManyRows, options.MostRows);
        if (rows.Sum(row => row.Cells.Sum(cell => (long)cell.Written.Length)) > LoadedWorkbook.MaxCharacters)
            throw new RefusedFileException(RosterRefusalCause.TooMuchInside);

        var titles = ColumnAssignment.Decide(rows, options);
        var explained = RosterExplainer.Explain(rows, titles);
        if (explained.Count(row => row.Verdict != RosterVerdict.Skipped) > options.MaxPeople)
            throw new RefusedFileException(RosterRefusalCause.TooManyPeople, options.MaxPeople);
        if (hasTooManyRows) throw new RefusedFileException(RosterRefusalCause.TooManyRows, options.MostRows);

        bool isOwnGradebook = titles.HasRow && RosterTitles.IsOwnGradebook(rows[titles.First]);
        var roster = new Roster(null, [], titles.ForPeople(), explained) { IsOwnGradebook = isOwnGradebook };
        return OtherColumns.Add(roster, rows, titles, options.WithOthers);
    }
}
