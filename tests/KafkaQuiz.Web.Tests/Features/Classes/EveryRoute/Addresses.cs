using System.Text.RegularExpressions;

namespace KafkaQuiz.Web.Tests.Features.Classes.EveryRoute;

/// <summary>Fills the parameters of a route with things that exist.</summary>
internal static partial class Addresses
{
    /// <summary>The pool of a parameter whose name does not tell it, by the segment before it.</summary>
    private static readonly Dictionary<string, string> PoolsBySegment = new()
    {
        ["classes/id"] = "class",
        ["stuck/id"] = "class",
        ["rejected/id"] = "class",
        ["content/id"] = "class",
        ["check/id"] = "class",
        ["attempts/id"] = "attempt",
        ["mock-exams/id"] = "attempt",
        ["level-checks/id"] = "levelCheck",
        ["regrades/id"] = "regrade",
        ["requests/id"] = "request",
        ["users/id"] = "otherInstructor",
        ["tokens/id"] = "token",
        ["own-labs/lab"] = "ownLab",
        ["notes/key"] = "bank",
        ["questions/name"] = "question",
        ["merge/other"] = "member",
        ["swap/other"] = "member",
        ["certificates/number"] = "certificate",
    };

    /// <summary>Every address that the pools allow; none if one of them is empty.</summary>
    public static IEnumerable<string> Expand(
        string template, Dictionary<string, List<string>> pools, Dictionary<string, string>? chosenPools = null)
    {
        IEnumerable<string> addresses = [template];
        foreach (Match parameter in Parameter().Matches(template))
        {
            string name = parameter.Groups["name"].Value;
            string pool =
                chosenPools?.GetValueOrDefault(name) ?? PoolsBySegment.GetValueOrDefault($"{parameter.Groups["before"]}/{name}", name);
            addresses = addresses.SelectMany(
                _ => pools.GetValueOrDefault(pool, []),
                    (address, value) => address.Replace($"{{{name}}}", value, StringComparison.Ordinal));
        }

        return addresses;
    }

    [GeneratedRegex(@"(?<=(?<before>[\w-]*)/)\{(?<name>\w+)\}")]
    private static partial Regex Parameter();
}
