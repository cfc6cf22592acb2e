using KafkaQuiz.Authoring.Recording.Evidence;
using KafkaQuiz.Authoring.Recording.Texts;
using KafkaQuiz.Basics;
using KafkaQuiz.Content.Labs.Checks;
using static KafkaQuiz.Authoring.Recording.CheckParts;
using static KafkaQuiz.Authoring.Recording.LabSyntax;
using static KafkaQuiz.Authoring.Recording.ProposedCheck;

namespace KafkaQuiz.Authoring.Recording.Proposals;

/// <summary>Checks of which brokers run, and of their dynamic settings.</summary>
internal static class BrokerProposals
{
    private const int MaxLeaders = 3;

    public static IEnumerable<ProposedCheck> For(StateChange change)
    {
        var outages = Outages(change).ToList();
        return [.. outages, .. WaysOfStopping(change, outages), .. Settings(change)];
    }

    /// <summary>Any broker may be stopped, unless the text has the id or the role of the author's: leader or controller.</summary>
    private static IEnumerable<ProposedCheck> Outages(StateChange change)
    {
        var live = change.After.LiveBrokers;
        var stopped = change.Events.Where(IsOutage).Select(entry => entry.Broker!.Value).Distinct().ToList();

        // Writing or reading after an earlier task's outage proves something only while that lasts.
        bool isDuringOutage = live.Count < change.Start.LiveBrokers.Count
            && change.Events.Any(entry => entry.Kind is JournalKind.Written or JournalKind.Refused or JournalKind.Read);
        if (stopped.Count == 0 && live.SequenceEqual(change.Before.LiveBrokers) && !isDuringOutage) yield break;

        // Without an active controller nobody removes a stopped broker from the metadata, so only the journal shows it.
        bool isVisible = change.After.Controller >= 0;
        if (isVisible)
        {
            yield return new(
                new BrokerCount(Adjustable),
                Amount.Exactly(live.Count),
                new($"브로커가 {Slot}대 실행 중입니다", $"The cluster has {Counted(live.Count, "running broker")}"))
            { ValueName = "brokers" };
        }

        foreach (int broker in stopped)
        {
            bool isNamed = change.NamesBroker(broker);
            bool isDown = isVisible && !live.Contains(broker);
            var ofThisBroker = isDown ? Down(broker) : WasStopped(change, broker);
            yield return ofThisBroker with { IsRecommended = isNamed || (!isDown && stopped.Count > 1) };
            if (!isDown) yield return WasStopped(change, null);
            foreach (var check in Failovers(change, broker).Concat(isDown ? KeptLeaders(change, broker) : []))
                yield return check with { IsRecommended = check.IsRecommended && !isNamed };
        }
    }

    public static bool IsOutage(JournalEvent entry) =>
        entry is { Kind: JournalKind.Node, What: "stopped" or "killed" or "hung" or "cut-off" };

    private static ProposedCheck Down(int broker) => new(
        new LiveBrokers([], [broker], null),
        new($"{broker}번 브로커가 멈춰 있습니다", $"Broker {broker} is down"));

    /// <summary>That a broker, or any, went down during the task, in whichever way.</summary>
    public static BrokerEvent Stopped(StateChange change, int? broker) => new(
        broker,
        ["stopped", "killed", "hung", "cut-off"],
        change.Since(entry => IsOutage(entry) && (broker is null || entry.Broker == broker)),
        OneOrMore);

    private static ProposedCheck WasStopped(StateChange change, int? broker) => new(
        Stopped(change, broker),
        broker is null
            ? new("브로커를 멈춘 적이 있습니다", "A broker was stopped")
            : new($"{broker}번 브로커를 멈춘 적이 있습니다", $"Broker {broker} was stopped"));

    /// <summary>These rows name a broker only to tell several apart, so they never take away the learner's choice of one.</summary>
    private static IEnumerable<ProposedCheck> WaysOfStopping(StateChange change, List<ProposedCheck> outages)
    {
        var required = outages.Select(change.Decide).Where(row => row.IsTicked && !row.HoldsIn(change.Before)).ToList();
        var shown = required.Where(row => !row.IsToFindOut).Select(row => row.Proposed.Id).ToList();
        var lastOutages = change.Events.Where(IsOutage).GroupBy(entry => entry.Broker, (_, entries) => entries.Last()).ToList();
        foreach (var outage in lastOutages.Where(entry => entry.What is "stopped" or "killed"))
        {
            int broker = outage.Broker!.Value;
            bool isNamed = lastOutages.Count > 1 && (shown.Contains(Down(broker).Id) || shown.Contains(WasStopped(change, broker).Id));
            bool isClean = outage.What == "stopped";
            var way = WasStoppedInThisWay(change, isNamed ? broker : null, isClean) with { IsRecommended = required.Count > 0, IsRule = true };
            yield return way.OnlyIf(isClean ? change.Text.AsksForCleanStop : change.Text.AsksForKill, change);
        }
    }

    private static ProposedCheck WasStoppedInThisWay(StateChange change, int? broker, bool isClean)
    {
        bool IsCounted(JournalEvent entry) => IsOutage(entry) && (broker is null || entry.Broker == broker);

        // Unless an earlier task had an outage too, a stop also counts if the learner made it before finishing the previous task.
        bool isFirst = change.Before.Journal.Count(IsCounted) <= change.Start.Journal.Count(IsCounted);
        var since = isFirst ? (change.Start.Journal.Any(IsCounted) ? Since.Start : null) : change.Since(IsCounted);
        LocalizedText who = broker is null ? new("브로커를", "A broker") : new($"{broker}번 브로커를", $"Broker {broker}");
        return new(
            new BrokerEvent(broker, [isClean ? "stopped" : "killed"], since, OneOrMore, IfKnown: true),
            isClean
                ? new($"{who.Ko} 강제 종료하지 않고 정상 종료했습니다", $"{who.En} was shut down cleanly, not killed")
                : new($"{who.Ko} 정상 종료하지 않고 강제 종료했습니다", $"{who.En} was killed, not shut down"));
    }

    /// <summary>For "stop a follower". A learner who stops the leader instead can start it again and have it elected.</summary>
    private static IEnumerable<ProposedCheck> KeptLeaders(StateChange change, int broker) =>
        from topic in change.Before.Topics
        where change.Text.AsksForFollower && topic.ReplicasOn(broker) > 0
        select new ProposedCheck(
            new PreferredLeaders([topic.Name]),
            new($"`{topic.Name}` 토픽의 리더가 바뀌지 않았습니다", $"No leader of `{topic.Name}` has changed"))
        { IsTransient = true };

    /// <summary>Each learner's partitions have other leaders, so any of them will do unless the text names one.</summary>
    private static IEnumerable<ProposedCheck> Failovers(StateChange change, int broker)
    {
        var led = change.Before.Topics
            .SelectMany(topic => topic.Partitions.Where(log => log.Leader == broker).Select(log => (Topic: topic, log.Index)))
            .OrderByDescending(log => change.Asks(log.Topic.Name)).ThenByDescending(log => change.NamesPartition(log.Index))
            .ThenByDescending(log => RefersBack(change, log.Topic, log.Index));
        bool isAsked = change.Asks("leader", "leads", "리더") && !change.Asks("controller", "컨트롤러") && !change.Text.AsksForFollower;
        foreach (var (position, (topic, partition)) in led.Take(MaxLeaders).Index())
        {
            bool isCertain = topic.Partitions.Count == 1 || change.WithoutExamples().NamesPartition(partition)
                || RefersBack(change, topic, partition);
            var failed = (topic.Name, partition, broker);
            if (position == 0 && !isCertain)
                yield return LeaderLost(change, topic.Name, null, broker) with { IsRecommended = isAsked, FailedLeader = failed };
            yield return LeaderLost(change, topic.Name, partition, broker) with
            {
                IsRecommended = isAsked && position == 0 && isCertain,
                FailedLeader = failed,
            };
        }

        if (change.Before.Controller != broker) yield break;
        yield return new(
            new QuorumLeader(Exists: true, Node: null, SameAsStart: false),
            new("다른 노드가 활성 컨트롤러가 되었습니다", "Another node has become the active controller"))
        { IsRecommended = change.Asks("controller", "컨트롤러"), FailedLeader = ("", 0, broker) };
    }

    /// <summary>In "stop its leader", the partition is the one that the learner last had to write to or read.</summary>
    private static bool RefersBack(StateChange change, TopicView topic, int partition)
    {
        if (change.Text.LeavesChoice || topic.Partitions.Any(log => change.NamesPartition(log.Index))) return false;

        var used = change.EarlierChecks.Where(row => row.Topic == topic.Name)
            .Select(row => row.Check switch { EndOffset written => written.Partition, GroupRead read => read.Partition, _ => null });
        return used.LastOrDefault(index => index is not null) == partition;
    }

    private static ProposedCheck LeaderLost(StateChange change, string topic, int? partition, int broker)
    {
        bool IsCounted(JournalEvent entry) =>
            entry is { Kind: JournalKind.Elected, What: "lost" } && entry.Topic == topic && entry.Partition == (partition ?? entry.Partition);
        bool hasSuccessor = change.Events.Any(entry => IsCounted(entry) && entry.Broker >= 0 && entry.Broker != broker);
        LocalizedText which = partition is null
            ? new("에서 한 파티션", "a partition")
            : new($" {partition}번 파티션", $"partition {partition}");
        return new(
            new LeaderElected(topic, partition, ["lost"], null, change.Since(IsCounted), OneOrMore),
            new($"`{topic}` 토픽{which.Ko}의 리더가 {(hasSuccessor ? "멈춰 새 리더가 선출되었습니다" : "멈췄습니다")}",
                $"The leader of {which.En} of `{topic}` went down{(hasSuccessor ? ", and another took over" : "")}"));
    }

    private static IEnumerable<ProposedCheck> Settings(StateChange change)
    {
        foreach (var setting in change.After.Settings.Except(change.Before.Settings).Where(setting => setting.Value.Trim().Length > 0))
        {
            if (ThrottleProposals.Covers(change, setting.Key)) continue;
            yield return SettingProposals.For(
                value => new BrokerConfig(setting.Broker, setting.Broker is null, setting.Key, value, null, [Level(setting)], []),
                (setting.Key, setting.Value),
                DescribeOwner(setting),
                change.Before.Settings.FirstOrDefault(old => old.Broker == setting.Broker && old.Key == setting.Key)?.Value);
        }

        foreach (var setting in change.Before.Settings.Where(setting => !ThrottleProposals.Covers(change, setting.Key)))
        {
            var owner = DescribeOwner(setting);
            yield return new(
                new BrokerConfig(setting.Broker, false, setting.Key, null, null, [], [Level(setting)]),
                new($"{owner.Ko}에서 {Code(setting.Key)} 설정이 삭제되었습니다", $"{owner.En} no longer overrides {Code(setting.Key)}"));
        }
    }

    private static ConfigSource Level(BrokerSetting setting) =>
        setting.Broker is null ? ConfigSource.DynamicDefault : ConfigSource.DynamicBroker;

    private static LocalizedText DescribeOwner(BrokerSetting setting) => setting.Broker is { } broker
        ? new($"{broker}번 브로커", $"Broker {broker}")
        : new("클러스터 기본값", "The cluster-wide default");
}
