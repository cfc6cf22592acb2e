using System.Collections.Concurrent;
using System.Text.Json;
using Avro;
using KafkaQuiz.Labs.Decoding;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Components;

/// <summary>The state of a schema registry, rebuilt from its topic. Several threads may read it while nothing is added.</summary>
internal sealed class SchemaCatalog
{
    public const string DefaultCompatibility = "BACKWARD";

    private const int MaxBytes = 4 * 1024 * 1024;
    private const string DefaultContext = "";

    private readonly Dictionary<string, SortedDictionary<int, SchemaVersion>> _subjects = [];
    private readonly Dictionary<string, string?> _levels = [];
    private readonly Dictionary<(string Context, int Id), string?> _texts = [];
    private readonly Dictionary<int, string> _firstContextById = [];
    private readonly ConcurrentDictionary<(string Context, int Id), Schema?> _parsed = [];
    private long _bytes;

    /// <summary>Within one process, the same for catalogs of the same records.</summary>
    public int Revision { get; private set; }

    /// <summary>Whether later records are ignored because of the size of the earlier ones.</summary>
    public bool IsFull => _bytes > MaxBytes;

    /// <summary>The subjects that have or had a version or a level of their own.</summary>
    public IEnumerable<string> Subjects =>
        _subjects.Keys.Union(_levels.Keys).Where(name => name != GetContext(name)).Order(StringComparer.Ordinal);

    /// <summary>The prefix <c>:.name:</c> of a qualified subject, else empty. Each context has its own ids and default level.</summary>
    public static string GetContext(string subject) =>
        subject.StartsWith(":.", StringComparison.Ordinal) ? subject[..(subject.IndexOf(':', 1) + 1)] : DefaultContext;

    public static bool IsRegistryRecord(RecordSeen record) =>
        record.Key?.Contains("\"keytype\"", StringComparison.Ordinal) == true && ReadType(record) is "SCHEMA" or "CONFIG" or "NOOP";

    public void Add(RecordSeen record)
    {
        string? type = ReadType(record);
        if (IsFull || type is not ("SCHEMA" or "CONFIG" or "DELETE_SUBJECT")) return;
        _bytes += (record.RawKey?.Length ?? 0) + (record.ValueBytes ?? 0);
        Revision = HashCode.Combine(Revision, record.Offset, record.Key, record.Value);

        var (key, value) = (JsonFields.ParseKey(record), JsonFields.ParseValue(record));
        string subject = JsonFields.FindString(key, "subject") ?? DefaultContext;
        if (type == "CONFIG")
        {
            _levels[subject] = JsonFields.FindString(value, "compatibilityLevel") is { Length: < 32 } level ? level : null;
            return;
        }

        if ((JsonFields.FindInt(key, "version") ?? JsonFields.FindInt(value, "version")) is not { } version) return;
        if (!_subjects.TryGetValue(subject, out var versions)) _subjects[subject] = versions = [];
        if (type == "SCHEMA") SetVersion(GetContext(subject), versions, version, value);
        else versions.Keys.TakeWhile(number => number <= version).ToList().ForEach(number => versions.Remove(number));
    }

    public bool Contains(int id) => _firstContextById.ContainsKey(id);

    /// <summary>A record names no context. This tries the subject's, then the default one, then the first that had the id.</summary>
    /// <returns>Null if no context has the id.</returns>
    public string? FindContext(int id, string? subject)
    {
        string ofSubject = GetContext(subject ?? "");
        if (_texts.ContainsKey((ofSubject, id))) return ofSubject;
        return _texts.ContainsKey((DefaultContext, id)) ? DefaultContext : _firstContextById.GetValueOrDefault(id);
    }

    /// <returns>Null unless the id is that of a valid Avro schema. A deleted version still decodes its records.</returns>
    public Schema? FindSchema(int id, string? subject = null) =>
        FindContext(id, subject) is { } context ? _parsed.GetOrAdd((context, id), key => AvroSchemas.Parse(_texts[key])) : null;

    public SubjectSeen Describe(string subject)
    {
        string level = _levels.GetValueOrDefault(subject) ?? _levels.GetValueOrDefault(GetContext(subject)) ?? DefaultCompatibility;
        return new(_subjects.TryGetValue(subject, out var versions) ? [.. versions.Values] : [], level.ToUpperInvariant());
    }

    private static string? ReadType(RecordSeen record) => JsonFields.FindString(JsonFields.ParseKey(record), "keytype");

    private void SetVersion(string context, SortedDictionary<int, SchemaVersion> versions, int version, JsonElement? value)
    {
        versions.Remove(version);
        if (JsonFields.FindInt(value, "id") is not { } id) return;

        bool isAvro = JsonFields.FindString(value, "schemaType") is null or "AVRO";
        string? text = isAvro && JsonFields.FindString(value, "schema") is { Length: <= AvroSchemas.MaxLength } schema ? schema : null;
        _texts[(context, id)] = text;
        _firstContextById.TryAdd(id, context);
        _parsed.TryRemove((context, id), out _);
        if (JsonFields.Find(value, "deleted")?.ValueKind != JsonValueKind.True) versions[version] = new(version, id, text);
    }
}
