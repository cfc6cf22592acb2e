using System.Text.RegularExpressions;

namespace KafkaQuiz.Architecture.Tests;

/// <summary>A misspelt trait would leave its test out of every run that selects by it.</summary>
public sealed partial class TraitTests
{
    private static readonly string Table = File.ReadAllText(Path.Combine(SourceTree.Root, "eng", "tests", "groups.txt"));

    private static readonly ILookup<string, string> Values = SourceTree.TestSources
        .SelectMany(file => Trait().Matches(File.ReadAllText(file)))
        .ToLookup(trait => trait.Groups["name"].Value, trait => trait.Groups["value"].Value);

    private static HashSet<string> Groups => [.. Group().Matches(Table).Select(group => group.Groups["name"].Value)];

    [Fact]
    public void Only_the_documented_traits_and_categories_are_used()
    {
        Assert.Equal(["AlsoOnPostgreSql", "Category", "Group", "Release", "SecondTry", "Tier"], Values.Select(trait => trait.Key).Order());
        Assert.Equal(["External", "PostgreSql", "Slow"], Values["Category"].Distinct().Order());
    }

    [Fact]
    public void The_groups_of_the_tests_are_those_of_the_table()
    {
        Assert.Equal(Groups.Except(["always"]).Order(), Values["Group"].Distinct().Order());
        Assert.Subset(Groups, Values["AlsoOnPostgreSql"].ToHashSet());
    }

    [Fact]
    public void Every_group_is_in_a_part_of_the_full_run() =>
        Assert.All(Group().Matches(Table), group => Assert.True(group.Groups["part"].Success, group.Value));

    [Fact]
    public void Every_second_try_has_a_reason() => Assert.All(Values["SecondTry"], reason => Assert.Matches(@"^\S+ .*\.$", reason));

    [GeneratedRegex("""^ *\[(assembly: )?Trait\("(?<name>[^"]*)", "(?<value>[^"]*)"\)\]""", RegexOptions.Multiline)]
    private static partial Regex Trait();

    [GeneratedRegex(@"^group (?<name>\S+)(\r?\n +part +(?<part>\d+))?", RegexOptions.Multiline)]
    private static partial Regex Group();
}
