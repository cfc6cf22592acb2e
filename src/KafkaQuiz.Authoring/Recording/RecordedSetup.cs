using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Drafts;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Console.Terminal;
using KafkaQuiz.Content.Labs.Checks;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Evidence;

namespace KafkaQuiz.Authoring.Recording;

/// <summary>
/// The setup of a recorded lab. Where it can, it states what the author's commands left behind. Every learner then starts with the same
/// records in each partition, which running the commands again would leave to chance.
/// </summary>
internal static partial class RecordedSetup
{
    /// <summary>Characters of YAML for listed records, and the same for files.</summary>
    private const int MaxLength = 16_000;
    private const int LengthOfRecord = 50;

    public static List<LabStep> From(LabRecording recording)
    {
        var part = recording.Parts[0];
        var steps = new RecordedSteps([part.Actions], recording.Brokers).InPart(0);
        if (!CanBeStated(recording)) return [.. WithoutBackground(steps)];

        var state = part.After;
        bool keepsPlacement = recording.Brokers > 1 && DependsOnPlacement(recording);
        return
        [
            .. state.Settings.Except(part.Before.Settings).Select(Configure),
            .. state.Topics.Select(topic => Create(topic, keepsPlacement)),
            .. state.Topics.SelectMany(Fill),
            .. state.Groups.Where(group => group.IsNamed).SelectMany(Commit),
            .. recording.Files.Select(file => RecordedSteps.WriteFile(file.Key, file.Value)),
            .. steps.OfType<BrokerStep>(),
        ];
    }

    /// <summary>
    /// A lab with this setup and the author's names, to validate the setup and run it before a task exists. The format requires a task
    /// and a solution, which are never used.
    /// </summary>
    public static LabDraft ToLab(LabRecording recording)
    {
        var preparation = recording with { HasOwnNames = false, RunsWith = null, Parts = [recording.Parts[0]] };
        var anyBroker = WrittenCheck.Of(new BrokerCount(CheckParts.OneOrMore));
        return new RecordedLab(preparation, keepsTypedPasswords: true).ToDraft() with
        {
            Tasks = [new("ready") { Points = 1, Ask = LocalizedText.Same("Ready"), Check = anyBroker }],
            Solution = [WrittenStep.Of(new Advance(TimeSpan.FromSeconds(1)))],
        };
    }

    /// <summary>A setup has no background. Such a consumer runs where it began, to commit its position, and again where it ended.</summary>
    private static IEnumerable<LabStep> WithoutBackground(List<LabStep> steps)
    {
        List<LabStep> started = [];
        foreach (var step in steps)
        {
            if (step is ConsoleStep { Background: true } command)
            {
                started.Add(command with { Background = false });
                yield return started[^1];
            }
            else
            {
                yield return step is Interrupt interrupt ? started[interrupt.Number - 1] : step;
            }
        }
    }

    public static bool CanBeStated(LabRecording recording)
    {
        var part = recording.Parts[0];
        var records = part.After.Topics.SelectMany(topic => topic.Records).ToList();
        var texts = records.Select(List)
            .SelectMany(record => record.Headers.Values.Concat(record.Headers.Keys).Append(record.Key).Append(record.Value))
            .OfType<string>().ToList();
        bool hasPlainLogs = part.After.Topics
            .All(topic => topic is { IsComplete: true, ReplicationFactor: not null } && topic.Count == topic.End)
            && records.TrueForAll(record => record.Codec == "none")
            && !texts.Exists(string.IsNullOrWhiteSpace);
        bool isShort = (records.Count * LengthOfRecord) + texts.Sum(text => text.Length) <= MaxLength
            && recording.Files.Values.Sum(text => text.Length) <= MaxLength;
        return hasPlainLogs && isShort
            && !part.Actions.Any(action => LeavesMoreThanState(action) && !SetsOnlyCredentials(action, part.After));
    }

    private static bool SetsOnlyCredentials(UserAction action, RecordedEvidence state) => state is { Security: not null, Quotas.Count: 0 }
        && action.Text.Contains("SCRAM-SHA-", StringComparison.Ordinal)
        && !action.Text.Contains("kafka-features", StringComparison.Ordinal);

    /// <summary>The age of records, quotas, the settings of groups and feature levels are not in <see cref="RecordedEvidence"/>.</summary>
    private static bool LeavesMoreThanState(UserAction action)
    {
        string command = ToolOptions.WithTwoDashes(action.Text);
        bool Has(params string[] parts) => parts.Any(part => command.Contains(part, StringComparison.Ordinal));
        bool altersOtherEntity = Has("kafka-configs") && Has("--alter") && !Has("topics", "--topic", "brokers", "--broker");
        return action.Kind == UserActionKind.Advanced
            || (action.Kind == UserActionKind.Started && (altersOtherEntity || Has("kafka-features")));
    }

    private static ConsoleStep Configure(BrokerSetting setting)
    {
        string entity = setting.Broker is { } broker ? $"--entity-name {broker}" : "--entity-default";
        string pair = $"{setting.Key}=[{setting.Value}]".Replace("'", @"'\''", StringComparison.Ordinal);
        return RecordedSteps.Command($"kafka-configs.sh --alter --entity-type brokers {entity} --add-config '{pair}'");
    }

    /// <summary>Broker ids keep a lab off a learner's own Kafka and give everybody the same leaders, so they need a reason.</summary>
    private static bool DependsOnPlacement(LabRecording recording)
    {
        // A preparation alone rebuilds the author's cluster, where a later task may come to depend on the recorded placement.
        if (recording.Open == 0) return true;
        return recording.Parts.SkipLast(1).Any(part =>
            part.Actions.Any(action => action.Kind == UserActionKind.Broker || PlacementCommand().IsMatch(action.Text))
            || part.Questions.Any(question => PossibleBrokerId().IsMatch(question.Answer)));
    }

    private static CreateTopic Create(TopicView topic, bool keepsPlacement) =>
        new(topic.Name, topic.Partitions.Count, topic.ReplicationFactor ?? 1, topic.Config)
        {
            Replicas = keepsPlacement ? [.. topic.Partitions.Select(partition => partition.Replicas)] : [],
        };

    private static IEnumerable<Produce> Fill(TopicView topic) => topic.Records.GroupBy(
        record => record.Partition,
        (partition, records) => new Produce(topic.Name, records.Count(), partition, null, "", null) { Listed = [.. records.Select(List)] });

    private static ListedRecord List(RecordSeen record) =>
        new(record.Key, record.Value) { Headers = record.Headers ?? new Dictionary<string, string>(), IsTombstone = record.Value is null };

    private static IEnumerable<CommitOffset> Commit(GroupView group) =>
        group.Offsets.Select(commit => new CommitOffset(group.Name, commit.Topic, commit.Partition, commit.Offset));

    [GeneratedRegex("-replica-assignment|kafka-(reassign-partitions|leader-election|log-dirs|dump-log)")]
    private static partial Regex PlacementCommand();

    [GeneratedRegex("(?<![0-9])[1-9](?![0-9])")]
    private static partial Regex PossibleBrokerId();
}
