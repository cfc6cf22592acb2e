using CsvHelper;

namespace KafkaQuiz.Sheets.Reading;

/// <summary>Finds what separates the values of a CSV text, for rosters, grades, keys and questions alike.</summary>
public static class CsvSeparators
{
    private const int SampleLength = 16 * 1024;

    private static readonly char[] usual = [',', '\t', ';', '|'];

    /// <summary>
    /// The separator that the CSV library detects, followed by the other usual ones. A title above the table can mislead the library,
    /// so a reader takes a later one if only that gives headers which it knows.
    /// </summary>
    public static IEnumerable<char> Rank(string text)
    {
        var options = new CsvReaderOptions { HasHeader = false, AllowLineBreaksInQuotes = true, OnMalformedRecord = _ => { } };
        using var reader = CsvReader.FromText(text[..Math.Min(text.Length, SampleLength)], options);
        return usual.Prepend(reader.Separator).Distinct();
    }
}
