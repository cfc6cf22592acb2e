using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

internal static class CommittedPositionCheck
{
    public static CheckVerdict Evaluate(CommittedPosition check, Scene scene)
    {
        var place = check.At switch
        {
            LogPlace.End => Words.Text("로그의 끝", "at the end of the log"),
            LogPlace.Earliest => Words.Text("로그의 처음", "at the start of the log"),
            _ => Words.Wanted(
                Time(check.Time),
                Words.Text($"{Time(check.Time)} 시점의 위치", $"at the position for {Time(check.Time)}"),
                "지정된 시각에 해당하는 위치",
                "at the position for the given time"),
        };
        var expected = CommittedOffsetCheck.Expected(check.Group, check.Topic, check.Partition, place);
        if (!Scene.TryRead(scene.Now.Commits, check.Group, expected, out var commits, out var unknown)) return unknown;
        if (!Scene.TryRead(scene.Now.Offsets, check.Topic, expected, out var offsets, out unknown)) return unknown;
        if (offsets.Value is not { } seen) return CheckVerdict.NoTopic(check.Topic, expected, offsets.Source);
        var partitions = seen.Partitions.Where(p => check.Partition is null || p.Partition == check.Partition).ToList();
        if (partitions.Count == 0) return CheckVerdict.NoPartition(check.Topic, check.Partition ?? 0, expected, offsets.Source);
        if (commits.Value is not { } committed) return CheckVerdict.NoGroup(check.Group, expected, commits.Source);
        if (check.At == LogPlace.Time && partitions.Any(p => seen.ByTime?.Any(at => at.Partition == p.Partition && at.Time == check.Time) != true))
            return CheckVerdict.Unknown(
                new NotGradable(NotGradableCause.NotCollected, $"{check.Topic}: offsets"), expected, offsets.Source);

        var values = partitions.Select(p => (p.Partition, Wanted: Place(check, p, seen), Found: Committed(p))).ToList();
        var measured = values.ConvertAll(value =>
            Subject.OfGroup(check.Group, check.Topic, value.Partition).Number(Quantities.CommittedOffset, value.Found, new(value.Wanted)));
        var off = values.Where(value => value.Found != value.Wanted).ToList();
        if (off.Count > 0 && scene.Now.Journal is { Value: { } journal } noted && WasThere(check, journal, partitions, seen))
        {
            var earlier = Words.Text(
                $"{check.Group} 그룹의 오프셋이 요구한 위치에 도달한 적이 있으므로, 지금은 옮겨졌어도 인정됩니다.",
                $"The offsets of group {check.Group} reached the required position earlier. That counts, although they have moved since.");
            var reached = measured.Select(offset => offset with { Requirement = new Requirement.Holds(), IsMet = true });
            return CheckVerdict.Of(reached, expected, earlier, noted.Source);
        }

        var found = values.OrderBy(value => value.Found == value.Wanted).Select(value => (value.Partition, value.Found));
        var observed = CommittedOffsetCheck.Observed(check.Group, check.Topic, check.Partition, [.. found]);
        // The end and the start are what tools show; where a time lies is what the learner is to find out.
        if (check.At != LogPlace.Time)
        {
            var property = check.At == LogPlace.End ? Words.Text("끝 오프셋", "end offset") : Words.Text("시작 오프셋", "earliest offset");
            var targets = off.Select(value => (value.Partition, value.Wanted));
            observed = Words.Join(observed, PartitionWords.ObservedNumbers(property, check.Topic, targets, off.Count == values.Count));
        }
        else if (off.Count == 0)
        {
            // The offsets would give away how much is read again, which a later task may ask for.
            var target = Words.Target(check.Topic, check.Partition);
            observed = Words.Text(
                $"{check.Group} 그룹이 {target.Ko}에 커밋한 오프셋은 요구한 시각의 위치에 있습니다.",
                $"Group {check.Group} is at the position for the required time in {target.En}.");
        }
        else
        {
            string missed = Words.Few(off.Select(value => Words.Of(check.Topic, value.Partition)));
            var mismatch = Words.Text(
                $"{missed} 파티션의 커밋 오프셋이 요구한 시각의 위치와 다릅니다.", $"That is not the position for the required time in {missed}.");
            observed = Words.Join(observed, mismatch);
        }
        if (off.Count == 0) return CheckVerdict.Of(measured, expected, observed, commits.Source);

        // A group is at every position of an empty partition, and need not be rewound where the position is the end.
        var toMove = partitions.Where(p => check.At == LogPlace.End ? p.Earliest < p.End : Place(check, p, seen) < p.End).ToList();
        int moved = toMove.Count(p => Committed(p) == Place(check, p, seen));
        return CheckVerdict.Of(measured, expected, observed, commits.Source) with { Credit = (double)moved / (moved + off.Count) };

        // Where nothing is left to read before the end, the group is at the end: tools place it before the marker of a transaction, readers behind it.
        long? Committed(PartitionOffsets partition) => committed.Offsets.FirstOrDefault(c => c.Topic == check.Topic && c.Partition == partition.Partition) switch
        {
            null => null,
            { Hidden: { } hidden } commit when check.At == LogPlace.End && commit.Offset + hidden == partition.End => partition.End,
            var commit => commit.Offset,
        };
    }

    /// <summary>Replays the group's commits, which finds a position that was left again before a snapshot could see it.</summary>
    private static bool WasThere(CommittedPosition check, JournalSeen journal, List<PartitionOffsets> partitions, OffsetsSeen seen)
    {
        if (check.OrEarlier == EarlierPosition.None) return false;
        var events = journal.Events.Where(entry => entry.Topic == check.Topic).ToList();
        long created = events.FindLast(entry => entry is { Kind: JournalKind.Topic, What: "created" })?.Number ?? -1;
        var commits = events.Where(entry => entry.Kind == JournalKind.Committed && entry.Group == check.Group && entry.Last > created);

        var offsets = new Dictionary<int, long?>();
        bool counts = check.OrEarlier == EarlierPosition.Reached;
        foreach (var commit in commits.OrderBy(entry => entry.Last))
        {
            offsets[commit.Partition ?? -1] = commit.What == "deleted" ? null : commit.To;
            if (counts && partitions.TrueForAll(p => offsets.GetValueOrDefault(p.Partition) == Place(check, p, seen))) return true;
            counts |= partitions.TrueForAll(p => offsets.GetValueOrDefault(p.Partition) == p.End);
        }
        return false;
    }

    private static long Place(CommittedPosition check, PartitionOffsets partition, OffsetsSeen seen) => check.At switch
    {
        LogPlace.End => partition.End,
        LogPlace.Earliest => partition.Earliest,
        // Where every record is older, Kafka's own tool takes the end.
        _ => seen.ByTime!.First(at => at.Partition == partition.Partition && at.Time == check.Time).Offset ?? partition.End,
    };

    private static string Time(long milliseconds) => DateTimeOffset.FromUnixTimeMilliseconds(milliseconds).ToString("yyyy-MM-dd HH:mm:ss'Z'", System.Globalization.CultureInfo.InvariantCulture);
}
