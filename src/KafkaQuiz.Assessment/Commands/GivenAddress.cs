using System.Text.RegularExpressions;
using KafkaQuiz.Assessment.Grading;

namespace KafkaQuiz.Assessment.Commands;

/// <summary>Any broker address will do for a command, unless the question gives the address that its key uses.</summary>
internal static partial class GivenAddress
{
    private const string Option = "--bootstrap-server";

    private static readonly LocalizedText otherAddress = new(
        "문제에 주어진 브로커의 주소가 아닙니다.", "This is not the broker address that the question gives.");

    /// <summary>The verdicts, with the address marked as wrong if the question gives another.</summary>
    public static IReadOnlyList<PartVerdict> Check(
        IReadOnlyList<PartVerdict> parts, CommandMeaning key, CommandMeaning given, LocalizedText ask)
    {
        if (!key.Options.TryGetValue(Option, out var expected) || !given.Options.TryGetValue(Option, out var typed)) return parts;
        var accepted = expected.Select(Normalize).ToHashSet(StringComparer.Ordinal);

        // The brokers that the question lists together with the key's belong to the same cluster.
        var lists = FindLists($"{ask.Ko}\n\n{ask.En}").Where(accepted.Overlaps).ToList();
        if (lists.Count == 0) return parts;
        accepted.UnionWith(lists.SelectMany(list => list));
        if (typed.All(address => accepted.Contains(Normalize(address)))) return parts;
        return [.. parts.Select(part => part.Key == Option ? part with { Right = false, Why = otherAddress } : part)];
    }

    private static IEnumerable<string[]> FindLists(string text) =>
        AddressList().Matches(text).Select(list => list.Groups["address"].Captures.Select(address => Normalize(address.Value)).ToArray());

    /// <summary>Kafka's clients ignore a listener name before the host, and the case of a host name does not matter.</summary>
    private static string Normalize(string address)
    {
        string plain = Listener().Replace(address, "").ToLowerInvariant();
        return Loopback().Replace(plain, "localhost");
    }

    [GeneratedRegex(@"(?<![A-Za-z0-9._-])((?<address>[A-Za-z0-9._-]+:[0-9]+)(`?(, ?|,? (and|or) |[와과] )`?)?)+")]
    private static partial Regex AddressList();

    [GeneratedRegex(@"\A[A-Za-z_]+://")]
    private static partial Regex Listener();

    [GeneratedRegex(@"\A(127\.0\.0\.1|\[::1\])(?=:)")]
    private static partial Regex Loopback();
}
