using System.Collections;
using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Labs.Tallies;

/// <summary>Which values of a setup's records were found. Of the originals 8 bytes each are kept: their hashes, in order.</summary>
internal sealed class CopiesTally : RecordTally
{
    private readonly ulong[] _originals;
    private readonly BitArray _found;
    private long _distinct;
    private long _repeated;

    public CopiesTally(CopiesQuestion question)
        : base(question)
    {
        _originals = [.. question.Originals.SelectMany(Values).Select(Hash).Distinct().Order()];
        _found = new BitArray(_originals.Length);
    }

    public override void Add(RecordSeen record)
    {
        if (record.Value is not { } value || Array.BinarySearch(_originals, Hash(value)) is not (>= 0 and var at)) return;
        Records++;
        if (_found[at]) _repeated++;
        else
        {
            _found[at] = true;
            _distinct++;
        }
    }

    protected override RecordDigest Fill(RecordDigest digest) => digest with { Copies = new CopiesDigest(_originals.Length, _distinct, _repeated) };

    private static IEnumerable<string> Values(Produce step)
    {
        var records = new ProducedRecords(step);
        return Enumerable.Range(0, step.Records).Where(number => !records.IsTombstone(number)).Select(records.Value);
    }

    /// <summary>FNV-1a over UTF-16 code units: quick, and nobody gains by a collision.</summary>
    private static ulong Hash(string value)
    {
        var hash = 14695981039346656037UL;
        foreach (var c in value) hash = (hash ^ c) * 1099511628211UL;
        return hash;
    }
}
