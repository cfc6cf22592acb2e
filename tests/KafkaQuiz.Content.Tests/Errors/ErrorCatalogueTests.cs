using System.IO.Compression;
using System.Text;
using KafkaQuiz.Content.Errors;
using KafkaQuiz.Content.Faults;
using KafkaQuiz.Content.Glossaries;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Content.Vocabulary;

namespace KafkaQuiz.Content.Tests.Errors;

/// <summary>The catalogue of errors and the search vocabulary, as authors write them.</summary>
public sealed class ErrorCatalogueTests
{
    private const string Entry = """
          ID:
            title: { ko: "토픽이 있습니다", en: "The topic exists" }
            message: "Topic 'orders' already exists."
            match: "Topic '*' already exists"
            source: org.apache.kafka.controller.ReplicationControlManager
            means: { ko: "이미 있습니다.", en: "It exists." }
            check: { ko: "목록을 봅니다.", en: "List them." }
            fix: { ko: "그대로 씁니다.", en: "Use it." }
            section: "6.3"
            lab: cli-roundtrip

        """;

    private static CourseContent Course => Repository.Content;

    [Fact]
    public void The_course_explains_forty_errors_in_the_words_of_its_glossary_and_gives_no_incident_away()
    {
        Assert.InRange(Course.Errors.Count, 40, int.MaxValue);
        var texts = Course.Errors.SelectMany(error => new[] { error.Title, error.Meaning, error.Check, error.Fix });
        Assert.Empty(texts.SelectMany(text => GlossaryUse.Of(text, Course.Glossary).Select(problem => $"{problem.En} {text.En}")));
        Assert.DoesNotContain(Course.Errors, error => error.Lab is { } lab && Course.Lab(lab)!.Kind == LabKind.Incident);
    }

    [Fact]
    [Trait("Category", "External")]
    public void The_text_of_every_pattern_is_in_the_named_classes_of_the_real_Kafka()
    {
        string? home = Environment.GetEnvironmentVariable("KAFKA_HOME");
        Assert.SkipWhen(string.IsNullOrEmpty(home), "KAFKA_HOME is not set: there are no jars to read.");
        var sources = ReadSources(Path.Combine(home!, "libs"), [.. Course.Errors.SelectMany(error => error.Sources)]);

        Assert.All(Course.Errors, error =>
        {
            Assert.All(error.Sources, source => Assert.NotEmpty(sources[source]));
            string text = string.Concat(error.Sources.SelectMany(source => sources[source]));

            // The minus of "node -*" belongs to a number that Kafka fills in.
            var parts = error.Patterns.SelectMany(pattern => pattern.Split('*')).Select(part => part.TrimEnd('-'));
            var missing = parts.Where(part => !text.Contains(part, StringComparison.OrdinalIgnoreCase));
            Assert.Empty(missing.Select(part => $"{error.Id}: {part}"));
        });
    }

    [Theory]
    [InlineData("[10:00] ERROR topic 'a' ALREADY exists. (TopicCommand)", true)]
    [InlineData("already exists: Topic 'a'", false)]
    [InlineData("Created topic a.", false)]
    public void A_pattern_matches_its_parts_in_order_anywhere_in_a_line(string line, bool matches) =>
        Assert.Equal(matches, Assert.Single(Read(Named("a"), out _)).Matches(line));

    [Theory]
    [InlineData("Topic '*' already exists\"", "Topic missing\"", "bad-pattern", 5, 0)]
    [InlineData("Topic '*' already exists\"", "*\"", "bad-pattern", 5, 0)]
    [InlineData("6.3", "6.9", "unknown-section", 10, 0)]
    [InlineData("cli-roundtrip", "no-such-lab", "unknown-lab", 11, 1)]
    [InlineData("이미 있습니다.", "Exists.", "no-hangul", 7, 0)]
    public void A_mistake_in_an_entry_is_reported_at_its_line(string right, string wrong, string code, int line, int kept)
    {
        var errors = Read(Named("a").Replace(right, wrong, StringComparison.Ordinal), out var faults);

        Assert.Equal([(code, line)], faults.Select(fault => (fault.Code, fault.Place.Line)));
        Assert.Equal(kept, errors.Count);
    }

    [Fact]
    public void An_entry_that_an_earlier_one_hides_is_reported_and_the_earlier_one_is_kept()
    {
        var errors = Read(Named("a") + Named("b"), out var faults);

        Assert.Equal("bad-pattern", Assert.Single(faults).Code);
        Assert.Equal("a", Assert.Single(errors).Id);
    }

    [Fact]
    public void Keywords_for_a_missing_paragraph_or_an_incident_are_reported_and_left_out()
    {
        var faults = new FaultList("search.yaml");
        const string Text = "keywords:\n  3.3#how-many: [a]\n  3.3#gone: [b]\n  stuck-orders: [c]\n  dead-letters: [d]\n";

        var vocabulary = VocabularyReader.Read(Text, Course.Notes, Course.Labs, faults);

        Assert.Equal([3, 4], faults.All.Select(fault => fault.Place.Line));
        Assert.Equal(["3.3#how-many", "dead-letters"], vocabulary.Keywords.Keys);
    }

    private static string Named(string id) => Entry.Replace("ID", id, StringComparison.Ordinal);

    private static IReadOnlyList<ExplainedError> Read(string entries, out IReadOnlyList<Fault> found)
    {
        var faults = new FaultList("errors.yaml");
        found = faults.All;
        return ErrorCatalogueReader.Read("errors:\n" + entries, ["6.3"], ["cli-roundtrip"], faults);
    }

    /// <summary>The bytes of each class with its nested classes, or of a resource bundle. Both hold their ASCII text as it is.</summary>
    private static Dictionary<string, List<string>> ReadSources(string folder, HashSet<string> names)
    {
        var sources = names.ToDictionary(name => name, _ => new List<string>());
        foreach (string file in Directory.EnumerateFiles(folder, "*.jar"))
        {
            using var jar = ZipFile.OpenRead(file);
            foreach (var entry in jar.Entries)
            {
                if (!sources.TryGetValue(entry.FullName.Split('$', '.')[0].Replace('/', '.'), out var texts)) continue;
                using var reader = new StreamReader(entry.Open(), Encoding.Latin1);
                texts.Add(reader.ReadToEnd());
            }
        }

        return sources;
    }
}
