using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class PreferredLeadersCheck
{
    public static CheckVerdict Evaluate(PreferredLeaders check, Scene scene)
    {
        var topics = string.Join(", ", check.Topics);
        var expected = Words.Text(
            $"{topics} 토픽의 파티션 리더가 모두 선호 리더(첫 번째 복제본)여{Must}",
            $"The partitions of {topics} {Must} all be led by their preferred leader, the first replica.");
        var all = new List<(string Topic, PartitionSeen Partition)>();
        Source? source = null;
        foreach (var topic in check.Topics)
        {
            if (!Scene.TryRead(scene.Now.Topics, topic, expected, out var reading, out var unknown)) return unknown;
            if (reading.Value is not { } seen) return CheckVerdict.NoTopic(topic, expected, reading.Source);
            source ??= reading.Source;
            all.AddRange(seen.Partitions.Select(partition => (topic, partition)));
        }
        var off = all.Where(one => !IsLedByPreferred(one.Partition)).ToList();
        string names = Words.Few(off.Select(item => $"{item.Topic}-{item.Partition.Partition}"));
        var observed = off.Count == 0
            ? Words.Text("모든 파티션의 리더가 선호 리더입니다.", "Every partition is led by its preferred leader.")
            : Words.Text(
                $"{names} 파티션의 리더는 선호 리더가 아닙니다.",
                off.Count == 1
                    ? (Wording)$"Partition {names} is not led by its preferred leader."
                    : (Wording)$"Partitions {names} are not led by their preferred leaders.");
        var measured = all.Select(one => Subject.OfTopic(one.Topic, one.Partition.Partition)
            .Truth(Quantities.LedByPreferred, IsLedByPreferred(one.Partition), wanted: true));
        return CheckVerdict.OfShare(measured, expected, observed, source!);
    }

    private static bool IsLedByPreferred(PartitionSeen partition) => partition.Replicas is [var first, ..] && partition.Leader == first;
}
