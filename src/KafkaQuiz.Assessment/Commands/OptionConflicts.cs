using System.Collections.Frozen;

namespace KafkaQuiz.Assessment.Commands;

/// <summary>
/// What a tool of Kafka 4.3 refuses although it knows every option of the line: two options that exclude one another, such as the old and the
/// new name of one thing, and the repetition of an option that holds a single value. Read out of the tools' classes (org.apache.kafka.tools,
/// kafka.admin.ConfigCommand).
/// </summary>
internal static class OptionConflicts
{
    // The first option is the one that is told to be wrong.
    private static readonly FrozenDictionary<string, (string Refused, string Beside)[]> excluding = new Dictionary<string, (string Refused, string Beside)[]>
    {
        ["kafka-cluster"] = [("--config", "--command-config")],
        ["kafka-configs"] = [.. ConfigEntities.Options.Select(option => (option, "--entity-type"))],
        ["kafka-console-consumer"] =
        [
            ("--property", "--formatter-property"), ("--consumer-property", "--command-property"), ("--consumer.config", "--command-config"),
            ("--offset", "--from-beginning"), ("--group", "--partition"),
        ],
        ["kafka-console-producer"] = [("--property", "--reader-property"), ("--producer-property", "--command-property"), ("--producer.config", "--command-config")],
        ["kafka-consumer-perf-test"] = [("--messages", "--num-records"), ("--consumer.config", "--command-config")],
        ["kafka-leader-election"] = [("--admin.config", "--command-config")],
        ["kafka-producer-perf-test"] = [("--producer-props", "--command-property"), ("--producer.config", "--command-config")],
        ["kafka-verifiable-consumer"] = [("--consumer.config", "--command-config")],
        ["kafka-verifiable-producer"] = [("--producer.config", "--command-config")],
    }.ToFrozenDictionary(StringComparer.Ordinal);

    // All others are read by joptsimple's valueOf, which refuses a second value even where it is the same.
    private static readonly FrozenDictionary<string, string[]> repeatable = new Dictionary<string, string[]>
    {
        ["kafka-acls"] =
        [
            "--allow-host", "--allow-principal", "--delegation-token", "--deny-host", "--deny-principal", "--group", "--operation", "--principal", "--topic",
            "--transactional-id", "--user-principal",
        ],
        ["kafka-client-metrics"] = ["--match", "--metrics"],
        ["kafka-configs"] = ["--delete-config", "--entity-name", "--entity-type"],
        ["kafka-console-consumer"] = ["--command-property", "--consumer-property", "--formatter-property", "--property"],
        ["kafka-console-producer"] = ["--command-property", "--producer-property", "--property", "--reader-property"],
        ["kafka-consumer-groups"] = ["--from-file", "--group", "--to-datetime", "--to-offset", "--topic"],
        ["kafka-consumer-perf-test"] = ["--command-property"],
        ["kafka-jmx"] = ["--object-name"],
        ["kafka-server-start"] = ["--override"],
        ["kafka-share-groups"] = ["--group", "--to-datetime", "--topic"],
        ["kafka-topics"] = ["--config", "--delete-config"],
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The options that the tool refuses because of the others on the line, each with the reason.</summary>
    public static IEnumerable<(string Option, LocalizedText Why)> Of(KafkaTool tool, List<(string Name, string? Value)> options)
    {
        var names = options.Select(option => option.Name).ToHashSet(StringComparer.Ordinal);
        foreach (var (refused, beside) in excluding.GetValueOrDefault(tool.Name, []))
        {
            if (names.Contains(refused) && names.Contains(beside)) yield return (refused, CommandFaults.Together(refused, beside));
        }

        if (tool.LastValueCounts) yield break;
        string[] several = repeatable.GetValueOrDefault(tool.Name, []);
        foreach (string name in names.Where(name => !several.Contains(name) && options.Count(option => option.Name == name && option.Value is not null) > 1))
            yield return (name, CommandFaults.Repeated(name));
    }
}
