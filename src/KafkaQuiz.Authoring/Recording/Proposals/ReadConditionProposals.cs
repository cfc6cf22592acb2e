using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Checks;
using static KafkaQuiz.Authoring.Recording.CheckParts;
using static KafkaQuiz.Authoring.Recording.LabSyntax;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>The rows that say how a topic was read, beside the row that counts the records.</summary>
internal sealed class ReadConditionProposals(
    StateChange change, TopicView topic, string? group, DecidedCheck count, Func<JournalEvent, bool> isCounted)
{
    /// <summary>Null unless the author read records from before the task, starting at the first of each partition.</summary>
    public ProposedCheck? FromStart(LocalizedText who)
    {
        if (change.Old(topic) is not { Count: > 0 } || topic.IsCompacted || change.Ran("--partition ", "--partition=")) return null;
        if (!change.Ran("--from-beginning", "earliest")) return null;

        long required = count.Adjusted.Amount!.Min;
        bool isImplied = required >= topic.Count;

        // A consumer that is allowed to stop early may not have fetched from every broker.
        bool mayMissBroker = required < count.Proposed.Amount!.Min && topic.Partitions.DistinctBy(log => log.Leader).Count() > 1;
        return new(
            AnyRead with { FromStart = true },
            new($"{who.Ko} `{topic.Name}` 토픽을 처음부터 읽었습니다", $"{who.En} has read `{topic.Name}` from the beginning"))
        { IsRecommended = count.IsTicked && !isImplied && !mayMissBroker, IsUpsetBy = later => later.Saw(JournalKind.Written, topic.Name) };
    }

    /// <summary>Null unless the author read what the task sent, and learners could meet the count by reading old records again.</summary>
    public ProposedCheck? NewRecord(long maxPrinted)
    {
        // A named group resumes after what it has read.
        if (group is not null || change.Old(topic) is not { } old || !change.EarlierEvents.Any(isCounted)) return null;

        var reads = change.Events.Where(isCounted).ToList();
        bool hasReadNew = reads.Exists(read => read.To > (old.Partition(read.Partition!.Value)?.End ?? 0));
        if (!hasReadNew || maxPrinted < reads.Sum(read => read.To - read.From)) return null;

        bool isImplied = count.Adjusted.Amount!.Min > old.Count;
        return new(
            AnyRead with { IsFirstTime = true },
            new($"컨슈머가 `{topic.Name}` 토픽의 새 레코드를 받았습니다", $"A consumer has received a new record from `{topic.Name}`"))
        { IsRecommended = count.IsTicked && !isImplied && RecordNeeds.Needed(change, topic) > 0 };
    }

    /// <summary>Null unless several members of a named group received records.</summary>
    public ProposedCheck? EachConsumer()
    {
        int members = change.Events.Where(isCounted).Select(read => read.Id).OfType<string>().Distinct().Count();
        if (group is null || members < 2) return null;

        // A restarted consumer has a new member id, and learners need not restart theirs.
        int running = Math.Max(change.Before.Group(group)?.Members ?? 0, change.After.Group(group)?.Members ?? 0);
        if (running > 1) members = Math.Min(members, running);

        // With another partitioner, chance or the learner's own keys decide whether every consumer gets a record.
        bool isSpread = change.Ran("RoundRobinPartitioner");
        return new(
            AnyRead with { Consumers = members },
            new($"{Code(group)} 그룹의 컨슈머 {members}개가 각각 `{topic.Name}` 토픽의 레코드를 받았습니다",
                $"{members} consumers of group {Code(group)} each received records from `{topic.Name}`"))
        { IsRecommended = count.IsTicked && running > 1 && isSpread };
    }

    private GroupRead AnyRead => Read(topic.Name, change.Since(isCounted), group);
}
