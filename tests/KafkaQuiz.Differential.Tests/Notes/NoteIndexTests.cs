using System.Reflection;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.NamingConventions;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary><c>Notes/claims.yaml</c> accounts for every paragraph of the notes. These tests need no Kafka.</summary>
public sealed class NoteIndexTests
{
    private static readonly string[] Reasons =
        ["advice", "analogy", "another product", "arithmetic", "concept", "design rationale", "hardware"];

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
        Assert.True(entry.Tests.Count > 0 ? entry.NothingToRun is null : Reasons.Contains(entry.NothingToRun), paragraph);
    });

    private sealed record Entry
    {
        public List<string> Tests { get; init; } = [];

        public string? NothingToRun { get; init; }
    }
}
