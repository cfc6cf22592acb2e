using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Labs.Checks;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>A value that a check requires, and that no text has literally. It matters where learners do not see the requirements.</summary>
/// <param name="Text">The value, or the condition on a number.</param>
internal sealed record UntoldValue(LocalizedText Text)
{
    /// <summary>The condition, if the value is a number.</summary>
    public Amount? Required { get; private init; }

    /// <summary>It is the name of a topic or group that the learner is to create.</summary>
    public bool IsName { get; private init; }

    /// <summary>Identifies it in a lab's <c>fine</c>, until the check changes.</summary>
    public string IdIn(string task, WrittenCheck check) => "untold-" + Nodes.Digest($"{task} {check.Kind} {check.Key} {Text.En} ");

    /// <param name="check">With concrete names and values.</param>
    /// <param name="change">Its task. Without a text, nothing is known to be missing from it.</param>
    public static List<UntoldValue> FindIn(WrittenCheck check, StateChange change) =>
        change.HasText ? [.. check.ListParts().SelectMany(part => FindInPart(part, change)).Distinct()] : [];

    private static IEnumerable<UntoldValue> FindInPart(WrittenCheck check, StateChange change)
    {
        var names = new[] { check.Topic, check.Group }.OfType<string>().Except([Protocol.Acls.Acl.Wildcard]);
        foreach (string name in names.Where(name => !change.IsKnown(name))) yield return new(LocalizedText.Same(name)) { IsName = true };
        foreach (string text in ListUntoldTexts(check, change)) yield return new(LocalizedText.Same(text));
        if (check.Amount is { } amount && !IsTold(amount, check, change))
            yield return new(amount.Phrase) { Required = amount };
    }

    private static bool IsTold(Amount amount, WrittenCheck check, StateChange change)
    {
        bool Says(long? number) => number is not null && change.Asks($"{number}", Words.Number(number.Value));
        var before = change.Before.Topic(check.Topic);
        var (key, number) = (check.Key, amount.Number);
        return Says(number) || Says(amount.UpTo) || check.Kind switch
        {
            "topic-config" or "broker-config" => IsSettingTold(key, $"{number}", before, change)
                || ConfigDescriptions.ListRestatements(key, $"{number}").Any(other => change.Asks(other.Stated, other.Stated + "s")),
            _ when number <= 1 => true,
            "topic-partitions" => number == before?.Partitions.Count,
            "replication-factor" => number == before?.ReplicationFactor,
            "record-count" or "end-offset" => number <= before?.End + 1 || Says(number - before?.End),
            "group-members" or "group-lag" or "committed-offset" or "earliest-offset" or "replicas-on-broker" or "client-quota" => false,
            // Any other number follows from the cluster, as that of the records to read does.
            _ => true,
        };
    }

    private static bool IsSettingTold(string key, string value, TopicView? before, StateChange change) =>
        before?.Config.GetValueOrDefault(key) == value || change.Tells($"{key}={value}");

    private static IEnumerable<string> ListUntoldTexts(WrittenCheck check, StateChange change)
    {
        var before = change.Before.Topic(check.Topic);
        switch (check.Kind)
        {
            case "record-count":
                return check.FieldNames.SelectMany(name => name.Split('.')).Where(name => !name.All(char.IsAsciiDigit))
                    .Concat(check.Contents)
                    .Where(text => !change.Tells(text) && before?.Records.Any(record => record.Key == text) != true);
            case "topic-config" or "broker-config" when check is { Amount: null, Value: { } value }:
                string key = check.Key;
                bool isInText = change.Ask.Contains(value, StringComparison.OrdinalIgnoreCase);
                return isInText || IsSettingTold(key, value, before, change) ? [] : [$"{key}={value}"];
            case "record-batches" when check.Codec is not "none" and { } codec:
                return change.Asks(codec) || change.Tells(codec) ? [] : [codec];
            case "partition-replicas":
                return check.Brokers.All(change.Tells) ? [] : [string.Join(',', check.Brokers)];
            default:
                return [];
        }
    }
}
