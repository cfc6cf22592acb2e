using KafkaQuiz.Authoring.Recording.Components;
using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Authoring.Recording.Evidence;

/// <summary>
/// Answers the grader's questions about a topic's records from a recorded state. That has only the newest records of a large topic, so a
/// filtered count is one of those.
/// </summary>
internal static class RecordedDigests
{
    /// <returns>Null if the topic does not exist.</returns>
    public static RecordsSeen? Count(IEnumerable<RecordQuestion> questions, RecordedEvidence state, StateChange change)
    {
        var digests = questions.Select(question => AskComponents(question, state.Components ?? new()) ?? AskTopic(question, state, change))
            .ToList();
        return digests.Contains(null)
            ? null
            : new([], Complete: false, new Dictionary<int, long>()) { Digests = [.. digests.OfType<RecordDigest>()] };
    }

    /// <summary>The internal topics of Connect and of registries are not in a state, which has what they say instead.</summary>
    private static RecordDigest? AskComponents(RecordQuestion question, ComponentState components)
    {
        var digest = new RecordDigest(question.Id, Complete: true, 0);
        return question switch
        {
            ConnectorStatusQuestion status => digest with { Statuses = ListStatuses(components.Connector(status.Connector)) },
            ConnectorSettingsQuestion settings => digest with { Settings = components.Connector(settings.Connector)?.Settings },
            SchemasQuestion schemas => digest with { Subject = components.Subject(schemas.Subject ?? "")?.Seen },
            _ => null,
        };
    }

    private static List<ConnectStatus> ListStatuses(RecordedConnector? connector)
    {
        if (connector is null) return [];

        // A connector whose state is changing counts as one whose tasks have not started.
        if (connector.State is null) return [new(null, "RUNNING", [])];
        var own = new ConnectStatus(null, connector.State.ToUpperInvariant(), connector.Exception is { } cause ? [cause] : []);
        return [own, .. Enumerable.Range(0, connector.Tasks).Select(task => own with { Task = task })];
    }

    private static RecordDigest? AskTopic(RecordQuestion question, RecordedEvidence state, StateChange change)
    {
        if (state.Topic(question.Topic) is not { } topic) return null;
        if (question.Id == new CountQuestion(question.Topic, question.Partition, null, null, null).Id)
            return new(question.Id, Complete: true, question.Partition is { } index ? topic.Partition(index)?.Count ?? 0 : topic.Count);

        var avro = (question as CountQuestion)?.Avro;
        if (question is CountQuestion count && (avro is not null || !topic.IsComplete) && state.Components is { } components)
        {
            var decoded = (components.Records.GetValueOrDefault(topic.Name) ?? []).Where(record => HasFormat(record, avro));
            return Tally(count with { Avro = null }, decoded.Select(ToSeen)) with { Question = question.Id };
        }

        var then = question.Since is null ? null : change.Old(topic);
        var records = topic.Records
            .Where(record => (question.Partition ?? record.Partition) == record.Partition)
            .Where(record => record.Offset >= (then?.Partition(record.Partition)?.End ?? 0))
            .ToList();
        return question is BatchesQuestion ? CountCodecs(question, records) : Tally(question, records);
    }

    private static RecordDigest Tally(RecordQuestion question, IEnumerable<RecordSeen> records)
    {
        var tally = question.Begin();
        foreach (var record in records) tally.Add(record);
        return tally.Digest(complete: true);
    }

    /// <summary>Of a batch, a state keeps only the codec, so each record counts as a batch.</summary>
    private static RecordDigest CountCodecs(RecordQuestion question, List<RecordSeen> records)
    {
        var codecs = records.CountBy(record => record.Codec!).ToDictionary(codec => codec.Key, codec => (long)codec.Value);
        return new(question.Id, Complete: true, records.Count) { Batches = new(records.Count, codecs, 0, [], 0, 0, 0, null, 0) };
    }

    private static bool HasFormat(DecodedRecord record, AvroFormat? format) => format is null
        || (record.Avro is { } found
            && (format.Subject ?? found.Subject) == found.Subject
            && (format.Version?.Holds(found.Version ?? 0) ?? true));

    private static RecordSeen ToSeen(DecodedRecord record, int index)
    {
        string? value = record.IsAvroContainer ? OutputProposals.ContainerSchemaKey : record.Value;
        return new(0, index, record.Key, record.IsTombstone ? null : value ?? "")
        {
            Headers = record.HeaderNames.ToDictionary(name => name, _ => ""),
        };
    }
}
