using System.Text.RegularExpressions;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>A misspelt trait would put its test into the wrong run.</summary>
public sealed partial class TraitTests
{
    [Fact]
    public void The_only_trait_is_a_documented_category()
    {
        var traits = SourceTree.TestSources
            .SelectMany(file => Trait().Matches(File.ReadAllText(file)))
            .Select(trait => $"{trait.Groups["name"].Value}={trait.Groups["value"].Value}");

        Assert.Equal(
            ["Category=BothDatabases", "Category=External", "Category=Long", "Category=PostgreSql", "Category=Slow", "Category=Smoke"],
            traits.Distinct().Order(StringComparer.Ordinal));
    }

    [GeneratedRegex("""^ *\[(assembly: )?Trait\("(?<name>[^"]*)", "(?<value>[^"]*)"\)\]""", RegexOptions.Multiline)]
    private static partial Regex Trait();
}
