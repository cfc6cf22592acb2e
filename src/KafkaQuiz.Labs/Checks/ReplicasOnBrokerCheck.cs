using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class ReplicasOnBrokerCheck
{
    public static CheckVerdict Evaluate(ReplicasOnBroker check, Scene scene)
    {
        var wanted = Words.Counted(check.Count, "개", "replica");
        var topics = string.Join(", ", check.Topics);
        var expected = Words.Text(
            $"{check.Broker}번 브로커에 {topics} 토픽의 복제본이 {Words.MustExist(check.Count)}",
            $"Broker {check.Broker} {Must} hold {wanted.En} of {topics}.");
        var there = new List<string>();
        var all = 0;
        Source? source = null;
        foreach (var topic in check.Topics)
        {
            if (!Scene.TryRead(scene.Now.Topics, topic, expected, out var reading, out var unknown)) return unknown;
            if (reading.Value is not { } seen) return CheckVerdict.NoTopic(topic, expected, reading.Source);
            source ??= reading.Source;
            all += seen.Partitions.Count;
            there.AddRange(seen.Partitions.Where(partition => partition.Replicas.Contains(check.Broker)).Select(partition => $"{topic}-{partition.Partition}"));
        }
        var observed = there.Count == 0
            ? Words.Text($"{check.Broker}번 브로커에 {topics} 토픽의 복제본이 없습니다.", $"Broker {check.Broker} holds no replicas of {topics}.")
            : Words.Text(
                $"{check.Broker}번 브로커에 복제본이 {there.Count}개 있습니다({Words.Few(there)}).",
                $"Broker {check.Broker} holds {Words.Many(there.Count, "replica")} ({Words.Few(there)}).");
        var measured = Subject.OfBroker(check.Broker).Number(Quantities.ReplicaCount, there.Count, check.Count);
        // Draining: what has left already is credited.
        var credit = measured.IsMet ? 1 : check.Count.EqualTo == 0 && all > 0 ? 1 - ((double)there.Count / all) : 0;
        return CheckVerdict.Of(measured, expected, observed, source!) with { Credit = credit };
    }
}
