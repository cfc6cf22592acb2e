namespace KafkaQuiz.Labs.Evidence;

/// <summary>What a worker of Kafka Connect last reported.</summary>
/// <param name="Task">Null for the connector itself.</param>
/// <param name="State">In upper case: <c>RUNNING</c>.</param>
/// <param name="Exceptions">The exception lines of its trace, without passwords. The last is the root cause.</param>
internal sealed record ConnectStatus(int? Task, string State, IReadOnlyList<string> Exceptions);

/// <summary>A subject of a schema registry.</summary>
/// <param name="Versions">Those that are not deleted, oldest first.</param>
/// <param name="Compatibility">The level in force: <c>FULL_TRANSITIVE</c>.</param>
internal sealed record SubjectSeen(IReadOnlyList<SchemaVersion> Versions, string Compatibility);

/// <param name="Version">Its number in the subject.</param>
/// <param name="Id">The id that records carry.</param>
/// <param name="Schema">Null if it is not Avro, is too long, or was not asked for.</param>
internal sealed record SchemaVersion(int Version, int Id, string? Schema);

/// <summary>How many values are not valid Avro, and what is wrong with the last one.</summary>
internal sealed record UndecodedValues(long Count, AvroError Error, int? SchemaId);

internal enum AvroError
{
    NoWireFormat,
    UnknownSchema,
    InvalidSchema,
    BodyDoesNotFit,
    TooLarge,
    TooComplex,
}
