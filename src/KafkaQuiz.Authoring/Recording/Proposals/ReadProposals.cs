using System.Globalization;
using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Texts;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Checks;
using static KafkaQuiz.Authoring.Recording.CheckParts;
using static KafkaQuiz.Authoring.Recording.LabSyntax;
using static KafkaQuiz.Authoring.Recording.ProposedCheck;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>Checks of what consumers read.</summary>
internal static partial class ReadProposals
{
    public static IEnumerable<ProposedCheck> For(StateChange change) =>
    [
        .. Counts(change),
        .. change.After.Topics.Where(topic => IsReadByPartition(change, topic))
            .SelectMany(topic => Partitions(change, topic).Concat(SinglePartitions(change, topic))),
        .. change.After.Topics.SelectMany(topic => StartingOffsets(change, topic)),
    ];

    private static IEnumerable<ProposedCheck> Counts(StateChange change)
    {
        // A group that learners need not use is still offered, beside the row for any consumer.
        IEnumerable<string?> ListReaders(JournalEvent entry) => change.After.Group(entry.Group) switch
        {
            not { IsNamed: true } => [null],
            var group => GroupProposals.IsMeant(change, group) ? [group.Name] : [null, group.Name],
        };

        var reads =
            from entry in change.Events
            where entry.Kind == JournalKind.Read && change.After.Topic(entry.Topic) is not null
            from reader in ListReaders(entry)
            group entry by (entry.Topic!, reader);
        foreach (var entries in reads)
        {
            var (topic, group) = entries.Key;
            bool isOnePartition = change.Ran("--partition ", "--partition=") && entries.DistinctBy(entry => entry.Partition).Count() == 1;
            int? partition = isOnePartition && IsCertain(change, topic) ? entries.First().Partition : null;
            bool IsCounted(JournalEvent entry) => entry.Kind == JournalKind.Read && entry.Topic == topic
                && (group is null || entry.Group == group) && (partition is null || entry.Partition == partition);

            long count = Math.Min(CountOffsets(entries), Math.Min(MaxPrinted(change.Commands), change.After.Topic(topic)!.Count));
            if (count == 0) continue;
            count = CountCertain(change, change.After.Topic(topic)!, count, partition);
            LocalizedText who = group is null ? new("컨슈머가", "A consumer") : new($"{Code(group)} 그룹이", $"Group {Code(group)}");
            LocalizedText source = partition is null
                ? new($"`{topic}` 토픽", $"`{topic}`")
                : new($"`{topic}` 토픽의 {partition}번 파티션", $"partition {partition} of `{topic}`");

            bool mayFindNothing = RemovalProposals.IsToExpire(change, change.After.Topic(topic)!);
            bool isIncidental = group is not null && !GroupProposals.IsMeant(change, change.After.Group(group));
            ProposedCheck counted = new(
                new GroupRead(group ?? "", topic, partition, change.Since(IsCounted), Adjustable),
                Amount.AtLeast(count),
                new($"{who.Ko} {source.Ko}에서 레코드를 {Slot}개 읽었습니다", $"{who.En} has read {Counted(count, "record")} from {source.En}"))
            { IsRecommended = !mayFindNothing && !isIncidental && !change.IsStray(topic) };

            // Authors look at what they send, and a consumer that was left running reads it too.
            if (change.Saw(JournalKind.Written, topic)) counted = counted.OnlyIf(change.Text.AsksToRead, change);
            yield return counted;

            if (partition is not null) continue;
            var conditions = new ReadConditionProposals(change, change.After.Topic(topic)!, group, change.Decide(counted), IsCounted);
            if (MaxPrinted(change.Commands) >= change.After.Topic(topic)!.Count && conditions.FromStart(who) is { } fromStart)
                yield return fromStart;
            if (conditions.NewRecord(MaxPrinted(change.Commands)) is { } newRecord) yield return newRecord;
            if (conditions.EachConsumer() is { } eachConsumer) yield return eachConsumer;
        }
    }

    private static bool IsReadByPartition(StateChange change, TopicView topic) => topic.Partitions.Count is > 1 and <= MaxParts
        && change.Ran("--partition ", "--partition=") && change.Saw(JournalKind.Read, topic.Name);

    /// <summary>The partitions that the author read or the text names, unless <see cref="Counts"/> has the only one.</summary>
    private static IEnumerable<ProposedCheck> Partitions(StateChange change, TopicView topic)
    {
        var read = change.Events.Where(entry => entry.Kind == JournalKind.Read && entry.Topic == topic.Name)
            .Select(entry => entry.Partition!.Value).Distinct().ToList();
        if (read.Count == 1 && IsCertain(change, topic.Name)) yield break;

        foreach (int index in read.Union(topic.Partitions.Select(log => log.Index).Where(change.NamesPartition)).Order())
            yield return ReadOrEmpty(change, topic.Name, index) with { IsRecommended = read.Count > 1 || change.NamesPartition(index) };
    }

    /// <summary>A consumer of the whole topic reads the partition too. It does no harm, but it does not count for "only partition 1".</summary>
    private static IEnumerable<ProposedCheck> SinglePartitions(StateChange change, TopicView topic)
    {
        var reads = change.Events.Where(entry => entry is { Kind: JournalKind.Read, Group: null } && entry.Topic == topic.Name);
        foreach (int index in reads.Select(entry => entry.Partition!.Value).Distinct().Order())
        {
            bool IsCounted(JournalEvent entry) => entry.Kind == JournalKind.Read && entry.Topic == topic.Name && entry.Partition == index;
            var read = Read(topic.Name, change.Since(IsCounted)) with { Partition = index, IsAssigned = true };
            var empty = Records(topic.Name) with { Partition = index, Count = new(EqualTo: 0) };
            bool isAsked = change.WithoutExamples().NamesPartition(index);
            yield return new(
                IsCertain(change, topic.Name) ? read : new AnyOf([read, empty]),
                new($"`{topic.Name}` 토픽 전체가 아니라 {index}번 파티션만 지정해서 읽었습니다",
                    $"Partition {index} of `{topic.Name}` was read by itself, not with the whole topic"))
            { IsRecommended = isAsked, IsStated = isAsked, IsUpsetBy = later => later.Saw(JournalKind.Written, topic.Name) };
        }
    }

    /// <summary>A consumer that starts at the beginning also reads the records from a later offset on.</summary>
    private static IEnumerable<ProposedCheck> StartingOffsets(StateChange change, TopicView topic)
    {
        if (!IsCertain(change, topic.Name)) yield break;
        bool IsCounted(JournalEvent entry) => entry.Kind == JournalKind.Read && entry.Topic == topic.Name;
        foreach (Match option in OffsetOption().Matches(change.Commands))
        {
            long offset = long.Parse(option.Groups[1].ValueSpan, CultureInfo.InvariantCulture);
            bool isAsked = change.Text.Has(offset) && change.Text.Has("offset", "오프셋");
            yield return new(
                Read(topic.Name, change.Since(IsCounted)) with { FromOffset = offset },
                new($"컨슈머가 `{topic.Name}` 토픽을 {offset}번 오프셋부터 읽었습니다", $"A consumer started at offset {offset} of `{topic.Name}`"))
            { IsRecommended = isAsked, IsStated = isAsked };
        }
    }

    /// <summary>A learner's own keys may leave a partition empty, and reading that leaves no trace.</summary>
    private static ProposedCheck ReadOrEmpty(StateChange change, string topic, int partition)
    {
        bool IsCounted(JournalEvent entry) => entry.Kind == JournalKind.Read && entry.Topic == topic && entry.Partition == partition;
        var read = Read(topic, change.Since(IsCounted)) with { Partition = partition };
        var empty = Records(topic) with { Partition = partition, Count = new(EqualTo: 0) };
        return new(
            new AnyOf([read, empty]),
            new($"컨슈머가 `{topic}` 토픽의 {partition}번 파티션을 읽었거나, 그 파티션이 비어 있습니다",
                $"A consumer has read partition {partition} of `{topic}`, or it is empty"))
        { IsUpsetBy = later => later.Saw(JournalKind.Written, topic) };
    }

    /// <summary>Whether every learner has records in the partition that the author read.</summary>
    private static bool IsCertain(StateChange change, string name) =>
        change.After.Topic(name) is not { Partitions.Count: > 1 } topic || change.IsPrepared(topic);

    /// <summary>Of the records that the author read, those that every learner has.</summary>
    private static long CountCertain(StateChange change, TopicView topic, long count, int? partition)
    {
        bool isOfOneLog = change.Ran("--partition ", "--partition=") && topic.Partitions.Count > 1;
        if (isOfOneLog && (partition is null || !change.IsPrepared(topic))) return 1;

        // The cleaner may have left one record of each key by then, and a learner's own records may all have the same key.
        if (topic.IsCompacted)
        {
            var lasting = topic.Records.Where(record => change.IsPrepared(topic) && (partition is null || record.Partition == partition))
                .GroupBy(record => record.Key).Where(same => same.Last().Value is not null);
            count = Math.Clamp(lasting.Count(), 1, count);
        }

        long spare = RecordNeeds.Spare(change, topic);
        bool isLimited = count == MaxPrinted(change.Commands) && !change.Ran("--offset");
        return Math.Clamp(isLimited ? topic.Count - spare : count - spare + CountSpareSkipped(change, topic), 1, count);
    }

    /// <summary>The optional records of earlier tasks do not lower the count of a consumer that began after them.</summary>
    private static long CountSpareSkipped(StateChange change, TopicView topic)
    {
        // A fixed position selects other records in a shorter log.
        if (change.Ran("--offset", "--reset-offsets") || change.PreviousResetChecks.Count > 0 || topic.IsCompacted) return 0;

        var reads = change.Events.Where(entry => entry.Kind == JournalKind.Read && entry.Topic == topic.Name).ToList();
        foreach (var first in new[] { change, LateReading.FindFirstUnread(change, topic.Name) })
        {
            if (first.Before.Topic(topic.Name) is { } old && reads.TrueForAll(read => read.From >= old.Partition(read.Partition!.Value)?.End))
                return first.SpareBefore(old);
        }

        return 0;
    }

    /// <summary>A fetch brings more records than a consumer with <c>--max-messages</c> prints.</summary>
    private static long MaxPrinted(string commands)
    {
        var limits = MaxMessages().Matches(commands);
        bool areAllLimited = limits.Count > 0 && limits.Count == commands.AsSpan().Count("console-consumer");
        return areAllLimited ? limits.Max(limit => long.Parse(limit.Groups[1].ValueSpan, CultureInfo.InvariantCulture)) : long.MaxValue;
    }

    /// <summary>How many different records some reads or writes cover.</summary>
    public static long CountOffsets(IEnumerable<JournalEvent> entries)
    {
        long count = 0;
        foreach (var partition in entries.GroupBy(entry => entry.Partition))
        {
            long end = 0;
            foreach (var range in partition.OrderBy(entry => entry.From))
            {
                count += Math.Max(0, (range.To ?? 0) - Math.Max(end, range.From ?? 0));
                end = Math.Max(end, range.To ?? 0);
            }
        }

        return count;
    }

    [GeneratedRegex(@"--offset[= ]+([1-9][0-9]{0,8})\b")]
    private static partial Regex OffsetOption();

    [GeneratedRegex(@"--max-messages[= ]+([0-9]{1,9})")]
    private static partial Regex MaxMessages();
}
