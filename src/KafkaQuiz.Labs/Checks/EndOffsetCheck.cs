using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class EndOffsetCheck
{
    public static CheckVerdict Evaluate(EndOffset check, Scene scene)
    {
        var (wanted, counted) = (Words.Condition(check.Offset), Words.Counted(check.Offset, "개", "record"));
        var (target, since) = (Words.Target(check.Topic, check.Partition), Words.From(check.Since));
        var subject = Name(Words.Text("끝 오프셋", "end offset"), check.Topic, check.Partition);
        var expected = check.Since is null
            ? Words.Sentence($"{subject.Ko}이 {Words.MustBe(wanted.Ko)}", $"{subject.En} {Must} be {wanted.En}.")
            : Words.Sentence(
                $"{since.Ko}{target.Ko}에 추가된 레코드가 {Words.MustExist(check.Offset)}",
                $"{target.En} {Must} have received {counted.En}{since.En}.");
        if (check is { Since: null, Partition: null })
        {
            expected = Words.Sentence(
                $"{target.Ko}에 지금까지 기록된 레코드가 {Words.MustExist(check.Offset)}", $"{target.En} {Must} have received {counted.En} in total.");
        }

        return Offset(
            check.Topic, check.Partition, check.Since, check.Offset, expected, scene, Quantities.EndOffset, Observed, check.Earlier);

        Phrase Observed(long value, bool isGrowth) => isGrowth
            ? Words.Sentence(
                $"{since.Ko}{target.Ko}에 추가된 레코드가 {Words.Exist(value)}",
                $"{target.En} has received {Words.ManyOrNo(value, "record")}{since.En}.")
            : Words.Withheld(check, End(value), subject);

        // Where transactions wrote, tools show an end that is higher by their markers, and by what was aborted.
        Phrase End(long records)
        {
            var hidden = scene.Now.Offsets[check.Topic].Value!.Partitions.Where(p => check.Partition is null || p.Partition == check.Partition).Sum(p => p.Hidden ?? 0);
            string end = Words.Number(records + hidden);
            if (hidden == 0 && check.Partition is null)
            {
                return Words.Sentence(
                    $"{target.Ko}에 지금까지 기록된 레코드가 {Words.Exist(records)}",
                    $"{target.En} has received {Words.ManyOrNo(records, "record")} {(records == 0 ? "yet" : "in total")}.");
            }

            var observed = Words.Sentence($"{subject.Ko}은 {end}입니다.", $"{subject.En} is {end}.");
            var markers = Words.Text(
                $"이 가운데 {Words.Number(hidden)}개는 트랜잭션 마커이거나 중단된 트랜잭션의 레코드라서 세지 않습니다.",
                $"Transaction markers and aborted records account for {Words.Many(hidden, "offset")}, and do not count.");
            return hidden == 0 ? observed : Words.Join(observed, markers);
        }
    }

    /// <summary>Names an offset of a partition, or the sum over all partitions.</summary>
    public static Phrase Name(Phrase offset, string topic, int? partition)
    {
        var target = Words.Target(topic, partition);
        return partition is null
            ? Words.Text($"{target.Ko}의 {offset.Ko} 합계", $"the sum of the {offset.En}s of {target.En}")
            : Words.Text($"{target.Ko}의 {offset.Ko}", $"the {offset.En} of {target.En}");
    }

    /// <summary>A kind of offset of one partition or summed over all, or its growth.</summary>
    public static CheckVerdict Offset(
        string topic,
        int? partition,
        Since? since,
        NumberCondition condition,
        Phrase expected,
        Scene scene,
        string quantity,
        Func<long, bool, Phrase> observed,
        EarlierRecords? earlier = null)
    {
        if (!Scene.TryRead(scene.Now.Offsets, topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } offsets) return CheckVerdict.NoTopic(topic, expected, reading.Source);
        var partitions = offsets.Partitions.Where(seen => partition is null || seen.Partition == partition).ToList();
        if (partitions.Count == 0) return CheckVerdict.NoPartition(topic, partition ?? 0, expected, reading.Source);
        if (offsets.IsPartlyRead == true) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.StillReading, topic), expected, reading.Source);
        long Read(PartitionOffsets log) => quantity == Quantities.EarliestOffset ? log.Earliest : log.Records;
        var value = partitions.Sum(Read);
        if (since is not null)
        {
            if (!scene.TryFrom(since, topic, expected, reading.Source, out var from, out unknown)) return unknown;
            if (scene.OffsetsThen(from, topic) is not { } then)
                return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, $"offsets of {topic} then"), expected, reading.Source);
            long valueThen = partitions.Sum(seen => then.TryGetValue(seen.Partition, out var before) ? Read(before) : 0);
            value += (earlier?.CountAhead(valueThen) ?? 0) - valueThen;
        }
        var measured = Subject.OfTopic(topic, partition).Number(quantity, value, condition);
        return CheckVerdict.Of(measured, expected, observed(value, since is not null), reading.Source);
    }
}
