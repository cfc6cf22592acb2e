using KafkaQuiz.Differential.Tests.Banks;

namespace KafkaQuiz.Differential.Tests.Notes;

/// <summary>What the notes say about changing a running node's settings, tried with <c>kafka-configs</c> on a single node.</summary>
[Collection(nameof(OwnNodes))]
public sealed class ConfigClaimTests(KafkaTools tools) : IAsyncDisposable
{
    private const string Settings = "claims.properties";

    private static readonly string[] Topic = ["--topic", "orders"];
    private static readonly string[] OneBroker = ["--broker", "1"];
    private static readonly string[] AllBrokers = ["--broker-defaults"];

    private readonly SingleNode _node = new(tools.Folder);
    private bool _isRunning;

    public ValueTask DisposeAsync() => new(StopAsync());

    /// <summary>Notes 7.1 and 7.10.</summary>
    [NeedsKafka]
    public async Task The_most_specific_value_wins_survives_a_restart_and_gives_way_to_the_next_when_deleted()
    {
        CourseNotes.AssertSays(
            "7.10",
            "1. the topic's own value 2. a value set by command for one broker 3. a value set by command for all brokers "
            + "4. the value in the settings file 5. Kafka's default");
        await StartAsync();
        await CreateTopicAsync(Topic);
        await UntilRetentionAsync(Topic, "604800000");

        // The most specific is set first, so that "the latest wins" would fail.
        await AlterAsync(Topic, "--add-config", "retention.ms=1000000");
        await AlterAsync(OneBroker, "--add-config", "log.retention.ms=2000000");
        await AlterAsync(AllBrokers, "--add-config", "log.retention.ms=3000000");
        await StopAsync();
        await StartAsync("log.retention.ms=4000000");

        await UntilRetentionAsync(Topic, "1000000");
        await tools.UntilAsync(
            [.. Configs(Topic), "--describe", "--all"],
            "synonyms={DYNAMIC_TOPIC_CONFIG:retention.ms=1000000, DYNAMIC_BROKER_CONFIG:log.retention.ms=2000000, "
            + "DYNAMIC_DEFAULT_BROKER_CONFIG:log.retention.ms=3000000, STATIC_BROKER_CONFIG:log.retention.ms=4000000");
        await AlterAsync(Topic, "--delete-config", "retention.ms");
        await UntilRetentionAsync(Topic, "2000000");
        await AlterAsync(OneBroker, "--delete-config", "log.retention.ms");
        await UntilRetentionAsync(Topic, "3000000");
        await AlterAsync(AllBrokers, "--delete-config", "log.retention.ms");
        await UntilRetentionAsync(Topic, "4000000");
    }

    /// <summary>Note 7.8.</summary>
    [NeedsKafka]
    public async Task With_topic_deletion_disabled_a_request_to_delete_fails()
    {
        CourseNotes.AssertSays("7.8", "fails with a `TopicDeletionDisabledException`");
        await StartAsync("delete.topic.enable=false");
        await CreateTopicAsync(Topic);
        await UntilRetentionAsync(Topic, "604800000");

        var run = await tools.RunAsync(["kafka-topics", "--bootstrap-server", _node.Servers, "--delete", .. Topic]);

        Assert.NotEqual(0, run.Code);
        Assert.Contains("Topic deletion is disabled", run.Output + run.Errors, StringComparison.Ordinal);
    }

    /// <summary>Notes 7.7 and 7.10.</summary>
    [NeedsKafka]
    public async Task An_override_that_is_set_to_the_default_hides_a_later_change_of_the_default()
    {
        CourseNotes.AssertSays("7.10", "the override stays and hides any later change of the default");
        string[] other = ["--topic", "payments"];
        await StartAsync();
        await CreateTopicAsync(Topic);
        await CreateTopicAsync(other);
        await AlterAsync(Topic, "--add-config", "retention.ms=604800000");

        await AlterAsync(AllBrokers, "--add-config", "log.retention.ms=3000000");

        await UntilRetentionAsync(other, "3000000");
        await UntilRetentionAsync(Topic, "604800000");
    }

    /// <summary>Note 7.10.</summary>
    [NeedsKafka]
    public async Task Dynamic_settings_can_be_changed_by_command_and_static_ones_cannot()
    {
        CourseNotes.AssertSays("7.10", "| static settings | `node.id`, `process.roles`, `log.dirs`, `advertised.listeners` |");
        CourseNotes.AssertSays("7.10", "| dynamic settings | `log.retention.ms`, `num.io.threads`, `message.max.bytes` |");
        await StartAsync();

        foreach (string line in new[] { "log.retention.ms=3000000", "num.io.threads=10", "message.max.bytes=2000000" })
            await AlterAsync(OneBroker, "--add-config", line);
        string[] refused =
        [
            "node.id=1", "process.roles=broker", "log.dirs=other", "advertised.listeners=PLAINTEXT://localhost:1", "log.retention.hours=48",
        ];
        foreach (string line in refused)
        {
            var run = await tools.RunAsync([.. Configs(OneBroker), "--alter", "--add-config", line]);
            Assert.Contains($"Cannot update these configs dynamically: [{line.Split('=')[0]}]", run.Errors, StringComparison.Ordinal);
        }
    }

    /// <summary>Notes 7.1 and 7.6.</summary>
    [NeedsKafka]
    public async Task In_a_file_the_smaller_unit_of_time_wins_and_of_two_equal_names_the_last()
    {
        CourseNotes.AssertSays("7.6", "**ms overrides minutes, and minutes overrides hours**");
        CourseNotes.AssertSays("7.1", "If a name appears twice, the **last** value counts.");
        await StartAsync(
            "log.retention.minutes=5", "log.retention.minutes = 10", "log.retention.hours=1", "log.roll.ms=5000000", "log.roll.hours=1");
        await CreateTopicAsync(Topic);

        await UntilRetentionAsync(Topic, "600000");
        await tools.UntilAsync([.. Configs(Topic), "--describe", "--all"], " segment.ms=5000000 ");
        await AlterAsync(AllBrokers, "--add-config", "log.retention.ms=3000000");
        await UntilRetentionAsync(Topic, "3000000");
    }

    private async Task StartAsync(params string[] lines)
    {
        _node.Write(Settings, [.. ToolSteps.PatientNode, .. lines]);
        await tools.SucceedAsync(
            ["kafka-storage", "format", "--standalone", "--ignore-formatted", "-t", ToolSteps.ClusterId, "-c", Settings]);
        await tools.StartAsync(Settings, ["kafka-server-start", Settings]);
        _isRunning = true;
        await tools.UntilAsync([.. Configs(OneBroker), "--describe", "--all"], " node.id=1 ");
    }

    private async Task StopAsync()
    {
        if (_isRunning)
            await tools.EndAsync(Settings);
        _isRunning = false;
    }

    private async Task CreateTopicAsync(string[] topic)
    {
        string[] topics = ["kafka-topics", "--bootstrap-server", _node.Servers, .. topic];
        await tools.SucceedAsync([.. topics, "--create", "--if-not-exists"]);
        await tools.UntilAsync([.. topics, "--describe"], "Leader: 1");
    }

    private string[] Configs(string[] entity) => ["kafka-configs", "--bootstrap-server", _node.Servers, .. entity];

    private Task<string> AlterAsync(string[] entity, string option, string value) =>
        tools.SucceedAsync([.. Configs(entity), "--alter", option, value]);

    private Task UntilRetentionAsync(string[] topic, string value) =>
        tools.UntilAsync([.. Configs(topic), "--describe", "--all"], $" retention.ms={value} sensitive=false");
}
