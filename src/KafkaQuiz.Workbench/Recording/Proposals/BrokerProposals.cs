using System.Text.Json.Nodes;
using KafkaQuiz.Content;
using KafkaQuiz.Practice;
using static KafkaQuiz.Bench.Recording.LabSyntax;
using static KafkaQuiz.Bench.Recording.ProposedCheck;

namespace KafkaQuiz.Bench.Recording.Proposals;

/// <summary>Checks of which brokers run, and of their dynamic settings.</summary>
internal static class BrokerProposals
{
    private const int MaxLeaders = 3;

    public static IEnumerable<ProposedCheck> For(StateChange change)
    {
        var outages = Outages(change).ToList();
        return [.. outages, .. CleanStops(change, outages), .. Settings(change)];
    }

    /// <summary>Any broker may be stopped, unless the text has the id or the role of the author's: leader or controller.</summary>
    private static IEnumerable<ProposedCheck> Outages(StateChange change)
    {
        var live = change.After.LiveBrokers;
        var stopped = change.Events.Where(IsOutage).Select(entry => entry.Broker).Distinct().ToList();

        // Writing or reading after an earlier task's outage proves something only while that lasts.
        bool isDuringOutage = live.Count < change.Start.LiveBrokers.Count
            && change.Events.Any(entry => entry.Kind is JournalKind.Written or JournalKind.Refused or JournalKind.Read);
        if (stopped.Count == 0 && live.SequenceEqual(change.Before.LiveBrokers) && !isDuringOutage) yield break;

        // Without an active controller nobody removes a stopped broker from the metadata, so only the journal shows it.
        bool isVisible = change.After.Controller >= 0;
        if (isVisible)
        {
            yield return new(
                Tagged("broker-count"),
                Amount.Exactly(live.Count),
                state => state.LiveBrokers.Count,
                new($"브로커가 {Slot}대 실행 중입니다", $"The cluster has {Counted(live.Count, "running broker")}"));
        }

        foreach (int broker in stopped)
        {
            bool isNamed = change.NamesBroker(broker);
            bool isDown = isVisible && !live.Contains(broker);
            var ofThisBroker = isDown ? Down(broker) : WasStopped(change, broker);
            yield return ofThisBroker with { IsRecommended = isNamed || (!isDown && stopped.Count > 1) };
            if (!isDown) yield return WasStopped(change, null);
            foreach (var check in Failovers(change, broker)) yield return check with { IsRecommended = check.IsRecommended && !isNamed };
        }
    }

    private static bool IsOutage(JournalEntry entry) =>
        entry is { Kind: JournalKind.Node, What: "stopped" or "killed" or "hung" or "cut-off" };

    private static ProposedCheck Down(int broker) => new(
        Tagged("live-brokers", ("exclude", broker)),
        state => !state.LiveBrokers.Contains(broker),
        new($"{broker}번 브로커가 멈춰 있습니다", $"Broker {broker} is down"));

    private static ProposedCheck WasStopped(StateChange change, int? broker)
    {
        bool IsCounted(JournalEntry entry) => IsOutage(entry) && (broker is null || entry.Broker == broker);
        var ways = new JsonArray("stopped", "killed", "hung", "cut-off");
        return new(
            Tagged("broker-event", ("broker", broker), ("what", ways), change.Since(IsCounted), ("at-least", 1)),
            state => state.JournalSince(change.Before).Any(IsCounted),
            broker is null
                ? new("브로커를 멈춘 적이 있습니다", "A broker was stopped")
                : new($"{broker}번 브로커를 멈춘 적이 있습니다", $"Broker {broker} was stopped"));
    }

    /// <summary>These rows name a broker only to tell several apart, so they never take away the learner's choice of one.</summary>
    private static IEnumerable<ProposedCheck> CleanStops(StateChange change, List<ProposedCheck> outages)
    {
        var required = outages.Select(change.Decide).Where(row => row.IsTicked && !row.Adjusted.HoldsIn(change.Before)).ToList();
        var shown = required.Where(row => !row.IsToFindOut).Select(row => row.Proposed.Id).ToList();
        var lastOutages = change.Events.Where(IsOutage).GroupBy(entry => entry.Broker, (_, entries) => entries.Last()).ToList();
        foreach (int broker in lastOutages.Where(entry => entry.What == "stopped").Select(entry => entry.Broker))
        {
            bool isNamed = lastOutages.Count > 1 && (shown.Contains(Down(broker).Id) || shown.Contains(WasStopped(change, broker).Id));
            yield return WasStoppedCleanly(change, isNamed ? broker : null) with { IsRecommended = required.Count > 0, IsRule = true };
        }
    }

    private static ProposedCheck WasStoppedCleanly(StateChange change, int? broker)
    {
        bool IsCounted(JournalEntry entry) => IsOutage(entry) && (broker is null || entry.Broker == broker);

        // Unless an earlier task had an outage too, a stop also counts if the learner made it before finishing the previous task.
        bool isFirst = change.Before.Journal.Count(IsCounted) <= change.Start.Journal.Count(IsCounted);
        var since = isFirst ? ("since-start", Flag(change.Start.Journal.Any(IsCounted))) : change.Since(IsCounted);
        return new(
            Tagged("broker-event", ("broker", broker), ("what", "stopped"), since, ("at-least", 1), ("if-known", true)),
            state => state.JournalSince(change.Before).Any(entry => IsCounted(entry) && entry.What == "stopped"),
            broker is null
                ? new("브로커를 강제 종료하지 않고 정상 종료했습니다", "A broker was shut down cleanly, not killed")
                : new($"{broker}번 브로커를 강제 종료하지 않고 정상 종료했습니다", $"Broker {broker} was shut down cleanly, not killed"));
    }

    private static IEnumerable<ProposedCheck> Failovers(StateChange change, int broker)
    {
        var led = change.Before.Topics
            .SelectMany(topic => topic.Partitions.Where(log => log.Leader == broker).Select(log => (topic.Name, log.Index)))
            .OrderByDescending(log => change.Asks(log.Name)).ThenByDescending(log => change.Asks($"{log.Index}"));
        foreach (var (position, (topic, partition)) in led.Take(MaxLeaders).Index())
        {
            bool IsCounted(JournalEntry entry) =>
                entry is { Kind: JournalKind.Elected, What: "lost" } && entry.Topic == topic && entry.Partition == partition;
            bool hasSuccessor = change.Events.Any(entry => IsCounted(entry) && entry.Broker >= 0 && entry.Broker != broker);
            yield return new(
                Tagged(
                    "leader-elected", ("topic", topic), ("partition", partition), ("cause", "lost"), change.Since(IsCounted), ("at-least", 1)),
                state => state.JournalSince(change.Before).Any(IsCounted),
                new($"`{topic}` 토픽 {partition}번 파티션의 리더가 {(hasSuccessor ? "멈춰 새 리더가 선출되었습니다" : "멈췄습니다")}",
                    $"The leader of partition {partition} of `{topic}` went down{(hasSuccessor ? ", and another took over" : "")}"))
            {
                IsRecommended = position == 0 && change.Asks("leader", "leads", "리더") && !change.Asks("controller", "컨트롤러"),
                FailedLeader = (topic, partition, broker),
            };
        }

        if (change.Before.Controller != broker) yield break;
        yield return new(
            Tagged("quorum-leader", ("exists", true), ("same-as-start", false)),
            state => state.Controller >= 0 && state.Controller != broker,
            new("다른 노드가 활성 컨트롤러가 되었습니다", "Another node has become the active controller"))
        { IsRecommended = change.Asks("controller", "컨트롤러"), FailedLeader = ("", 0, broker) };
    }

    private static IEnumerable<ProposedCheck> Settings(StateChange change)
    {
        foreach (var setting in change.After.Settings.Except(change.Before.Settings).Where(setting => setting.Value.Trim().Length > 0))
        {
            if (ThrottleProposals.Covers(change, setting.Key)) continue;
            yield return SettingProposals.For(
                Tagged(
                    "broker-config", ("broker", Owner(setting)), ("key", setting.Key), ("equals", setting.Value), ("set-at", Level(setting))),
                state => state.Settings.FirstOrDefault(other => other.Broker == setting.Broker && other.Key == setting.Key)?.Value,
                DescribeOwner(setting),
                change);
        }

        foreach (var setting in change.Before.Settings.Where(setting => !ThrottleProposals.Covers(change, setting.Key)))
        {
            var owner = DescribeOwner(setting);
            yield return new(
                Tagged("broker-config", ("broker", setting.Broker), ("key", setting.Key), ("not-set-at", Level(setting))),
                state => !state.Settings.Any(other => other.Broker == setting.Broker && other.Key == setting.Key),
                new($"{owner.Ko}에서 {Code(setting.Key)} 설정이 삭제되었습니다", $"{owner.En} no longer overrides {Code(setting.Key)}"));
        }
    }

    private static JsonNode Owner(BrokerSetting setting) => setting.Broker is { } broker ? broker : "default";

    private static string Level(BrokerSetting setting) => setting.Broker is null ? "dynamic-default" : "dynamic-broker";

    private static LocalizedText DescribeOwner(BrokerSetting setting) => setting.Broker is { } broker
        ? new($"{broker}번 브로커", $"Broker {broker}")
        : new("클러스터 기본값", "The cluster-wide default");
}
