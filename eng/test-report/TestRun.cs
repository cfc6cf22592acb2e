using System.Globalization;
using System.Xml;
using System.Xml.Linq;

namespace KafkaQuiz.TestReport;

/// <summary>What one <c>./test</c> left behind: a folder for each pass, with the files that eng/test-project.sh describes.</summary>
internal sealed class TestRun
{
    public TestRun(string folder)
    {
        Folder = folder;
        // Preparing Kafka's classes leaves logs of its own beside these folders.
        string[] passes = ["first", "postgresql"];
        var logs = passes.Select(pass => Path.Combine(folder, pass))
            .Where(Directory.Exists)
            .SelectMany(pass => Directory.GetFiles(pass, "*.log"));
        foreach (string log in logs.Order(StringComparer.Ordinal)) Read(log);
    }

    public string Folder { get; }

    public bool IsStrict => File.Exists(Path.Combine(Folder, "strict"));

    /// <summary>The projects that crashed, were stopped, or failed outside their tests, as in the clean-up of a fixture.</summary>
    public List<string> BrokenProjects { get; } = [];

    public List<TestResult> Tests { get; } = [];

    /// <summary>The skips that eng/tests/expected-skips.txt does not allow.</summary>
    public HashSet<TestResult> UnexpectedSkips()
    {
        var skips = Tests.Where(test => test.Skipped).ToHashSet();
        foreach (string line in File.ReadLines("eng/tests/expected-skips.txt").Where(line => line.Trim() is not ("" or ['#', ..])))
        {
            var (limit, reason) = line.Split(": ", 2) is [var head, var rest] && head.Split(' ') is ["at", "most", var count]
                ? (int.Parse(count, CultureInfo.InvariantCulture), rest)
                : (int.MaxValue, line);
            var matching = skips.Where(test => test.Reason.Contains(reason, StringComparison.Ordinal)).ToList();
            if (matching.Count <= limit) skips.ExceptWith(matching);
        }

        return skips;
    }

    private void Read(string log)
    {
        string project = Path.GetFileNameWithoutExtension(log);
        string pass = Path.GetFileName(Path.GetDirectoryName(log))!;
        string endFile = Path.ChangeExtension(log, "end");
        string end = File.Exists(endFile) ? File.ReadAllText(endFile).Trim() : "interrupted";
        var report = LoadReport(Path.ChangeExtension(log, "xml"));
        var tests = report?.Descendants("test").Select(test => new TestResult(test, pass)).ToList() ?? [];
        Tests.AddRange(tests);

        bool endedNormally = end == "exit code 0" || (end == "exit code 1" && tests.Any(test => test.Failed));
        string? problem = report switch
        {
            null => $"{end}, without a report",
            _ when report.Descendants("error").Any() => "an error outside its tests",
            _ => endedNormally ? null : end,
        };
        if (problem is not null) BrokenProjects.Add($"{project}: {problem}. See {log}");
    }

    private static XDocument? LoadReport(string path)
    {
        try
        {
            // Test data may hold characters that XML forbids.
            using var reader = XmlReader.Create(File.OpenRead(path), new XmlReaderSettings { CheckCharacters = false, CloseInput = true });
            return XDocument.Load(reader);
        }
        catch (Exception error) when (error is FileNotFoundException or XmlException)
        {
            return null;
        }
    }
}
