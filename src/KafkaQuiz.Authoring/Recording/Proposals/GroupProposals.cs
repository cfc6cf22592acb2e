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

/// <summary>Checks of the members and offsets of groups.</summary>
internal static partial class GroupProposals
{
    public static IEnumerable<ProposedCheck> For(StateChange change)
    {
        List<ProposedCheck> checks = [];
        foreach (var group in change.After.Groups.Where(group => group.IsNamed))
        {
            checks.AddRange(Members(change, group));
            foreach (var topic in change.After.Topics)
            {
                bool Moves(StateChange later) =>
                    later.Saw(JournalKind.Written, topic.Name) || later.Saw(JournalKind.Committed, topic.Name);
                var offsets = Resets(change, group, topic).Concat(Offsets(change, group, topic)).Concat(SecondReset(change, group, topic))
                    .Select(check => check with { IsUpsetBy = Moves });
                bool isUnasked = !IsMeant(change, group) || change.IsStray(topic.Name);
                checks.AddRange(isUnasked ? offsets.Select(check => check with { IsRecommended = false }) : offsets);
            }

            if (change.Before.Group(group.Name) is null) checks.Add(Created(group.Name));
        }

        var deleted = change.Before.Groups.Where(group => group.IsNamed && change.After.Group(group.Name) is null).ToList();
        checks.AddRange(deleted.Select(group => Deleted(group.Name) with { IsRecommended = change.Ran("consumer-groups") }));
        if (deleted.Count == 0) return checks;

        var kept = change.After.Groups.Where(group => group.IsNamed && group.Offsets.Count > 0);
        return checks.Concat(kept.Select(group => Kept(group.Name) with { IsRecommended = change.IsKnown(group.Name) }));
    }

    /// <summary>An author may name a group out of habit. Learners need that name only if they are given it, or need it again.</summary>
    public static bool IsMeant(StateChange change, GroupView? group) =>
        group is { IsNamed: true } && (change.IsKnown(group.Name) || change.ManagedGroups.Contains(group.Name));

    /// <summary>The groups that these tasks name, share between consumers, resume, ask about, reset or delete.</summary>
    public static List<string> ListManaged(List<RecordedPart> tasks)
    {
        static bool Saw(RecordedPart task, JournalKind kind, string group) =>
            task.After.JournalSince(task.Before).Any(entry => entry.Kind == kind && entry.Group == group);

        static bool Manages(RecordedPart task, string group) => StateChange.CountWord(task.Ask, group, StringComparison.Ordinal) > 0
            || task.After.Group(group) is { Members: > 1 } or { Type: "consumer" }
            || Saw(task, JournalKind.Committed, group)
            || (task.Before.Group(group) is { Members: 0 } && (task.After.Group(group) is null || Saw(task, JournalKind.Read, group)))
            || (task.Facts.Count > 0 && task.Actions.Any(action => action.Text.Contains("consumer-groups", StringComparison.Ordinal)));

        var groups = tasks.SelectMany(task => task.After.Groups).Select(group => group.Name).Distinct();
        return [.. groups.Where(group => tasks.Exists(task => Manages(task, group)))];
    }

    /// <summary>Kafka removes an empty group that has no offsets, which must not reopen the task.</summary>
    private static ProposedCheck Created(string group) => new(
        new GroupExists(group),
        new($"{Code(group)} 그룹이 있습니다", $"Group {Code(group)} exists"))
    { IsRecommended = false, IsTransient = true };

    private static ProposedCheck Deleted(string group) => new(
        new Not(new GroupExists(group)),
        new($"{Code(group)} 그룹이 삭제되었습니다", $"Group {Code(group)} is deleted"));

    private static ProposedCheck Kept(string group) => new(
        new GroupExists(group),
        new($"{Code(group)} 그룹이 남아 있습니다", $"Group {Code(group)} still exists"));

    private static IEnumerable<ProposedCheck> Members(StateChange change, GroupView group)
    {
        string name = group.Name;
        var old = change.Before.Group(name);
        if (group.Members != (old?.Members ?? 0))
        {
            bool hasRead = change.Events.Any(entry => entry.Kind == JournalKind.Read && entry.Group == name);

            // A single consumer that has read something may only have been left running.
            bool isMeant = group.Members > 1 || old?.Members > 1 || (group.Members == 0 ? IsMeant(change, group) : !hasRead);
            ProposedCheck members = new(
                new GroupMembers(name, null, Adjustable),
                Amount.Exactly(group.Members),
                new($"{Code(name)} 그룹에서 컨슈머가 {Slot}개 실행 중입니다", $"Group {Code(name)} has {Counted(group.Members, "running consumer")}"))
            { IsRecommended = isMeant, IsTransient = true, ValueName = "consumers" };

            // An author may stop a consumer only to get the terminal back.
            if (group.Members < old?.Members) members = members.OnlyIf(change.Text.AsksToStop, change);
            else members = TextDefaults.ForConsumers(members, change, old?.Members ?? 0);
            yield return members;
            if (Takeovers.Propose(change, group) is { } takeover) yield return takeover;

            bool isRequired = change.Decide(members) is { IsTicked: true, Adjusted.Amount.Min: > 0 };
            foreach (string topic in group.AssignedTopics.Except(old?.AssignedTopics ?? []).Order(StringComparer.Ordinal).Take(MaxParts))
                yield return Consumes(name, topic) with { IsRecommended = isRequired && !change.IsStray(topic) };
        }

        if (group.Type == "consumer" && old?.Type != "consumer")
        {
            yield return new(
                new GroupType(name, "consumer"),
                new($"{Code(name)} 그룹이 `group.protocol=consumer` 설정을 사용합니다", $"Group {Code(name)} uses `group.protocol=consumer`"));
        }
    }

    private static ProposedCheck Consumes(string group, string topic) => new(
        new GroupMembers(group, null, OneOrMore) { Topic = topic },
        new($"{Code(group)} 그룹의 컨슈머가 `{topic}` 토픽을 읽고 있습니다", $"Group {Code(group)} is consuming `{topic}`"))
    { IsTransient = true };

    /// <summary>A reset to a certain offset, which the group's position no longer shows because it has read on.</summary>
    private static IEnumerable<ProposedCheck> Resets(StateChange change, GroupView group, TopicView topic)
    {
        if (!change.Ran("--to-offset")) yield break;
        bool IsReset(JournalEvent entry) => entry.Kind == JournalKind.Committed && entry.Group == group.Name && entry.Topic == topic.Name;
        foreach (var reset in change.Events.Where(IsReset).GroupBy(entry => entry.Partition, (_, same) => same.Last()).Take(MaxParts))
        {
            int partition = reset.Partition!.Value;
            if (group.Members == 0 && group.Offset(topic.Name, partition) == reset.To) continue;
            bool IsCounted(JournalEvent entry) => IsReset(entry) && entry.Partition == reset.Partition && entry.To == reset.To;

            // A reset stops at the end of a partition, and chance decides how long each of a learner's own is.
            bool isReachable = topic.Partitions.Count == 1 || change.Start.Topic(topic.Name)?.Partition(partition)?.End >= reset.To;
            yield return new(
                new OffsetReset(group.Name, topic.Name, partition, reset.To ?? 0, change.Since(IsCounted), IfKnown: true),
                new($"{Code(group.Name)} 그룹을 `{topic.Name}` 토픽 {reset.Partition}번 파티션의 {reset.To}번 오프셋으로 재설정했습니다",
                    $"Group {Code(group.Name)} was reset to offset {reset.To} of partition {reset.Partition} of `{topic.Name}`"))
            { IsRecommended = isReachable, IsTransient = true };
        }
    }

    /// <summary>
    /// After "shift the offsets back", a reset to the start would complete both tasks. The first cannot rule that position out, since a
    /// long shift ends there too, so the second needs a reset of its own.
    /// </summary>
    private static IEnumerable<ProposedCheck> SecondReset(StateChange change, GroupView group, TopicView topic)
    {
        var previous = change.PreviousResetChecks;
        bool completesBoth = previous.All(check => check.HoldsIn(change.After, change.Previous!)) && previous.Any(check =>
            check.Check is GroupLag lag && lag.Group == group.Name && lag.Topic == topic.Name);
        if (!completesBoth || topic.Config.Keys.Any(key => key.StartsWith("retention.", StringComparison.Ordinal))) yield break;

        bool IsReset(JournalEvent entry) => entry.Kind == JournalKind.Committed && entry.Group == group.Name && entry.Topic == topic.Name;
        if (change.Events.LastOrDefault(IsReset) is not { What: "outside", To: { } offset }) yield break;
        bool isSameForAll = offset == 0
            ? change.Ran("--to-earliest", "--to-offset")
            : change.Ran("--to-offset") && change.IsPrepared(topic);
        if (!isSameForAll) yield break;

        yield return new(
            new OffsetReset(group.Name, topic.Name, null, offset, new Since(change.PreviousTask), IfKnown: true),
            new($"이전 단계를 마친 뒤 {Code(group.Name)} 그룹의 오프셋을 한 번 더 재설정했습니다",
                $"Group {Code(group.Name)} was reset again after the previous task"))
        { IsTransient = true };
    }

    private static IEnumerable<ProposedCheck> Offsets(StateChange change, GroupView group, TopicView topic)
    {
        var old = change.Before.Group(group.Name);
        var moved = topic.Partitions.Where(log => group.Offset(topic.Name, log.Index) != old?.Offset(topic.Name, log.Index)).ToList();
        if (!group.Topics.Contains(topic.Name)) return moved.Count > 0 ? [NoOffsets(group.Name, topic.Name)] : [];

        // A running consumer commits at moments of its own.
        if (group.Members > 0) return [];
        long lag = change.After.Lag(group.Name, topic.Name)!.Value;
        var behind = Lag(group.Name, topic.Name, lag) with { Amount = FindCommonLag(change, group, topic, moved.Count > 0) };
        if (moved.Count == 0)
        {
            bool isLookedAt = change.Ran("consumer-groups");
            return lag == change.Before.Lag(group.Name, topic.Name) ? [] : [behind with { IsRecommended = isLookedAt }];
        }

        if (lag == 0)
            return [behind with { IsRecommended = change.Ran("--reset-offsets") || MustCatchUp(change, group, topic) }];

        var atStart = AtStart(group.Name, topic.Name);
        if (atStart.HoldsIn(change.After, change)) return [atStart];

        // Which partition a record without a key is in, and which one a consumer reads first, differs from run to run.
        bool isChance = !change.IsPrepared(topic) && (topic.Partitions.Count > 1 || change.Ran("--shift-by"));
        bool isExact = !isChance && (change.Ran("--reset-offsets") || topic.Partitions.Count == 1);
        if (isExact && !change.Ran("--reset-offsets") && change.Start.Topic(topic.Name) is null)
            return [behind with { IsRecommended = false }, ReadUpTo(Offset(group, topic.Name, 0), Lag(group.Name, topic.Name, lag))];

        // "Back by 3" settles the offset, although the text does not have it.
        bool IsShiftStated(int partition) => group.Offset(topic.Name, partition) - old?.Offset(topic.Name, partition) is { } shift
            && change.Ran("--shift-by") && change.Text.Has(Math.Abs(shift));
        var offsets = topic.Partitions.Where(log => group.Offset(topic.Name, log.Index) is not null).Take(MaxParts)
            .Select(log => Offset(group, topic.Name, log.Index) with { IsRecommended = isExact, IsStated = IsShiftStated(log.Index) });
        if (isChance && change.Ran("--to-offset"))
            offsets = offsets.Prepend(UpToOffset(group, topic.Name));
        return offsets.Prepend(behind with { IsRecommended = !isExact });
    }

    /// <summary>Not if the consumer was only stopped, or the author lets learners read fewer records.</summary>
    private static bool MustCatchUp(StateChange change, GroupView group, TopicView topic)
    {
        var reads = ReadProposals.For(change).Select(change.Decide)
            .Where(row => row.Proposed.Amount is not null && row.Proposed.Check is GroupRead read
                && (read.Topic, read.Group) == (topic.Name, group.Name));
        return change.Before.Group(group.Name) is not { Members: > 0 }
            && reads.All(row => row.IsTicked && !row.AllowsAny && row.Adjusted.Amount!.Min >= row.Proposed.Amount!.Min);
    }

    /// <summary>The lag that the author's commands leave in any learner's cluster, whose own records may be more or elsewhere.</summary>
    private static Amount FindCommonLag(StateChange change, GroupView group, TopicView topic, bool isMoved)
    {
        long lag = change.After.Lag(group.Name, topic.Name)!.Value;
        if (lag == 0 || change.IsPrepared(topic)) return Amount.Exactly(lag);

        long? old = change.Before.Lag(group.Name, topic.Name);
        long spare = RecordNeeds.Spare(change, topic);
        if (!isMoved) return Amount.AtLeast(Math.Max(1, lag - (old > 0 ? spare : spare - change.SpareBefore(topic))));

        // A shift moves every partition that has records, and chance decides which those are.
        if (old == 0 && ShiftBack().Match(change.Commands) is { Success: true } shift)
        {
            long records = long.Parse(shift.Groups[1].ValueSpan, CultureInfo.InvariantCulture);
            return Amount.Between(
                Math.Clamp(Math.Min(records, topic.Count - spare), 1, lag), Math.Max(lag, records * topic.Partitions.Count));
        }

        return spare > 0 || change.Ran("--reset-offsets") ? Amount.AtLeast(1) : Amount.Exactly(lag);
    }

    [GeneratedRegex("--shift-by[= ]+-([0-9]{1,9})")]
    private static partial Regex ShiftBack();

    /// <summary>In a learner's own topic, more partitions change the offset, and more records change the lag.</summary>
    private static ProposedCheck ReadUpTo(ProposedCheck offset, ProposedCheck lag) => new(
        new AnyOf([offset.Check, lag.Check]),
        new($"{offset.Sentence.Ko}. 또는 {lag.Sentence.Ko}", $"{offset.Sentence.En}, or its lag is {lag.Amount!.Number}"));

    /// <summary>A reset to an offset stops at the end of a shorter partition.</summary>
    private static ProposedCheck UpToOffset(GroupView group, string topic)
    {
        long offset = group.Offsets.Where(commit => commit.Topic == topic).Max(commit => commit.Offset);
        var atStart = AtStart(group.Name, topic);
        return new(
            All([new CommittedOffset(group.Name, topic, null, new(AtMost: offset)), new Not(atStart.Check)]),
            new($"{Code(group.Name)} 그룹이 `{topic}` 토픽의 오프셋 {offset}에 있습니다(더 짧은 파티션에서는 그 끝)",
                $"Group {Code(group.Name)} is at offset {offset} of `{topic}`, or at the end of a shorter partition"));
    }

    private static ProposedCheck Lag(string group, string topic, long lag) => new(
        new GroupLag(group, topic, Adjustable),
        Amount.Exactly(lag),
        new($"`{topic}` 토픽에 대한 {Code(group)} 그룹의 랙이 {Slot}입니다", $"The lag of group {Code(group)} on `{topic}` is {Slot}"))
    { ValueName = "lag" };

    private static ProposedCheck AtStart(string group, string topic) => new(
        new CommittedPosition(group, topic, null, LogPlace.Earliest, 0),
        new($"{Code(group)} 그룹의 오프셋이 `{topic}` 토픽의 처음에 있습니다", $"Group {Code(group)} is at the start of `{topic}`"));

    private static ProposedCheck Offset(GroupView group, string topic, int partition) => new(
        new CommittedOffset(group.Name, topic, partition, Adjustable),
        Amount.Exactly(group.Offset(topic, partition)!.Value),
        new($"{Code(group.Name)} 그룹이 `{topic}` 토픽의 {partition}번 파티션에 커밋한 오프셋이 {Slot}입니다",
            $"The offset of group {Code(group.Name)} on partition {partition} of `{topic}` is {Slot}"))
    { ValueName = "offset" };

    private static ProposedCheck NoOffsets(string group, string topic) => new(
        new Not(new CommittedOffset(group, topic, null, new(AtLeast: 0))),
        new($"{Code(group)} 그룹에서 `{topic}` 토픽의 오프셋이 삭제되었습니다", $"The offsets of group {Code(group)} on `{topic}` are deleted"));
}
