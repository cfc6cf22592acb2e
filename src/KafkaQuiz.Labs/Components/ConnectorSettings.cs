using System.Text.RegularExpressions;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Labs.Components;

/// <summary>Compares the values of a connector's setting as Connect reads them.</summary>
internal static partial class ConnectorSettings
{
    public static bool AreSame(string name, string wanted, string value)
    {
        (wanted, value) = (wanted.Trim(), value.Trim());
        return name.Split('.') switch
        {
            ["connector", "class"] => IsSamePlugin(wanted, value, "Connector"),
            ["key" or "value" or "header", "converter"] => IsSamePlugin(wanted, value, "HeaderConverter", "Converter"),
            ["transforms", _, "type"] => IsSamePlugin(wanted, value, "Transformation"),
            ["predicates", _, "type"] => IsSamePlugin(wanted, value, "Predicate"),
            ["errors", "tolerance"] => wanted.Equals(value, StringComparison.OrdinalIgnoreCase),
            _ when OrderedSetting().IsMatch(name) && value.Contains(',', StringComparison.Ordinal) =>
                ListItems(wanted).SequenceEqual(ListItems(value)),
            _ => ConfigValue.Same(wanted, value),
        };
    }

    /// <summary>Connect accepts a class without its package, and without the suffix of its kind (PluginUtils.computeAliases).</summary>
    private static bool IsSamePlugin(string first, string second, params string[] suffixes)
    {
        var (firstPackage, firstClass) = SplitClassName(first);
        var (secondPackage, secondClass) = SplitClassName(second);
        bool arePackagesDifferent = firstPackage.Length > 0 && secondPackage.Length > 0 && firstPackage != secondPackage;
        return !arePackagesDifferent && (firstClass == secondClass
            || suffixes.Any(suffix => firstClass == secondClass + suffix || secondClass == firstClass + suffix));
    }

    private static (string Package, string Class) SplitClassName(string name)
    {
        int classStart = name.LastIndexOf('.') + 1;
        return (name[..classStart], name[classStart..]);
    }

    private static string[] ListItems(string list) => list.Split(',', StringSplitOptions.TrimEntries);

    /// <summary>Transforms run in their order, and the commas of a pattern, a query or a literal separate no set.</summary>
    [GeneratedRegex(@"\Atransforms\z|(\A|\.)(regex|pattern|replacement|format|query|static\.value)\z")]
    private static partial Regex OrderedSetting();
}
