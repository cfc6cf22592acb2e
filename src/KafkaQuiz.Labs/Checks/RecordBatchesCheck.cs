using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class RecordBatchesCheck
{
    public static Phrase NoProducerId { get; } = new("프로듀서 ID가 있는 배치가 없습니다.", "No batch has a producer id.");

    public static RecordQuestion Question(RecordBatches check) => new BatchesQuestion(check.Topic, check.Partition, check.Since);

    public static CheckVerdict Evaluate(RecordBatches check, Scene scene)
    {
        var count = check.Count ?? new NumberCondition(AtLeast: 1);
        var expected = Expected(check, count);
        var question = Question(check);
        if (!RecordDigests.TryRead(scene, question, expected, out var reading, out var digest, out var verdict)) return verdict;
        if (digest.Batches is not { } batches) return RecordDigests.Undecided(question, expected, reading);
        var spoilt = IsSpoilt(check, batches, digest.Records);
        if (!digest.Complete && !spoilt) return RecordDigests.Undecided(question, expected, reading);
        var topic = Subject.OfTopic(check.Topic, check.Partition);
        List<Measurement?> measured = [topic.Number(Quantities.Batches, batches.Count, count)];
        if (batches.Count > 0)
        {
            bool fits = !spoilt && (check.CompleteSequences != false || batches.SequenceGaps > 0);
            measured.Add(topic.Condition(Quantities.BatchProperties, ListProperties(check, batches), fits));
            measured.Add(topic.Number(Quantities.RecordsPerBatch, digest.Records / batches.Count, check.RecordsPerBatch));
        }

        return CheckVerdict.Of(measured, expected, Observed(check, batches, digest.Records), reading.Source);
    }

    /// <summary>Only those that the check is about.</summary>
    private static string ListProperties(RecordBatches check, BatchesDigest seen)
    {
        var codecs = seen.Codecs.Select(codec => seen.Codecs.Count == 1 ? codec.Key : $"{codec.Key}:{codec.Value}");
        string?[] properties =
        [
            check.Codecs.Count == 0 ? null : string.Join('+', codecs.Order(StringComparer.Ordinal)),
            check.ProducerId is null ? null : "producer-id:" + Share(seen.WithProducerId),
            check.Transactional is null ? null : "transactional:" + Share(seen.Transactional),
            check.LogAppendTime is null ? null : "log-append-time:" + Share(seen.LogAppendTime),
            check.CompleteSequences is null ? null : $"sequence-gaps:{seen.SequenceGaps}",
        ];
        return string.Join(',', properties.OfType<string>());

        string Share(long batches) => batches == 0 ? "none" : batches == seen.Count ? "all" : "some";
    }

    /// <summary>True where a batch was seen that does not fit, whatever else there may be.</summary>
    private static bool IsSpoilt(RecordBatches check, BatchesDigest seen, long records) =>
        (check.Codecs.Count > 0 && !ListChosenCodecs(seen, records).All(check.Codecs.Contains))
        || Differs(check.ProducerId, seen.WithProducerId, seen.Count)
        || Differs(check.Transactional, seen.Transactional, seen.Count)
        || Differs(check.LogAppendTime, seen.LogAppendTime, seen.Count)
        || (check.CompleteSequences == true && seen.SequenceGaps > 0);

    /// <summary>
    /// Timing decides whether a record travels alone, and then uncompressed (see <see cref="SkippedCompression"/>).
    /// So a few tiny batches among compressed ones say nothing about the producer's settings.
    /// </summary>
    private static IEnumerable<string> ListChosenCodecs(BatchesDigest seen, long records)
    {
        const int RecordsPerToleratedBatch = 50;
        long uncompressed = seen.Codecs.GetValueOrDefault("none");
        bool areIncidental = uncompressed < seen.Count
            && uncompressed == seen.TinyUncompressed
            && uncompressed <= records / RecordsPerToleratedBatch;
        return seen.Codecs.Keys.Where(codec => codec != "none" || !areIncidental);
    }

    private static bool Differs(bool? wanted, long seen, long all) => wanted is { } every && (every ? seen < all : seen > 0);

    private static Phrase Expected(RecordBatches check, NumberCondition count)
    {
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        var sentences = new List<Phrase>
        {
            Words.Sentence(
                $"{since.Ko}{target.Ko}에 기록된 레코드 배치가 {Words.MustExist(count)}",
                $"{target.En} {Must} have received {Words.Counted(count, "개", "record batch").En}{since.En}."),
        };
        if (check.Codecs.Count > 0)
        {
            sentences.Add(Words.Text(
                $"모든 배치의 압축 코덱이 {Words.MustBe(string.Join(" 또는 ", check.Codecs))}",
                $"The compression codec of every batch {Must} be {string.Join(" or ", check.Codecs)}."));
        }
        Add(check.ProducerId, $"각 배치에 프로듀서 ID가 있어{Must}", $"The batches {Must} have a producer id.");
        Add(check.CompleteSequences, $"시퀀스 번호가 빠짐없이 이어져{Must}", $"The sequence numbers {Must} be consecutive.");
        Add(check.Transactional, $"각 배치가 트랜잭션에 속해{Must}", $"The batches {Must} be transactional.");
        Add(check.LogAppendTime, $"타임스탬프 유형이 LogAppendTime이어{Must}", $"The timestamp type {Must} be LogAppendTime.");
        if (check.RecordsPerBatch is { } mean)
        {
            sentences.Add(Words.Text(
                $"배치 하나에 레코드가 평균 {Words.MustExist(mean)}", $"A batch {Must} hold {Words.Counted(mean, "개", "record").En} on average."));
        }
        return Words.Join(sentences);

        void Add(bool? isWanted, Wording ko, Wording en)
        {
            if (isWanted is { } wanted) sentences.Add(wanted ? new(ko, en) : Negate(new(ko, en)));
        }
    }

    /// <summary>Reports only the properties that the check is about.</summary>
    private static Phrase Observed(RecordBatches check, BatchesDigest seen, long records)
    {
        if (seen.Count == 0) return Words.Text("아직 기록된 레코드가 없습니다.", "No records have been written yet.");
        var sentences = new List<Phrase>
        {
            seen.Count == 1 || check.RecordsPerBatch is null
                ? Words.Text(
                    $"배치 {Words.Number(seen.Count)}개에 레코드 {Words.Number(records)}개가 들어 있습니다.",
                    $"{Words.ThereAre(records, "record")} in {Words.Many(seen.Count, "batch")}.")
                : Words.Text(
                    $"배치는 {Words.Number(seen.Count)}개이고, 배치당 레코드는 평균 {Words.Number(records / seen.Count)}개입니다.",
                    $"{Words.ThereAre(seen.Count, "batch")}, with {Words.Many(records / seen.Count, "record")} each on average."),
        };
        foreach (var (codec, batches) in seen.Codecs.Where(_ => check.Codecs.Count > 0))
        {
            var how = codec == "none" ? Words.Text("압축하지 않은", "uncompressed") : Words.Text($"{codec} 코덱으로 압축한", $"compressed with {codec}");
            sentences.Add(Words.Text(
                $"{how.Ko} 배치는 {Words.Number(batches)}개입니다.",
                $"Of these, {Words.Many(batches, "batch")} {(batches == 1 ? "is" : "are")} {how.En}."));
        }
        if (check.ProducerId is not null) sentences.Add(Count(seen.WithProducerId, "프로듀서 ID가 있는", "with a producer id"));
        if (check.Transactional is not null) sentences.Add(Count(seen.Transactional, "트랜잭션에 속한", "in a transaction"));
        if (check.LogAppendTime is not null) sentences.Add(Count(seen.LogAppendTime, "LogAppendTime을 쓰는", "with LogAppendTime"));
        if (check.CompleteSequences is not null && seen.Gap is { } gap)
        {
            sentences.Add(Words.Text(
                $"오프셋 {gap.Offset}에서 시퀀스 번호가 끊깁니다. {gap.Expected}번이 올 자리에 {gap.Found}번이 있습니다.",
                $"The sequence number at offset {gap.Offset} is {gap.Found} instead of {gap.Expected}."));
        }
        return Words.Join(sentences);

        Phrase Count(long count, string ko, string en) => count > 0 && count < seen.Count
            ? Words.Text(
                $"{ko} 배치는 {Words.Number(seen.Count)}개 중 {Words.Number(count)}개뿐입니다.",
                $"Of {Words.Many(seen.Count, "batch")}, there {(count == 1 ? "is" : "are")} only {Words.Number(count)} {en}.")
            : Words.Text($"{ko} 배치는 {Words.Exist(count)}", $"{Words.ThereAre(count, "batch")} {en}.");
    }
}
