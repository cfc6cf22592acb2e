using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.TestKit;
using KafkaQuiz.Web.Features.Completion;
using KafkaQuiz.Web.Features.Home;

namespace KafkaQuiz.Web.Tests.Architecture;

/// <summary>Features use those of their own layer and of lower ones, as docs/contributing/architecture.md lists them.</summary>
[Trait("Category", "Slow")]
public sealed partial class FeatureLayerTests
{
    private static readonly Dictionary<string, int> Layers = ReadLayers();

    [Fact]
    public void The_documented_features_are_those_of_the_code() =>
        Assert.Equal(typeof(Program).Assembly.GetTypes().Select(FeatureOf).OfType<string>().Distinct().Order(), Layers.Keys.Order());

    [Fact]
    public void No_feature_uses_a_type_of_a_higher_layer()
    {
        var upward = new SortedSet<string>(StringComparer.Ordinal);
        foreach (var type in typeof(Program).Assembly.GetTypes())
        {
            var user = TypeUsage.Outermost(type);
            if (FeatureOf(user) is not { } from) continue;
            foreach (var used in TypeUsage.UsedBy(type).Select(TypeUsage.Outermost))
            {
                if (FeatureOf(used) is { } to && Layers[to] > Layers[from]) upward.Add($"{user.Name} ({from}) uses {used.Name} ({to})");
            }
        }

        Assert.True(upward.Count == 0, string.Join('\n', upward));
    }

    /// <summary>The build checks the namespaces of C# files (IDE0130), but not those of components.</summary>
    [Fact]
    public void No_component_names_another_namespace_than_its_folder()
    {
        var components = Directory.GetFiles(Path.Combine(Repository.Root, "src", "KafkaQuiz.Web"), "*.razor", SearchOption.AllDirectories);

        Assert.NotEmpty(components);
        Assert.DoesNotContain(components, file => File.ReadAllText(file).Contains("@namespace", StringComparison.Ordinal));
    }

    [Fact]
    public void The_uses_of_a_component_are_seen()
    {
        var used = typeof(ClassPage).Assembly.GetTypes()
            .Where(type => TypeUsage.Outermost(type) == typeof(ClassPage))
            .SelectMany(TypeUsage.UsedBy);

        Assert.Equal("Home", FeatureOf(typeof(ClassPage)));
        Assert.Contains("Accounts", used.Select(FeatureOf));
    }

    [Fact]
    public void A_type_that_only_an_async_method_body_uses_is_seen()
    {
        var used = typeof(ReadProgressPage).GetNestedTypes(System.Reflection.BindingFlags.NonPublic).SelectMany(TypeUsage.UsedBy);

        Assert.Contains(typeof(OwnCourseCompletion), used);
    }

    private static string? FeatureOf(Type type) =>
        type.Namespace?.Split('.') is ["KafkaQuiz", "Web", "Features", var feature, ..] ? feature : null;

    private static Dictionary<string, int> ReadLayers()
    {
        var page = File.ReadAllText(Path.Combine(Repository.Root, "docs", "contributing", "architecture.md"));
        return LayerRow().Matches(page).ToDictionary(
            row => row.Groups["feature"].Value, row => int.Parse(row.Groups["layer"].Value, CultureInfo.InvariantCulture));
    }

    [GeneratedRegex(@"^\| (?<layer>\d+) \| `(?<feature>\w+)` \|", RegexOptions.Multiline)]
    private static partial Regex LayerRow();
}
