using System.Text;
using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Decoding;
using KafkaQuiz.Protocol;

namespace KafkaQuiz.Labs.Tallies;

internal sealed class CountTally(CountQuestion question) : RecordTally(question)
{
    private readonly List<RecordPlace> _places = [];
    private readonly AvroFilter? _avro = question.Avro is { } format ? new(format, question.Schemas) : null;
    private readonly LatestRecords? _latest = question.IsLatest ? new() : null;
    private bool _batchHasProducerId;

    public override bool NeedsBatches => question.IsIdempotent;

    protected override bool IsFull => _latest is { IsFull: true };

    public override void Add(int partition, RecordBatch batch) => _batchHasProducerId = batch.ProducerId >= 0;

    public override void Add(RecordSeen record)
    {
        var decoded = _avro is null ? record : _avro.Decode(record);
        bool matches = decoded is not null && (_batchHasProducerId || !question.IsIdempotent) && Matches(decoded);
        if (_latest is not null)
        {
            bool isDeleted = record.Value is null && question.IsTombstone != true;
            _latest.Set(record, matches && !isDeleted, Quote(decoded));
        }
        else if (matches)
        {
            Records++;
            if (question.WithPlaces && _places.Count < EvidenceLimits.SampleRecords)
                _places.Add(new RecordPlace(record.Partition, record.Offset));
        }
    }

    protected override RecordDigest Fill(RecordDigest digest)
    {
        digest = digest with { Places = question.WithPlaces ? [.. _places] : null, Undecoded = _avro?.Undecoded };
        return _latest?.Fill(digest) ?? digest;
    }

    private string? Quote(RecordSeen? record) =>
        record?.Value is { } value && question.Key is { EqualTo: not null } key && key.Holds(record.Key)
        && !ConnectRecords.IsSensitive(record)
            ? Excerpt.Cut(CredentialMask.Apply(value))
            : null;

    private bool Matches(RecordSeen record) =>
        (question.Key?.Holds(BinaryNumbers.ChooseReading(question.Key, record.Key, record.RawKey)) ?? true)
        && (question.Value?.Holds(BinaryNumbers.ChooseReading(question.Value, record.Value, record.RawValue)) ?? true)
        && (question.ValueBytes?.Holds(record.ValueBytes ?? Encoding.UTF8.GetByteCount(record.Value ?? "")) ?? true)
        && (question.HasKey is not { } hasKey || hasKey == (record.Key is not null))
        && (question.IsTombstone is not { } isTombstone || isTombstone == (record.Value is null))
        && (question.Headers.Count == 0 || MatchesHeaders(record))
        && JsonFields.Match(record.Key, record.RawKey, question.KeyJson)
        && JsonFields.Match(record.Value, record.RawValue, question.Json);

    private bool MatchesHeaders(RecordSeen record) =>
        question.Headers.All(condition => condition.Holds(record.Headers?.GetValueOrDefault(condition.Name), isNumber: false));
}
