using System.Text.RegularExpressions;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// Where the evidence is two numbers of different meaning, finds which is which by the words beside them. Bare numbers may come in either
/// order, because tools print them in both.
/// </summary>
internal static partial class EvidenceRoles
{
    private const RegexOptions Options =
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture;

    private const string Is = @"(\s*id)? [\s:=\#은는이가]*";
    private const string First = "(?<first>(?>[0-9]+))";
    private const string Second = "(?<second>(?>[0-9]+))";

    /// <summary>Whether the text gives a value the other's meaning, and neither its own: <c>broker 9 led 2</c> for broker 2.</summary>
    public static bool AreSwapped(string cause, string text, IReadOnlyList<string> expected)
    {
        var labels = cause switch
        {
            "piled-leaders" => BrokerAndCount(),
            "poison-record" => PartitionAndOffset(),
            "partitions-added" => BeforeAndAfter(),
            _ => null,
        };
        if (labels is null || expected is not [var first, var second])
            return false;

        var matches = labels.Matches(text).Concat(labels.Matches(EvidenceNumbers.RemoveThousandsSeparators(text))).ToList();
        bool Gives(string role, string value) => matches.Exists(match => match.Groups[role].Value == value);
        return (Gives("first", second) || Gives("second", first)) && !Gives("first", first) && !Gives("second", second);
    }

    [GeneratedRegex(
        $"""
        (broker|node|leader|\bid|브로커|노드|리더) {Is} -? {First} (?!\s*개) | {First} \s*번
        | (partitions|leaders|count|led|leads|파티션(\s*수)?) {Is} {Second} (?!\s*번)
        | {Second} \s* (개 | (partitions|leaders) (?![\s:=]*[0-9]))
        """,
        Options)]
    private static partial Regex BrokerAndCount();

    [GeneratedRegex(
        $"""
        {First} \s*번\s*파티션 | {Second} \s*번\s*오프셋
        | (partition|파티션) {Is} {First} | [a-z]- {First} | (offset|오프셋|@) {Is} {Second}
        """,
        Options)]
    private static partial Regex PartitionAndOffset();

    [GeneratedRegex($@"{First} \s* (개|partitions)? \s* (to|→|[-=]>|에서) \s* {Second}", Options)]
    private static partial Regex BeforeAndAfter();
}
