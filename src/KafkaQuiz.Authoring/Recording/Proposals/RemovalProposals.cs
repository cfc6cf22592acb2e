using System.Text.RegularExpressions;
using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Checks;
using static KafkaQuiz.Authoring.Recording.CheckParts;
using static KafkaQuiz.Authoring.Recording.LabSyntax;
using static KafkaQuiz.Authoring.Recording.ProposedCheck;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>Checks of the records that deletion, retention or compaction removed.</summary>
internal sealed partial class RemovalProposals(StateChange change, TopicView topic, TopicView? old)
{
    private static readonly LocalizedText NotExpired = new(
        "아직 삭제된 레코드가 없습니다. Kafka는 보존 기간을 5분마다 확인하므로, 삭제까지 요구하려면 보존 기간이 짧은 상태에서 ‘시간 앞당기기’를 누르세요.",
        "No record was deleted yet. Kafka checks retention every 5 minutes, "
        + "so to require this, use Fast-forward while the retention is short.");

    private string Name => topic.Name;

    /// <summary>Retention and the cleaner also run while the author does something else.</summary>
    public IEnumerable<ProposedCheck> List() =>
    [
        .. Deletion().Select(check => check with { IsRecommended = check.Shortfall is null && IsDeletionCaused() }),
        .. Compaction().Select(check => IsCompactionCaused() ? check : check with { IsRecommended = false }),
        .. Survivors(),
        .. LeftEmpty(),
    ];

    /// <summary>Whether the task shortened the retention so much that the records may be gone before a learner reads them.</summary>
    public static bool IsToExpire(StateChange change, TopicView topic) =>
        !topic.IsCompacted && change.Reconfigured(topic.Name) && ShortRetention().IsMatch(change.Commands);

    private bool IsDeletionCaused() => change.HasWaited || change.Reconfigured(Name) || change.Ran("delete-records", "--delete");

    /// <summary>
    /// Records that a learner sent in one batch stay in the active segment, which is never compacted. So by default a task that only
    /// reads them does not require compaction.
    /// </summary>
    private bool IsCompactionCaused()
    {
        bool onlyReads = change.Saw(JournalKind.Read, Name) && !change.Saw(JournalKind.Written, Name) && !change.Reconfigured(Name);
        return (change.HasWaited || change.Reconfigured(Name)) && (!onlyReads || change.IsPrepared(topic));
    }

    private ProposedCheck Emptied() => new(
        Records(Name),
        Amount.Exactly(0),
        new($"`{Name}` 토픽에 레코드가 {Slot}개 있습니다", $"`{Name}` has {Counted(0, "record")}"))
    { IsDelayed = true };

    /// <summary>A recreated topic that was empty before. By default a learner may try it out.</summary>
    private IEnumerable<ProposedCheck> LeftEmpty() => old is null && topic.End == 0 && change.Before.Topic(Name) is { Count: 0 }
        ? [Emptied() with { IsRecommended = false, IsDelayed = false }]
        : [];

    /// <summary>The latest values that the text quotes. Values that were sent in another order leave others.</summary>
    private IEnumerable<ProposedCheck> Survivors()
    {
        if (!topic.IsCompacted || change.IsPrepared(topic) || topic.End != old?.End || !change.Saw(JournalKind.Read, Name)) yield break;
        foreach (var latest in topic.Records.GroupBy(record => record.Key, (_, same) => same.Last()).Take(MaxParts))
        {
            if (latest is not { Key: { } key, Value: { } value } || !IsExpected(key) || !IsExpected(value)) continue;
            if (RecordJson.ReadFields(value) is not null) continue;
            string pair = Code($"{key} → {value}");
            yield return new(
                Records(Name) with { Key = EqualTo(key), Value = EqualTo(value), Count = OneOrMore },
                new($"`{Name}` 토픽에 {pair} 레코드가 남아 있습니다", $"`{Name}` still has the record {pair}"))
            { IsUpsetBy = later => later.Saw(JournalKind.Written, Name) };
        }

        bool IsExpected(string text) =>
            !string.IsNullOrWhiteSpace(text) && change.Quotes(text) && (change with { Ask = change.Given }).Dictates([text]);
    }

    private IEnumerable<ProposedCheck> Deletion()
    {
        if (topic.Count == 0 && (change.Before.Topic(Name)?.Count > 0 || topic.Start > (old?.Start ?? 0)))
        {
            yield return Emptied();
            yield break;
        }

        if (topic.Count > 0 && topic.Start == (old?.Start ?? 0) && IsToExpire(change, topic))
            yield return Emptied() with { Shortfall = NotExpired };

        if (topic.Start <= (old?.Start ?? 0)) yield break;
        bool isRequested = change.Events.Any(entry => entry is { Kind: JournalKind.Deleted, What: "request" } && entry.Topic == Name);
        yield return new(
            new EarliestOffset(Name, null, null, Adjustable),
            isRequested ? Amount.Exactly(topic.Start) : Amount.AtLeast(1 + (old?.Start ?? 0)),
            new($"`{Name}` 토픽에서 오래된 레코드가 {Slot}개 삭제되었습니다", $"`{Name}` has lost {Slot} of its oldest records"))
        { IsDelayed = !isRequested };

        if (!isRequested || topic.Partitions.Count == 1) yield break;
        foreach (var log in topic.Partitions.Where(log => log.Start > (old?.Partition(log.Index)?.Start ?? 0)))
        {
            yield return new(
                new EarliestOffset(Name, log.Index, null, Adjustable),
                Amount.Exactly(log.Start),
                new($"`{Name}` 토픽 {log.Index}번 파티션의 시작 오프셋이 {Slot}입니다",
                    $"The earliest offset of partition {log.Index} of `{Name}` is {Slot}"));
        }
    }

    private IEnumerable<ProposedCheck> Compaction()
    {
        if (!topic.IsCompacted || topic.Compacted <= (old?.Compacted ?? 0)) yield break;

        // A key that was sent only once has one record too, so only a gap in the log shows that the cleaner has run.
        long removed = change.IsPrepared(topic) || change.SpareBefore(topic) == 0 ? (old?.Compacted ?? 0) + 1 : 1;
        yield return new(
            new CompactedRecords(Name, Adjustable),
            Amount.AtLeast(removed),
            new($"`{Name}` 토픽에서 컴팩션으로 레코드가 {Slot}개 제거되었습니다", $"Compaction has removed {Counted(removed, "record")} from `{Name}`"))
        { IsDelayed = true };

        var single = topic.Records.GroupBy(record => record.Key).Where(same => !string.IsNullOrWhiteSpace(same.Key) && same.Count() == 1);
        var keys = single.Select(same => same.Key!).Where(WasRepeated).Take(MaxParts).ToList();
        if (keys.Count == 0) yield break;

        // A learner may close the segment with the same key, which then has two records.
        yield return new(
            All(keys.Select(key => Records(Name) with { Key = EqualTo(key), Count = new(EqualTo: 1) })),
            new($"`{Name}` 토픽이 컴팩션되어 다음 키의 레코드가 하나씩만 남았습니다: {Codes(keys)}", $"`{Name}` is compacted to one record each for {Codes(keys)}"))
        { IsDelayed = true, IsRecommended = false };
    }

    /// <summary>The other keys may only have been sent to close the segment. Records that are gone are known from what was typed.</summary>
    private bool WasRepeated(string key) =>
        (old?.Records.Count(record => record.Key == key) ?? 0) + StateChange.CountWord(change.Typed, key, StringComparison.Ordinal) > 1;

    // Up to a quarter of an hour or so.
    [GeneratedRegex(@"(?<![\w.])retention\.ms=[0-9]{1,6}\b")]
    private static partial Regex ShortRetention();
}
