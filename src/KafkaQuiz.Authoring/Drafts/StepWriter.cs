using System.Text.Json.Nodes;
using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Workbench;
using static KafkaQuiz.Authoring.Drafts.Nodes;

namespace KafkaQuiz.Authoring.Drafts;

/// <summary>
/// Writes recorded steps and facts as a lab's YAML has them. The ids of questions and of generated mistakes are digests of this form, so
/// the order of the arguments must not change.
/// </summary>
internal static class StepWriter
{
    /// <summary>What a console step has unless it says otherwise.</summary>
    public const int DefaultSeconds = 30;

    public static JsonObject Write(LabStep step) => step switch
    {
        ConsoleStep command => Map(("console", WriteCommand(command))),
        Interrupt interrupt => Map(("interrupt", interrupt.Number)),
        WriteFile file => Tagged("file", ("path", file.Path), ("text", file.Text)),
        Advance { Span.Seconds: 0 } pause => Map(("advance", $"{(long)pause.Span.TotalMinutes}m")),
        Advance pause => Map(("advance", $"{(long)pause.Span.TotalSeconds}s")),
        BrokerStep { Action: BrokerAction.Slow } slow =>
            Tagged("slow-broker", ("broker", WriteBroker(slow)), ("by", (int)slow.Delay.TotalMilliseconds)),
        BrokerStep broker =>
            Map(($"{LabEnvironment.Actions.First(named => named.Value == broker.Action).Key}-broker", WriteBroker(broker))),
        CreateTopic topic => WriteTopic(topic),
        Produce produce => Tagged(
            "produce",
            ("topic", produce.Topic), ("partition", produce.Partition),
            ("records", new JsonArray([.. produce.Listed.Select(WriteRecord)]))),
        CommitOffset commit =>
            Tagged("commit", ("group", commit.Group), ("topic", commit.Topic), ("partition", commit.Partition), ("offset", commit.Offset)),
        WaitFor wait => Tagged("wait", ("for", CheckWriter.Write(wait.For))),
        Answer answer =>
            Tagged("answer", ("answer", answer.Id), ("fact", answer.Fact is null ? null : Write(answer.Fact)), ("value", answer.Value)),
        _ => throw new ArgumentException($"{step.GetType().Name} cannot be written.", nameof(step)),
    };

    public static JsonNode Write(Fact fact)
    {
        static string? Given(string text) => text.Length == 0 ? null : text;
        var arguments = Map(
            ("group", Given(fact.Group)), ("topic", Given(fact.Topic)), ("partition", fact.Partition), ("key", Given(fact.Key)));
        return arguments.Count == 0 ? (JsonNode)fact.Name : Map((fact.Name, arguments));
    }

    private static JsonNode WriteCommand(ConsoleStep command)
    {
        var options = Map(
            ("run", command.Run),
            ("input", command.Input),
            ("background", Flag(command.Background)),
            ("until", command.UntilIdle ? "idle" : null),
            ("seconds", command.Seconds == DefaultSeconds ? null : command.Seconds),
            ("may-fail", Flag(command.MayFail)));
        return options.Count == 1 ? (JsonNode)command.Run : options;
    }

    private static JsonNode WriteBroker(BrokerStep step) => step switch
    {
        { Fact: { } fact } => Write(fact),
        { Broker: { } id } => (JsonNode)id,
        _ => (JsonNode)"all",
    };

    private static JsonObject WriteTopic(CreateTopic topic)
    {
        bool isPlaced = topic.Replicas.Count > 0;
        return Tagged(
            "create-topic",
            ("topic", topic.Topic),
            isPlaced ? ("replicas", new JsonArray([.. topic.Replicas.Select(Numbers)])) : ("partitions", (JsonNode)topic.Partitions),
            ("replication-factor", isPlaced || topic.ReplicationFactor == 1 ? null : topic.ReplicationFactor),
            ("config", TextMap(topic.Config)));
    }

    private static JsonNode WriteRecord(ListedRecord record) => record is { Key: null, Headers.Count: 0, Value: { } value }
        ? (JsonNode)value
        : Map(("key", record.Key), ("value", record.Value), ("tombstone", Flag(record.IsTombstone)), ("headers", TextMap(record.Headers)));
}
