using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class PartitionLeaderCheck
{
    private static readonly Phrase leader = new("리더", "leader");

    public static CheckVerdict Evaluate(PartitionLeader check, Scene scene)
    {
        var expected = Expected(check);
        if (!Scene.TryRead(scene.Now.Topics, check.Topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } topic) return CheckVerdict.NoTopic(check.Topic, expected, reading.Source);
        IReadOnlyList<PartitionSeen> then = [];
        if (check.SameAsStart is not null)
        {
            if (!scene.TryFrom(Since.Start, check.Topic, expected, reading.Source, out var from, out unknown)) return unknown;
            if (scene.SameTopicThen(from, check.Topic) is not { } before)
                return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotCollected, $"baseline of {check.Topic}"), expected, reading.Source);
            then = before.Partitions;
        }
        var partitions = topic.Partitions.Where(p => check.Partition is null || p.Partition == check.Partition).ToList();
        if (partitions.Count == 0) return CheckVerdict.NoPartition(check.Topic, check.Partition ?? 0, expected, reading.Source);
        var measured = partitions.Select(now =>
            MeasureLeader(check, now, then.FirstOrDefault(before => before.Partition == now.Partition)));
        return CheckVerdict.OfShare(measured, expected, Observed(check, partitions, then), reading.Source);
    }

    private static Measurement MeasureLeader(PartitionLeader check, PartitionSeen now, PartitionSeen? then)
    {
        var subject = Subject.OfTopic(check.Topic, now.Partition);
        bool isSame = now.Leader == then?.Leader;
        bool isMet = (check.Exists is null || check.Exists == now.Leader is not null)
            && (check.Broker is null || check.Broker == now.Leader)
            && (check.SameAsStart is null || check.SameAsStart == isSame);

        // Which broker leads differs between clusters, and does not matter to a check that asks only for a change.
        var measured = check is { Broker: null, SameAsStart: { } wanted } && now.Leader is not null
            ? subject.Truth(Quantities.SameLeader, isSame, wanted)
            : subject.Id(Quantities.Leader, now.Leader, check.Broker)
                ?? subject.Condition(Quantities.Leader, now.Leader is null ? null : $"{now.Leader}", isMet);
        return measured with { IsMet = isMet };
    }

    private static Phrase Expected(PartitionLeader check)
    {
        var wanted = new List<Phrase>();
        if (check.Broker is { } broker) wanted.Add(Words.WantedBrokers([broker]));
        if (check.SameAsStart is { } same)
        {
            wanted.Add(same
                ? Words.Text("실습을 시작할 때와 같은 브로커", "the same broker as when the lab started")
                : Words.Text("실습을 시작할 때와 다른 브로커", "a different broker from when the lab started"));
        }
        var sentences = wanted.ConvertAll(which => PartitionWords.Expected(leader, check.Topic, check.Partition, which));
        // A condition on the leader already says that there is one.
        if (check.Exists == false || sentences.Count == 0)
        {
            var subject = check.Partition is null
                ? Words.Text($"{check.Topic} 토픽의 각 파티션", $"the partitions of topic {check.Topic}")
                : Words.Target(check.Topic, check.Partition);
            string all = check.Partition is null ? "all " : "";
            sentences.Add(check.Exists == false
                ? Words.Sentence($"{subject.Ko}에 리더가 없어{Must}", $"{subject.En} {Must} {all}be without a leader.")
                : Words.Sentence($"{subject.Ko}에 리더가 있어{Must}", $"{subject.En} {Must} {all}have a leader."));
        }
        return Words.Join(sentences);
    }

    private static Phrase Observed(PartitionLeader check, List<PartitionSeen> partitions, IReadOnlyList<PartitionSeen> then)
    {
        var led = partitions.FindAll(partition => partition.Leader is not null);
        var leaderless = PartitionWords.Missing(leader, check.Topic, partitions.Except(led).Select(partition => partition.Partition));
        if (led.Count == 0) return leaderless;
        var values = led.ConvertAll(partition => (partition.Partition, Words.Brokers([partition.Leader!.Value])));
        var leaders = PartitionWords.Observed(leader, check.Topic, values, isWholeTopic: led.Count == partitions.Count);
        if (check.SameAsStart is null)
            return Words.Join(Words.Withheld(check, leaders, Words.Text("리더", "the leader")), leaderless);

        // Whether a leader has changed can be said without naming it.
        string moved = Words.Few(led
            .Where(partition => partition.Leader != then.FirstOrDefault(before => before.Partition == partition.Partition)?.Leader)
            .Select(partition => $"{check.Topic}-{partition.Partition}"));
        var target = Words.Target(check.Topic, check.Partition);
        var change = moved.Length == 0
            ? Words.Text($"{target.Ko}의 리더는 실습을 시작할 때와 같습니다.", $"The leadership of {target.En} is the same as when the lab started.")
            : Words.Text($"{moved} 파티션의 리더가 실습을 시작할 때와 다릅니다.", $"The leader has changed for {moved} since the lab started.");
        return Words.Join(change, leaderless);
    }
}
