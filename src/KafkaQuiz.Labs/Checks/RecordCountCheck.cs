using KafkaQuiz.Labs.Checks.Measuring;
using KafkaQuiz.Labs.Components;
using KafkaQuiz.Labs.Tallies;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class RecordCountCheck
{
    public static RecordQuestion Question(RecordCount check) =>
        new CountQuestion(check.Topic, check.Partition, check.Since, check.Key, check.Value)
        {
            ValueBytes = check.ValueBytes,
            IsIdempotent = check.IsIdempotent,
            Json = check.Json,
            Headers = check.Headers,
            HasKey = check.HasKey,
            IsTombstone = check.IsTombstone,
            IsLatest = check.IsLatest,
            KeyJson = check.KeyJson,
            Avro = check.Avro,
        };

    /// <summary>All records in the check's range, of which <c>only</c> allows none but the matching ones.</summary>
    public static RecordQuestion Total(RecordCount check) => new CountQuestion(check.Topic, check.Partition, check.Since, null, null)
    {
        IsLatest = check.IsLatest,
    };

    /// <summary>The registry's schemas; null if the check needs none.</summary>
    public static RecordQuestion? Schemas(RecordCount check) =>
        check.Avro is { NeedsRegistry: true } avro ? new SchemasQuestion(avro.SchemasTopic) : null;

    public static CheckVerdict Evaluate(RecordCount check, Scene scene)
    {
        var expected = Expected(check);
        if (check.IsOnly) expected = Words.Join(expected, new($"그 밖의 레코드는 없어{Must}", $"There {Must} be no other records."));
        var question = Question(check);
        if (!RecordDigests.TryRead(scene, question, expected, out var reading, out var digest, out var verdict)) return verdict;
        if (Schemas(check) is { } schemas
            && RecordDigests.JudgeState(scene, schemas, expected, _ => new([], Words.None)) is { Fault: not null } unread)
            return unread;

        if (!digest.Complete && check.IsLatest) return RecordDigests.Undecided(question, expected, reading);
        // Of an incomplete count only "at least" is known: more matching records may lie beyond it.
        if (!digest.Complete && !Decided(check.Count, digest.Records)) return RecordDigests.Undecided(question, expected, reading);
        var observed = Observed(check, digest.Records);
        if (check.IsOnly || !check.Count.Holds(digest.Records)) observed = Words.Join([observed, .. RecordWords.Explain(check, digest)]);
        var topic = Subject.OfTopic(check.Topic, check.Partition);
        var measured = MeasureRecords(topic, check, digest).ToList();
        if (LastValueWords.Describe(check, digest, reading.Value!) is { } plainer) observed = Slot.ForWhole(observed, plainer);
        if (!check.IsOnly) return CheckVerdict.Of(measured, expected, observed, reading.Source);

        if (!RecordDigests.TryRead(scene, Total(check), expected, out _, out var total, out verdict)) return verdict;
        if (!digest.Complete || !total.Complete) return RecordDigests.Undecided(question, expected, reading);

        // The total of the latest records has no deleted keys.
        long others = check is { IsLatest: true, IsTombstone: true } ? total.Records : total.Records - digest.Records;
        var rest = Words.Text($"그 밖의 레코드는 {Words.Exist(others)}", $"{Words.ThereAre(others, "other record")}.");
        measured.Add(topic.Number(Quantities.OtherRecords, others, new(EqualTo: 0)));
        return CheckVerdict.Of(measured, expected, Words.Join(observed, rest), reading.Source);
    }

    /// <summary>True where <paramref name="seen"/> of them decide the condition, however many more there are.</summary>
    public static bool Decided(NumberCondition condition, long seen)
    {
        var surelyFails = seen > (condition.EqualTo ?? long.MaxValue) || seen > (condition.AtMost ?? long.MaxValue);
        var surelyHolds = condition.EqualTo is null && condition.AtMost is null
            && seen >= (condition.AtLeast ?? 0) && seen > (condition.Not ?? -1);
        return surelyFails || surelyHolds;
    }

    private static IEnumerable<Measurement> MeasureRecords(Subject topic, RecordCount check, RecordDigest digest)
    {
        var count = topic.Number(Quantities.Records, digest.Records, check.Count);
        yield return count;
        if (count.IsMet) yield break;

        // Learners with the same wrong count may have written different things.
        if (digest.LastValue is { } last) yield return topic.Condition(Quantities.LastValue, last, isMet: false);
        if (digest.Undecoded is (_, var error, _)) yield return topic.Condition(Quantities.Decoding, $"{error}", isMet: false);
    }

    /// <summary>It does not name the partition, which a task may ask for. The filter withholds what the task does not state.</summary>
    private static Phrase Observed(RecordCount check, long count)
    {
        var where = check.Partition is null
            ? Words.Target(check.Topic)
            : Words.Text($"{check.Topic} 토픽의 채점 대상 파티션", $"the graded partition of topic {check.Topic}");
        var (which, since) = (DescribeFilter(check), Words.From(check.Since));
        string verb = check.Since is null ? "holds" : "has received";
        var observed = Words.Sentence(
            $"{since.Ko}{where.Ko}에 {which.Ko}{(check.Since is null ? "" : "새 ")}레코드가 {Words.Exist(count)}",
            $"{where.En} {verb} {Words.ManyOrNo(count, "record")}{which.En}{since.En}.");
        bool isTooMany = !check.Count.IsSecret && count > check.Count.EqualTo;
        return isTooMany ? Words.Join(observed, new("허용된 개수보다 많습니다.", "That is more than the task allows.")) : observed;
    }

    private static Phrase DescribeFilter(RecordCount check)
    {
        var filter = Words.RecordFilter(check.Key, check.Value, check.ValueBytes, RecordWords.ListClauses(check));
        var producer = Producer(check);
        var latest = check.IsLatest ? new("키별 마지막 레코드 기준으로 ", ", counting only the last record of each key") : Words.None;
        return new(latest.Ko + producer.Ko + filter.Ko, filter.En + producer.En + latest.En);
    }

    private static Phrase Producer(RecordCount check) =>
        check.IsIdempotent ? new("멱등 프로듀서가 보낸 ", " from an idempotent producer") : Phrase.Same("");

    private static Phrase Expected(RecordCount check)
    {
        var wanted = Words.Counted(check.Count, "개", "record");
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        var which = DescribeFilter(check);
        var exactly = check.Count is { EqualTo: > 0, IsSecret: false } ? new Phrase("정확히 ", "exactly ") : Words.None;
        return check.Since is null
            ? Words.Sentence(
                $"{target.Ko}에 {which.Ko}레코드가 {exactly.Ko}{Words.MustExist(check.Count)}",
                $"{target.En} {Must} hold {exactly.En}{wanted.En}{which.En}.")
            : Words.Sentence(
                $"{since.Ko}{target.Ko}에 {which.Ko}새 레코드가 {exactly.Ko}{Words.MustExist(check.Count)}",
                $"{target.En} {Must} have received {exactly.En}{wanted.En}{which.En}{since.En}.");
    }
}
