using KafkaQuiz.Content.Questions;
using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Labs.Steps;

/// <summary>
/// <c>produce: { topic, records, partition, key, value, mark, special, pieces, sum, time, every, transaction, refused, config }</c>: writes records numbered from 0. What each record is like
/// <see cref="ProducedRecords"/> says.
/// </summary>
/// <param name="Records">How many, 1 to 1,000,000.</param>
/// <param name="Partition">The partition, or null for the partitioner's choice.</param>
/// <param name="Key">Template of the key, or null for none.</param>
/// <param name="Value">Template of the value. Default <c>record-{i}</c>.</param>
/// <param name="Mark">Number of the record whose value is <c>poison</c> instead, or null.</param>
/// <param name="Time">Timestamp of record 0, milliseconds since 1970 UTC, or null for the time of writing.</param>
/// <param name="Every">Milliseconds from one record's timestamp to the next. Default 1000; only with <paramref name="Time"/>.</param>
public sealed record Produce(string Topic, int Records, int? Partition, string? Key, string Value, long? Mark, long? Time = null, long Every = 1000) : LabStep
{
    /// <summary>The records one by one, if <c>records</c> is a list; otherwise empty.</summary>
    public IReadOnlyList<ListedRecord> Listed { get; init; } = [];

    /// <summary>Templates of the headers of every record.</summary>
    public IReadOnlyDictionary<string, string> Headers { get; init; } = new Dictionary<string, string>();

    /// <summary>Records that differ from the others.</summary>
    public IReadOnlyList<SpecialRecord> Special { get; init; } = [];

    /// <summary>A word whose pieces lie in some of the records, where <c>{piece}</c> stands; null for none.</summary>
    public Pieces? Pieces { get; init; }

    /// <summary>What the numbers that stand for <c>{amount}</c> add up to; null where there are none.</summary>
    public long? Sum { get; init; }

    /// <summary>How the transaction ends that the records are written in; null for none. Not in a setup.</summary>
    public TransactionEnd? Transaction { get; init; }

    /// <summary>True where the cluster must refuse the records; the step fails if it takes them. Not in a setup.</summary>
    public bool Refused { get; init; }

    /// <summary>Further settings of the client, as librdkafka names them. Not in a setup.</summary>
    public IReadOnlyDictionary<string, string> Config { get; init; } = new Dictionary<string, string>();

    /// <summary>If set, values are given as JSON and written as Avro in a registry's wire format. Only in a setup.</summary>
    public string? AvroSchema { get; init; }

    /// <summary>The id that is written before each Avro value.</summary>
    public int SchemaId { get; init; }

    internal static StepForm Form { get; } = new(
        "produce",
        new MapShape(
            LabShapes.Topic,
            Shapes.Key.Required("records", AnyOfShape.ScalarOr(NumberShape.Template(1, 1_000_000), ListedRecord.ListShape)),
            LabShapes.OptionalPartition,
            Shapes.Key.Optional("key", TextShape.Any),
            Shapes.Key.Optional("value", TextShape.Any),
            LabShapes.Headers,
            Shapes.Key.Optional("mark", LabShapes.Number),
            Shapes.Key.Optional("special", new ListShape(SpecialRecord.Shape, 1, 24)),
            Shapes.Key.Optional("pieces", Steps.Pieces.Shape),
            Shapes.Key.Optional("sum", LabShapes.Number),
            Shapes.Key.Optional("time", LabShapes.Number),
            Shapes.Key.Optional("every", LabShapes.Number),
            Shapes.Key.Optional("transaction", new EnumShape("commit", "abort", "open")),
            Shapes.Key.Optional("refused", TruthShape.Any),
            AvroFormat.SchemaKey,
            AvroFormat.IdKey,
            LabShapes.ClientConfig)
        { Together = [AvroFormat.SchemaKey.Name, AvroFormat.IdKey.Name] },
        node => new Produce(
            node["topic"]!.Text,
            LabShapes.Int(node["records"]) ?? Math.Max(1, node["records"]!.Items.Count),
            LabShapes.Int(node["partition"]),
            node["key"]?.Text,
            node["value"]?.Text ?? "record-{i}",
            LabShapes.Long(node["mark"]),
            LabShapes.Long(node["time"]),
            LabShapes.Long(node["every"]) ?? 1000)
        {
            Listed = [.. node["records"]!.Items.Select(ListedRecord.Read)],
            Headers = LabShapes.Texts(node["headers"]),
            Special = [.. (node["special"]?.Items ?? []).Select(SpecialRecord.Read)],
            Pieces = node["pieces"] is { } pieces ? Steps.Pieces.Read(pieces) : null,
            Sum = LabShapes.Long(node["sum"]),
            Transaction = node["transaction"] is { } end ? ItemReader.Word(end, TransactionEnd.Commit) : null,
            Refused = LabShapes.Truth(node["refused"]),
            AvroSchema = node[AvroFormat.SchemaKey.Name]?.Text,
            SchemaId = LabShapes.Int(node[AvroFormat.IdKey.Name]) ?? 0,
            Config = LabShapes.Texts(node["config"]),
        });
}

/// <summary>How a transaction ends.</summary>
public enum TransactionEnd
{
    /// <summary><c>commit</c>.</summary>
    Commit,

    /// <summary><c>abort</c>.</summary>
    Abort,

    /// <summary><c>open</c>: not at all; the producer is gone, and its coordinator ends it after a minute.</summary>
    Open,
}

/// <summary><c>{ record, key, value }</c>: one record of a <see cref="Produce"/> that differs from the others.</summary>
/// <param name="Record">Its number, from 0.</param>
/// <param name="Key">Its key; null: as the others have it.</param>
/// <param name="Value">Its value; null: as the others have it.</param>
public sealed record SpecialRecord(int Record, string? Key, string? Value)
{
    internal static MapShape Shape { get; } = new(
        Shapes.Key.Required("record", NumberShape.Template(0, 999_999)), Shapes.Key.Optional("key", TextShape.Any), Shapes.Key.Optional("value", TextShape.Any))
    { AtLeastOne = ["key", "value"] };

    internal static SpecialRecord Read(YamlNode node) => new(LabShapes.Int(node["record"]) ?? 0, node["key"]?.Text, node["value"]?.Text);
}

/// <summary><c>pieces: "{word}"</c>, or <c>{ of, count }</c>: a text cut into pieces, so that only who read all of them knows it.</summary>
/// <param name="Of">The whole text.</param>
/// <param name="Count">How many pieces. Default 3.</param>
public sealed record Pieces(string Of, int Count)
{
    internal static Shape Shape { get; } = AnyOfShape.ScalarOr(
        TextShape.Any, new MapShape(Shapes.Key.Required("of", TextShape.Any), Shapes.Key.Optional("count", NumberShape.Template(1, 12))));

    internal static Pieces Read(YamlNode node) => node is YamlScalar ? new(node.Text, 3) : new(node["of"]!.Text, LabShapes.Int(node["count"]) ?? 3);
}
