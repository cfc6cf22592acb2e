using System.Text.RegularExpressions;

namespace KafkaQuiz.Web.Features.Labs.Incidents;

/// <summary>One message of a log, with the lines that continue it, such as a stack trace.</summary>
/// <param name="File">The log's file name.</param>
/// <param name="Timestamp">As the log has it, which sorts by time; empty if the log starts with a line that has none.</param>
/// <param name="Level">INFO, WARN, ERROR and so on.</param>
/// <param name="Message">The rest.</param>
internal sealed partial record LogEntry(string File, string Timestamp, string Level, string Message)
{
    /// <summary>The time of day, in seconds as on the charts.</summary>
    public string Clock => Timestamp.Length == 0 ? "" : Timestamp[11..19];

    /// <summary>2 for errors, 1 for warnings, otherwise 0.</summary>
    public int Severity => Level switch
    {
        "ERROR" or "FATAL" => 2,
        "WARN" => 1,
        _ => 0,
    };

    /// <summary>The entries of all logs, oldest first.</summary>
    public static IEnumerable<LogEntry> Merge(IReadOnlyDictionary<string, IReadOnlyList<string>> logs) =>
        logs.SelectMany(log => Parse(log.Key, log.Value)).OrderBy(entry => entry.Timestamp, StringComparer.Ordinal);

    private static List<LogEntry> Parse(string file, IReadOnlyList<string> lines)
    {
        var entries = new List<LogEntry>();
        foreach (var line in lines)
        {
            if (Head().Match(line) is { Success: true } head)
                entries.Add(new(file, head.Groups["time"].Value, head.Groups["level"].Value, line[head.Length..]));
            else if (entries.Count > 0)
                entries[^1] = entries[^1] with { Message = $"{entries[^1].Message}\n{line}" };
            else
                entries.Add(new(file, "", "INFO", line));
        }

        return entries;
    }

    [GeneratedRegex(@"^\[(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3})\] (?<level>[A-Z]+) ")]
    private static partial Regex Head();
}
