using System.Diagnostics.CodeAnalysis;
using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Tallies;

namespace KafkaQuiz.Labs.Checks;

/// <summary>
/// What was counted for a question. Where it was not counted while the records were read (the lab's check was changed since, or the evidence is of form 1), the
/// stored records are counted now, if they are all there.
/// </summary>
internal static class RecordDigests
{
    /// <summary>The count; else the verdict to return.</summary>
    public static bool TryRead(
        Scene scene,
        RecordQuestion question,
        Phrase expected,
        [NotNullWhen(true)] out Reading<RecordsSeen>? reading,
        [NotNullWhen(true)] out RecordDigest? digest,
        [NotNullWhen(false)] out CheckVerdict? verdict)
    {
        digest = null;
        if (!Scene.TryRead(scene.Now.Records, question.Topic, expected, out reading, out verdict)) return false;
        if (reading.Value is not { } seen)
        {
            verdict = CheckVerdict.NoTopic(question.Topic, expected, reading.Source);
            return false;
        }
        ClusterEvidence? from = null;
        if (question.Since is { } since && !scene.TryFrom(since, question.Topic, expected, reading.Source, out from, out verdict)) return false;
        digest = seen.Digests.FirstOrDefault(counted => counted.Question == question.Id) ?? Count(scene, question, seen, from);
        if (digest is not null) return true;

        // The question's id would name the required keys and values.
        verdict = CheckVerdict.Unknown(
            new NotGradable(NotGradableCause.NotCollected, $"{question.Topic}: records"), expected, reading.Source);
        return false;
    }

    /// <summary>The verdict where not everything was read and more records could change it.</summary>
    public static CheckVerdict Undecided(RecordQuestion question, Phrase expected, Reading<RecordsSeen> reading) =>
        CheckVerdict.Unknown(new NotGradable(reading.Value!.GoesOn ? NotGradableCause.StillReading : NotGradableCause.TooMuch, question.Topic), expected, reading.Source);

    /// <summary>The verdict on a state that any later record may change, so that the topic must have been read to its end.</summary>
    public static CheckVerdict JudgeState(
        Scene scene, RecordQuestion question, Phrase expected, Func<RecordDigest, Judgement> judge)
    {
        if (!TryRead(scene, question, expected, out var reading, out var digest, out var verdict)) return verdict;
        if (!digest.Complete) return Undecided(question, expected, reading);
        var (measured, observed) = judge(digest);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }

    private static bool HasSplitKey(RecordsSeen seen) =>
        seen.Records.GroupBy(record => record.Key).Any(records => records.DistinctBy(record => record.Partition).Count() > 1);

    private static RecordDigest? Count(Scene scene, RecordQuestion question, RecordsSeen seen, ClusterEvidence? from)
    {
        var tally = question.Begin();
        if (tally.NeedsBatches || (!seen.Complete && scene.Now.Form > 1)) return null;
        // A sample has neither the bytes of Avro, nor the timestamps that order a key's records in different partitions.
        if (question is CountQuestion { Avro: not null }) return null;
        if (question is CountQuestion { IsLatest: true } && HasSplitKey(seen)) return null;
        if (question is CountQuestion { Headers.Count: > 0 } && seen.HasHeaders != true) return null;
        // A sample that was taken for checks with `since` lacks the earlier records.
        if (from is null && seen.From.Values.Any(offset => offset > 0) && scene.Now.Form > 1) return null;
        var start = from is null ? null : scene.OffsetsThen(from, question.Topic);
        if (from is not null && start is null) return null;
        foreach (var record in seen.Records)
        {
            if (question.Partition is { } partition && record.Partition != partition) continue;
            if (start is not null && start.TryGetValue(record.Partition, out var then) && record.Offset < then.End) continue;
            tally.Add(record);
        }
        return tally.Digest(seen.Complete);
    }
}
