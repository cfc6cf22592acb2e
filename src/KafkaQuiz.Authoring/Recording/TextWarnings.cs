using System.Text.RegularExpressions;
using KafkaQuiz.Basics;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>What an author's text tells learners to do, although it does not work on their practice cluster.</summary>
internal static partial class TextWarnings
{
    public static IEnumerable<LocalizedText> For(StateChange change, int brokers) =>
        new[] { FindAddresses(change.Ask, brokers), FindSlowExpiry(change) }.OfType<LocalizedText>();

    /// <summary>A list of bootstrap servers works if any of them does.</summary>
    public static LocalizedText? FindAddresses(string text, int brokers)
    {
        var servers = NodeProperties.Servers(brokers);
        bool Works(Capture address) => servers.Contains(OwnHost().Replace(address.Value, "localhost:"));
        var dead = Addresses().Matches(text).Select(list => list.Groups["address"].Captures).Where(list => !list.Any(Works))
            .SelectMany(list => list).Select(address => address.Value).Distinct().ToList();
        if (dead.Count == 0) return null;

        var (found, right) = (LabSyntax.Codes(dead), string.Join(',', servers));
        return new(
            $"글에 적힌 주소({found})로는 연습 클러스터에 연결할 수 없습니다. 이 주소로 바꾸세요: `{right}`",
            $"The text gives {found}, where the practice cluster has no broker. Write `{right}` instead.");
    }

    private static LocalizedText? FindSlowExpiry(StateChange change)
    {
        bool hasExpired = change.Events.Any(entry => entry is { Kind: JournalKind.Deleted, What: "retention" });
        if (!hasExpired || change.Asks("forward", "앞당")) return null;
        return new(
            "Kafka는 보존 기간을 5분마다 확인하므로, 학습자가 그만큼 기다려야 할 수 있습니다. ‘시간 앞당기기’를 누르라고 적으세요.",
            "Kafka checks retention every 5 minutes, so learners may have to wait that long. Tell them to use Fast-forward.");
    }

    // Any address after a client's option, and elsewhere one with a port that ends in 9092.
    [GeneratedRegex("""
        ( (bootstrap[-._]servers?|broker-list)[\s\\=:'"`]+ | (?<![a-z0-9_./-])(?=[a-z0-9_.-]{1,100}:[0-9]?9092(?![0-9])) )
        ( (?<address>[a-z0-9_.-]{1,100}:[0-9]{2,5})(?![0-9]) (,\ ?)? )+
        """, RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture)]
    private static partial Regex Addresses();

    [GeneratedRegex(@"\A(127\.0\.0\.1|0\.0\.0\.0):")]
    private static partial Regex OwnHost();
}
