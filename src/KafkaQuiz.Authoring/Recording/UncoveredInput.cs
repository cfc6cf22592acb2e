using System.Text.RegularExpressions;
using KafkaQuiz.Content.Labs.Checks;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>Lists what an author typed in a task and no ticked row requires, so that a learner passes without it.</summary>
internal static partial class UncoveredInput
{
    /// <returns>Tools, options and names of settings. It has no values, which may be passwords.</returns>
    public static List<string> List(RecordedTask task)
    {
        var checks = task.Ticked.SelectMany(row => row.Check.Everything()).ToList();
        bool hasQuestions = task.AskedFacts.Any() || task.Questions.Any() || task.DefaultQuestion is not null;

        List<string> uncovered = [];
        foreach (Match command in ToolCommand().Matches(task.Change.Commands))
        {
            string tool = command.Groups["tool"].Value;
            var options = Option().Matches(command.Value).Select(option => option.Value).ToList();
            string? lookUp = options.Find(option => option is "--describe" or "--list" or "--dry-run");
            if (lookUp is not null || !checks.Exists(check => IsResultOf(tool, check)))
            {
                // A question may be about the output of anything but a producer.
                if (!hasQuestions || tool.Contains("producer", StringComparison.Ordinal)) uncovered.Add($"{tool} {lookUp}".TrimEnd());
                continue;
            }

            var settings = Setting().Matches(command.Value).Select(setting => setting.Value).Where(key => !IsMeans(key));
            uncovered.AddRange(options.Where(option => !checks.Exists(check => CoversOption(option, check))));
            uncovered.AddRange(settings.Where(key => !checks.Exists(check => CoversSetting(key, check))));
        }

        return [.. uncovered.Distinct()];
    }

    private static bool IsResultOf(string tool, Check check) => tool switch
    {
        "kafka-console-producer" or "kafka-producer-perf-test" => check is RecordCount or EndOffset or RecordsSent or RecordBatches,
        "kafka-console-consumer" or "kafka-consumer-perf-test" => check is GroupRead || check.FindGroup() is not null,
        "kafka-topics" => check is TopicExists or TopicPartitions or ReplicationFactor or TopicConfig or PartitionReplicas,
        "kafka-configs" => check is TopicConfig or BrokerConfig or ClientQuota or UserPassword,
        "kafka-consumer-groups" => check is not GroupRead && check.FindGroup() is not null,
        "kafka-reassign-partitions" => check is ReplicationFactor or PartitionReplicas or ReplicasOnBroker or TopicConfig or BrokerConfig,
        "kafka-leader-election" => check is PreferredLeaders or LeaderElected,
        "kafka-delete-records" => check is EarliestOffset or RecordCount,
        "kafka-acls" => check is Access,
        _ => false,
    };

    /// <summary>The options that are not named here only say what the command works on, or for how long.</summary>
    private static bool CoversOption(string option, Check check) => option switch
    {
        "--partitions" => check is TopicPartitions,
        "--replication-factor" => check is ReplicationFactor,
        "--replica-assignment" => check is PartitionReplicas,
        "--group" => check is Access || check.FindGroup() is not null,
        "--partition" => check is GroupRead { Partition: not null },
        "--compression-codec" => check is RecordBatches,
        "--request-required-acks" => check is RecordsSent { Acks: not null },
        "--record-size" => check is RecordCount { ValueBytes: not null },
        "--throttle" => check is BrokerConfig,
        "--isolation-level" or "--allow-host" or "--deny-host" or "--sync" or "--batch-size" or "--timeout" or "--formatter"
            or "--key-deserializer" or "--value-deserializer" or "--message-send-max-retries" => false,
        _ => true,
    };

    private static bool CoversSetting(string key, Check check) => check switch
    {
        TopicConfig or BrokerConfig => check.FindSetting()?.Key == key,
        ClientQuota quota => quota.Key == key,
        GroupRead read => key == $"print.{read.Showing}" || key == "auto.offset.reset" || (key == "group.id" && !read.IsAnyConsumer),
        GroupType => key == "group.protocol",
        RecordsSent { Acks: not null } => key == "acks",
        RecordBatches => key == "compression.type",
        EndOffset { Partition: not null } => key is "partitioner.class" or "parse.key",
        RecordCount { Headers.Count: > 0 } => key == "parse.headers",
        RecordCount { IsTombstone: true } => key is "null.marker" or "parse.key",
        RecordCount { HasKey: true } or RecordCount { Key: not null } => key == "parse.key",
        _ => key == "group.id" && check.FindGroup() is not null,
    };

    /// <summary>How a client connects, and how the typed lines are split.</summary>
    private static bool IsMeans(string key) => MeansSetting().IsMatch(key);

    [GeneratedRegex("""(?<![\w.-])(?<tool>kafka-[a-z-]+)(\.sh)?(?=\s)(\\\n|"[^"\n]*"|'[^'\n]*'|[^\n;|&<])*""")]
    private static partial Regex ToolCommand();

    [GeneratedRegex(@"(?<=\s)--[a-z-]+")]
    private static partial Regex Option();

    // What follows `password=` or stands in brackets is a value, even if it looks like a setting.
    [GeneratedRegex("""(?<=[\s,='"])(?<!(?i:password)=\S*|\[[^\]]*)[a-z]+([._][a-z]+)*(?==)""")]
    private static partial Regex Setting();

    [GeneratedRegex(@"\A(bootstrap\.|security\.|sasl\.|ssl\.|username\z|password\z)|\.(separator|delimiter)\z")]
    private static partial Regex MeansSetting();
}
