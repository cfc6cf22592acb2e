namespace KafkaQuiz.Content;

/// <summary>
/// The limit on a Markdown text's tables. A renderer fills every row up to the widest, so a few thousand characters can ask for a
/// million cells.
/// </summary>
public static class MarkdownTables
{
    /// <summary>Of all tables of one text together.</summary>
    public const int MaxCells = 10_000;

    public static LocalizedText TooLarge { get; } = new(
        $"표가 너무 큽니다. 한 글의 표는 모두 합쳐 {MaxCells:N0}칸(열 × 행)까지 쓸 수 있습니다. 열이나 행을 줄이세요.",
        $"The table is too large. The tables of one text can have {MaxCells:N0} cells (columns × rows) in all. Use fewer columns or rows.");

    /// <summary>Counts without parsing, and rather too many cells than too few.</summary>
    /// <returns>The line, from 1, at which the tables exceed the limit; null if they do not.</returns>
    public static int? FindExcess(ReadOnlySpan<char> markdown)
    {
        if (!markdown.Contains('|')) return null;
        long earlier = 0, columns = 0, rows = 0;
        bool isTable = false;
        int number = 0;
        foreach (var line in markdown.EnumerateLines())
        {
            number++;
            if (line.Trim(" \t").IsEmpty)
            {
                if (isTable) earlier += columns * rows;
                (columns, rows, isTable) = (0, 0, false);
                continue;
            }

            isTable |= IsDelimiterRow(line);
            if (line.Contains('|')) rows++;
            columns = Math.Max(columns, line.Trim().Trim('|').Count('|') + 1);
            if (isTable && earlier + (columns * rows) > MaxCells) return number;
        }

        return null;
    }

    /// <summary>Such as <c>|---|:-:|</c>, also in a quotation. Without one, lines with bars are no table.</summary>
    private static bool IsDelimiterRow(ReadOnlySpan<char> line) =>
        line.Contains('-') && line.Contains('|') && line.Trim().Trim("|-:> \t").IsEmpty;
}
