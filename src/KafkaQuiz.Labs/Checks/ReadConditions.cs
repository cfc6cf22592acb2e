using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

/// <summary>What <c>group-read</c> can require besides a number of records: who read, from where, and what was shown.</summary>
internal static class ReadConditions
{
    /// <returns>Null if the reads meet these conditions.</returns>
    public static CheckVerdict? FindFailure(
        GroupRead check, List<JournalEvent> reads, IReadOnlyList<JournalEvent> events, Scene scene, Source source)
    {
        var expected = JournalWords.Expected(check);
        int members = reads.Select(read => read.Id).OfType<string>().Distinct().Count();
        var group = Subject.OfGroup(check.Group, check.Topic, check.Partition);
        if (members < check.Consumers)
        {
            var tooFew = Words.Text(
                $"레코드를 받은 컨슈머는 {members}개입니다. 컨슈머가 모두 실행 중일 때 각 파티션에 레코드를 보내세요.",
                $"Records reached {Words.ManyOrNo(members, "consumer")}. Send records to every partition while all consumers are running.");
            return CheckVerdict.Of(group.Number(Quantities.Readers, members, new(AtLeast: check.Consumers)), expected, tooFew, source);
        }

        if (check.Showing is { } field
            && !events.Any(entry => entry.Kind == JournalKind.Shown && entry.Topic == check.Topic && entry.What == field))
        {
            var name = JournalWords.NameField(field);
            var hidden = Words.Text(
                $"터미널의 컨슈머가 아직 레코드의 {name.Ko} 출력하지 않았습니다.", $"No consumer in the terminal has printed the records' {name.En}.");
            return CheckVerdict.Of(group.Number(Quantities.Events, 0, new(AtLeast: 1)), expected, hidden, source);
        }

        if (!check.FromStart) return null;
        if (!Scene.TryRead(scene.Now.Offsets, check.Topic, expected, out var offsets, out var unknown)) return unknown;
        if (offsets.Value is null) return CheckVerdict.NoTopic(check.Topic, expected, offsets.Source);

        long lastRead = reads.Select(read => read.Last).DefaultIfEmpty(long.MaxValue).Max();
        bool WasEmpty(PartitionOffsets log) => log.End == log.Earliest || events.Any(entry => entry.Kind == JournalKind.Written
            && entry.IsOf(check.Topic, log.Partition) && entry.From <= log.Earliest && entry.Number > lastRead);

        bool isFromStart = offsets.Value.Partitions.Where(log => check.Partition is null || log.Partition == check.Partition)
            .All(log => WasEmpty(log) || reads.Exists(read => read.Partition == log.Partition && read.From <= log.Earliest));
        var skipped = Words.Text("첫 레코드를 읽지 않은 파티션이 있습니다.", "The first record of a partition has not been read.");
        return isFromStart ? null : CheckVerdict.Of(group.Truth(Quantities.ReadFromStart, false, wanted: true), expected, skipped, source);
    }
}
