using System.Reflection;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary><c>Notes/claims.yaml</c> accounts for every paragraph of the notes. These tests need no Kafka.</summary>
public sealed class NoteIndexTests
{
    private static readonly string[] Reasons =
        ["advice", "analogy", "another product", "arithmetic", "concept", "design rationale", "hardware"];

    /// <summary>What Kafka's jars cannot show. A claim about anything else needs a test.</summary>
    private static readonly string[] OutOfReach = ["older releases", "files outside the jars", "Linux", "Spring"];

    private static readonly string[] PrimarySources =
    [
        "https://kafka.apache.org/", "https://github.com/apache/kafka/", "https://docs.kernel.org/",
        "https://github.com/spring-projects/spring-kafka/",
    ];

    private static readonly Dictionary<string, Entry> Index = new DeserializerBuilder()
        .WithNamingConvention(HyphenatedNamingConvention.Instance)
        .WithDuplicateKeyChecking()
        .Build()
        .Deserialize<Dictionary<string, Entry>>(File.ReadAllText(Path.Combine(CourseNotes.TestFolder, "claims.yaml")));

    [Fact]
    public void Every_paragraph_has_an_entry() => Assert.Empty(CourseNotes.Paragraphs.Except(Index.Keys));

    [Fact]
    public void Every_entry_names_a_paragraph() => Assert.Empty(Index.Keys.Except(CourseNotes.Paragraphs));

    [Fact]
    public void Every_test_in_an_entry_exists_and_runs_on_a_real_Kafka()
    {
        var tests =
            from type in typeof(NoteIndexTests).Assembly.GetExportedTypes()
            from method in type.GetMethods()
            where method.GetCustomAttribute<FactAttribute>() is NeedsKafkaAttribute or ScenarioAttribute
            select $"{type.Name}.{method.Name}";

        Assert.Empty(Index.Values.SelectMany(entry => entry.Tests).Except(tests));
    }

    [Fact]
    public void An_entry_either_accounts_for_claims_or_gives_a_known_reason_why_there_are_none() => Assert.All(Index, pair =>
    {
        var (paragraph, entry) = pair;
        bool hasClaims = entry.Tests.Count > 0 || entry.Documented.Count > 0;
        Assert.True(hasClaims ? entry.NothingToRun is null : Reasons.Contains(entry.NothingToRun), paragraph);
    });

    [Fact]
    public void A_documented_claim_says_why_it_cannot_run_and_names_a_primary_source() => Assert.All(
        Index.Values.SelectMany(entry => entry.Documented),
        documented =>
        {
            Assert.NotEmpty(documented.Claim);
            Assert.Contains(documented.About, OutOfReach);
            Assert.Contains(PrimarySources, site => documented.Source.StartsWith(site, StringComparison.Ordinal));
        });

    private sealed record Entry
    {
        public List<string> Tests { get; init; } = [];

        public List<DocumentedClaim> Documented { get; init; } = [];

        public string? NothingToRun { get; init; }
    }

    private sealed record DocumentedClaim
    {
        public string Claim { get; init; } = "";

        public string About { get; init; } = "";

        public string Source { get; init; } = "";
    }
}
