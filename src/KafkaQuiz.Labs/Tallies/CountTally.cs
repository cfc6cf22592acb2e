using System.Text;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Protocol;

namespace KafkaQuiz.Labs.Tallies;

internal sealed class CountTally(CountQuestion question) : RecordTally(question)
{
    private readonly List<RecordPlace> _places = [];
    private bool _batchHasProducerId;

    public override bool NeedsBatches => question.IsIdempotent;

    public override void Add(int partition, RecordBatch batch) => _batchHasProducerId = batch.ProducerId >= 0;

    public override void Add(RecordSeen record)
    {
        if (question.IsIdempotent && !_batchHasProducerId) return;
        if ((question.Key?.Holds(record.Key) ?? true) && (question.Value?.Holds(record.Value) ?? true)
            && (question.ValueBytes?.Holds(record.ValueBytes ?? Encoding.UTF8.GetByteCount(record.Value ?? "")) ?? true))
        {
            Records++;
            if (question.WithPlaces && _places.Count < EvidenceLimits.SampleRecords) _places.Add(new RecordPlace(record.Partition, record.Offset));
        }
    }

    protected override RecordDigest Fill(RecordDigest digest) => question.WithPlaces ? digest with { Places = [.. _places] } : digest;
}
