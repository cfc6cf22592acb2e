using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Labs.Checks;
using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Decoding;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Workbench;

namespace KafkaQuiz.Authoring.Recording.Components;

/// <summary>
/// Captures the state of a recording. If it is made with a real program, the internal topics and groups of Connect, Streams and schema
/// registries are replaced by a <see cref="ComponentState"/>, so that they reach neither the setup nor the proposals.
/// </summary>
internal static partial class ComponentCapture
{
    private const int MaxNames = 12;
    private const int MaxRecordsOfTopic = 500;
    private const int MaxTextLength = 2_000;
    private const int MaxTotalLength = 256 * 1024;
    private const int MaxHeaders = 16;
    private const int RecordOverhead = 80;

    /// <summary>A connector that is created paused begins the config topic with its target state.</summary>
    private const int RecordsToRecognize = 3;

    public static async Task<RecordedEvidence> RunAsync(LabEnvironment bench, LabRecording recording)
    {
        var state = await EvidenceCapture.RunAsync(bench);
        if (recording.RunsWith is null || await bench.ClusterAsync() is not { } cluster) return state;

        var records = await ClusterRecords.OpenAsync(cluster);
        var workers = await cluster.State.Loop.ReadAsync(() =>
            cluster.State.Groups.All.Where(group => group.ProtocolType is "connect" or "sr").Select(group => group.Id).ToList());
        var ofConnect = state.Topics.Where(topic => IsOfConnect(topic, records)).Select(topic => topic.Name).ToList();
        var ofStreams = state.Topics.Select(topic => topic.Name).Where(topic => IsOfStreams(topic, state)).ToList();
        HashSet<string> hidden = [.. ofConnect, .. ofStreams, .. records.Registries.Keys, AvroFormat.DefaultSchemasTopic];
        var topics = state.Topics.Where(topic => !hidden.Contains(topic.Name)).ToList();
        return state with
        {
            Topics = topics,
            Groups = [.. state.Groups.Where(group => !workers.Contains(group.Name))
                .Select(group => group with { Offsets = [.. group.Offsets.Where(commit => !hidden.Contains(commit.Topic))] })],
            Journal = [.. state.Journal.Where(entry => !hidden.Contains(entry.Topic ?? ""))],
            Components = new()
            {
                Connectors = ListConnectors(ofConnect.ToDictionary(topic => topic, topic => records.Read(topic).ToList())),
                Subjects = [.. ListSubjects(records).Take(MaxNames)],
                Records = topics.ToDictionary(topic => topic.Name, topic => Decode(topic.Name, records, MaxTotalLength / topics.Count)),
                HasChangelog = ofStreams.Exists(topic => topic.EndsWith("-changelog", StringComparison.Ordinal)),
                NamedChangelogs = [.. ofStreams.Where(topic => NamedChangelog().IsMatch(topic)).Take(MaxNames)],
            },
        };
    }

    /// <summary>Why no setup can give learners this preparation; null if one can.</summary>
    public static LocalizedText? FindSetupProblem(LabRecording recording)
    {
        var part = recording.Parts[0];
        if (recording.Open > 0 || part.After.Components is not { } components) return null;
        string commands = string.Join('\n', part.Actions.Select(action => action.Text));
        bool losesRecords = !RecordedSetup.CanBeStated(recording)
            && part.After.Topics.Any(topic => topic.Count > 0 && !ComponentProposals.IsWrittenBy(commands, topic.Name));
        if (components.Connectors.Count + components.Subjects.Count == 0 && !losesRecords) return null;
        return new(
            "커넥터, 스키마, 프로그램이 쓴 바이너리 또는 대량의 레코드는 학습자의 시작 상태에 넣을 수 없습니다. 처음부터 다시 준비하고, 그 작업은 1단계로 녹화하세요.",
            "Learners cannot start with connectors, schemas, or a program's binary or bulk records. "
            + "Prepare the cluster again, and record that work as task 1.");
    }

    /// <summary>A worker creates its topics before it writes to them, so empty ones are known by their usual names.</summary>
    private static bool IsOfConnect(TopicView topic, ClusterRecords records) =>
        topic.IsCompacted && (topic.End == 0
            ? ConnectTopicName().IsMatch(topic.Name)
            : records.Read(topic.Name).Take(RecordsToRecognize).Any(ConnectRecords.IsSensitive));

    private static bool IsOfStreams(string topic, RecordedEvidence state) =>
        StreamsTopicName().IsMatch(topic) && state.Groups.Any(group => topic.StartsWith(group.Name + "-", StringComparison.Ordinal));

    private static IEnumerable<RecordedSubject> ListSubjects(ClusterRecords records) =>
        from registry in records.Registries
        from subject in registry.Value.Subjects
        select new RecordedSubject(subject, registry.Key, registry.Value.Describe(subject));

    private static List<RecordedConnector> ListConnectors(Dictionary<string, List<RecordSeen>> topics)
    {
        var connectors =
            from topic in topics
            from versions in topic.Value.GroupBy(record => ConnectRecords.ReadConfigKey(record.Key))
            where versions.Key is not null
            let settings = ConnectRecords.ReadSettings(versions.Last(), _ => true)
            where settings is not null
            select AddStatus(new RecordedConnector(versions.Key!, topic.Key, settings, null, null, 0), topics);
        return [.. connectors.Take(MaxNames)];
    }

    private static RecordedConnector AddStatus(RecordedConnector connector, Dictionary<string, List<RecordSeen>> topics)
    {
        foreach (var (topic, records) in topics)
        {
            var tally = new ConnectorStatusQuestion(topic, connector.Name).Begin();
            records.ForEach(tally.Add);
            if (tally.Digest(complete: true).Statuses is not [{ Task: null }, ..] statuses) continue;
            return connector with
            {
                StatusTopic = topic,
                State = ConnectorStateCheck.Summarize(statuses),
                Tasks = statuses.Count - 1,
                Exception = statuses.SelectMany(status => status.Exceptions).LastOrDefault()?.Split(':')[0].Split('.')[^1],
            };
        }

        return connector;
    }

    private static List<DecodedRecord> Decode(string topic, ClusterRecords records, int lengthLeft)
    {
        List<DecodedRecord> decoded = [];
        foreach (var record in records.Read(topic).Take(MaxRecordsOfTopic))
        {
            var avro = record.RawValue is { } bytes ? FindAvroSource(topic, bytes, records) : null;

            // Like the grader, which reads an Avro key only together with an Avro value.
            string? key = avro is null ? record.Key : records.Decode(record.RawKey, isKey: true) ?? record.Key;
            string? value = records.Decode(record.RawValue, isKey: false);
            if (value?.Length > MaxTextLength) value = null;
            string[] headers = [.. record.Headers?.Keys.Take(MaxHeaders) ?? []];
            lengthLeft -= RecordOverhead + (key + value).Length + headers.Sum(name => name.Length);
            if (lengthLeft < 0 || ConnectRecords.IsSensitive(record)) break;
            bool isContainer = record.RawValue?.Span.StartsWith("Obj\u0001"u8) == true
                && record.Value?.Contains(OutputProposals.ContainerSchemaKey, StringComparison.Ordinal) == true;
            decoded.Add(new(key, value, headers) { IsTombstone = record.Value is null, Avro = avro, IsAvroContainer = isContainer });
        }

        return decoded;
    }

    private static AvroSource? FindAvroSource(string topic, ReadOnlyMemory<byte> value, ClusterRecords records)
    {
        if (records.FindRegistry(value) is not { } registry) return null;
        var schemas = records.Registries[registry];
        if (RecordDecoder.DecodeAvro(value, id => schemas.FindSchema(id)) is null) return null;

        // With another subject name strategy, the check names no subject.
        string subject = $"{topic}-value";
        var version = schemas.Describe(subject).Versions.LastOrDefault(found => found.Id == WireFormat.ReadSchemaId(value.Span));
        return new(registry, version is null ? null : subject, version?.Version);
    }

    [GeneratedRegex("connect.*(config|offset|status)", RegexOptions.IgnoreCase)]
    private static partial Regex ConnectTopicName();

    /// <summary>A generated store name has a ten-digit index, which differs between equally correct topologies.</summary>
    [GeneratedRegex(@"\A(?!.*[0-9]{10}).*-changelog\z")]
    private static partial Regex NamedChangelog();

    [GeneratedRegex(@"-(changelog|repartition|subscription-(registration|response)(-[0-9]+)?-topic)\z", RegexOptions.IgnoreCase)]
    private static partial Regex StreamsTopicName();
}
