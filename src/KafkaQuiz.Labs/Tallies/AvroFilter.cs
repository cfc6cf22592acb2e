using Avro;
using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Decoding;

namespace KafkaQuiz.Labs.Tallies;

/// <summary>Decodes the records that have the Avro format which a check asks for, and notes why others cannot be decoded.</summary>
internal sealed class AvroFilter(AvroFormat format, SchemaCatalog? schemas)
{
    private readonly Schema? _givenSchema = AvroSchemas.Parse(format.Schema);
    private readonly HashSet<int>? _wantedIds = ListWantedIds(format, schemas ?? new());

    public UndecodedValues? Undecoded { get; private set; }

    /// <returns>The record with its value as JSON; null if it does not count.</returns>
    public RecordSeen? Decode(RecordSeen record)
    {
        if (record.RawValue is not { } bytes) return null;
        if (WireFormat.ReadSchemaId(bytes.Span) is not { } id) return Reject(AvroError.NoWireFormat, null);
        if (format.NeedsRegistry && schemas?.Contains(id) != true) return Reject(AvroError.UnknownSchema, id);
        if ((format.SchemaId ?? id) != id || _wantedIds?.Contains(id) == false) return null;

        var schema = format.Schema is null ? schemas!.FindSchema(id, format.Subject) : _givenSchema;
        if (schema is null) return Reject(AvroError.InvalidSchema, id);
        if (bytes.Length > AvroReader.MaxValueBytes) return Reject(AvroError.TooLarge, id);
        if (AvroReader.Read(bytes, schema, out bool isTooComplex) is not { } json)
            return Reject(isTooComplex ? AvroError.TooComplex : AvroError.BodyDoesNotFit, id);

        string? key = record.RawKey is { } rawKey
            ? RecordDecoder.Decode(rawKey, isKey: true, keyId => schemas?.FindSchema(keyId, format.Subject))
            : null;
        return record with { Key = key ?? record.Key, Value = json, RawKey = null, RawValue = null };
    }

    private static HashSet<int>? ListWantedIds(AvroFormat format, SchemaCatalog schemas)
    {
        if (format is { Subject: null, Version: null }) return null;
        var subjects = format.Subject is { } subject ? [subject] : schemas.Subjects;
        var versions = subjects.SelectMany(name => schemas.Describe(name).Versions
            .Where(version => schemas.FindContext(version.Id, format.Subject) == SchemaCatalog.GetContext(name)));
        return [.. versions.Where(version => format.Version?.Holds(version.Version) ?? true).Select(version => version.Id)];
    }

    private RecordSeen? Reject(AvroError error, int? id)
    {
        Undecoded = new((Undecoded?.Count ?? 0) + 1, error, id);
        return null;
    }
}
