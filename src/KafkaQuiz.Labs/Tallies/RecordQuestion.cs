using KafkaQuiz.Content.Labs.Steps;
using KafkaQuiz.Labs.Components;

namespace KafkaQuiz.Labs.Tallies;

/// <summary>
/// What a check asks of a topic's records. Records are counted as they are read and not kept, so that a topic of a million records costs a few
/// numbers. A question is known by its text: the same question of two checks, or of two versions of a lab, is counted once.
/// </summary>
/// <param name="Partition">The partition, or null for all.</param>
/// <param name="Since">Only records written since then, or null for all.</param>
internal closed record RecordQuestion(string Topic, int? Partition, Since? Since)
{
    /// <summary>The text that it is known by.</summary>
    public string Id => string.Concat(
        Detail,
        Partition is { } partition ? $" partition={partition}" : "",
        Since is null ? "" : $" since={Since.Task ?? "start"}");

    /// <summary>False for a component's internal topic, which may hold passwords and other people's work.</summary>
    public virtual bool AllowsSample => true;

    /// <summary>The count restarts when this changes, because earlier records may then be decoded differently.</summary>
    public int SchemasRevision { get; init; }

    /// <summary>What is asked, without where.</summary>
    protected abstract string Detail { get; }

    /// <summary>A count that has seen nothing yet.</summary>
    public abstract RecordTally Begin();
}

/// <summary>How many records have such a key and value, and a value of such a size.</summary>
internal sealed record CountQuestion(string Topic, int? Partition, Since? Since, TextCondition? Key, TextCondition? Value) : RecordQuestion(Topic, Partition, Since)
{
    /// <summary>What the size of the value must be, in bytes; null for any.</summary>
    public NumberCondition? ValueBytes { get; init; }

    /// <summary>Whether it is asked where they lie, too.</summary>
    public bool WithPlaces { get; init; }

    /// <summary>Whether only the records of batches with a producer id count.</summary>
    public bool IsIdempotent { get; init; }

    public IReadOnlyList<FieldCondition> Json { get; init; } = [];

    public IReadOnlyList<FieldCondition> Headers { get; init; } = [];

    public bool? HasKey { get; init; }

    public bool? IsTombstone { get; init; }

    public bool IsLatest { get; init; }

    public IReadOnlyList<FieldCondition> KeyJson { get; init; } = [];

    public AvroFormat? Avro { get; init; }

    /// <summary>The registry's schemas, which the collector adds once it has read them.</summary>
    public SchemaCatalog? Schemas { get; init; }

    protected override string Detail =>
        (WithPlaces ? "places" : "count") + (IsIdempotent ? " idempotent" : "") + (Key is null ? "" : $" key {Key}")
        + (Value is null ? "" : $" value {Value}") + (ValueBytes is null ? "" : $" bytes {ValueBytes}")
        + (HasKey is null ? "" : $" has-key {HasKey}") + (IsTombstone is null ? "" : $" tombstone {IsTombstone}")
        + string.Concat(Json.Select(condition => $" json {condition}").Concat(Headers.Select(condition => $" header {condition}")))
        + string.Concat(KeyJson.Select(condition => $" key-json {condition}")) + (IsLatest ? " latest" : "") + AvroDetail;

    private string AvroDetail => Avro is null
        ? ""
        : $" avro ({Avro.SchemasTopic}; {Avro.Subject}; {Avro.Version}; {Avro.SchemaId}; {SealedText.Of(Avro.Schema ?? "")})";

    public override RecordTally Begin() => new CountTally(this);
}

/// <summary>In which partitions the records of each key lie.</summary>
internal sealed record KeysQuestion(string Topic, Since? Since) : RecordQuestion(Topic, null, Since)
{
    protected override string Detail => "keys";

    public override RecordTally Begin() => new KeysTally(this);
}

/// <summary>Which numbers of a range the values hold.</summary>
internal sealed record SequenceQuestion(string Topic, int? Partition, Since? Since, string Pattern, long From, long To) : RecordQuestion(Topic, Partition, Since)
{
    protected override string Detail => $"sequence {From}..{To} in {Pattern}";

    public override RecordTally Begin() => new SequenceTally(this);
}

/// <summary>Which values of a setup's records are there.</summary>
internal sealed record CopiesQuestion(string Topic, Since? Since, string Of, IReadOnlyList<Produce> Originals) : RecordQuestion(Topic, null, Since)
{
    protected override string Detail => $"copies of {Of}";

    public override RecordTally Begin() => new CopiesTally(this);
}

/// <summary>What the headers of batches say.</summary>
internal sealed record BatchesQuestion(string Topic, int? Partition, Since? Since) : RecordQuestion(Topic, Partition, Since)
{
    protected override string Detail => "batches";

    public override RecordTally Begin() => new BatchesTally(this);
}
