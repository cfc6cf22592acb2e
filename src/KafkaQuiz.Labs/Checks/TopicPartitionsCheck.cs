using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class TopicPartitionsCheck
{
    public static CheckVerdict Evaluate(TopicPartitions check, Scene scene)
    {
        var wanted = Words.Counted(check.Count, "개", "partition");
        var expected = Words.Text($"{check.Topic} 토픽에 파티션이 {Words.MustExist(check.Count)}", $"Topic {check.Topic} {Must} have {wanted.En}.");
        if (!Scene.TryRead(scene.Now.Topics, check.Topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } topic) return CheckVerdict.NoTopic(check.Topic, expected, reading.Source);
        var count = topic.Partitions.Count;
        var observed = Words.Text($"{check.Topic} 토픽의 파티션은 {count}개입니다.", $"Topic {check.Topic} has {Words.Many(count, "partition")}.");
        var measured = Subject.OfTopic(check.Topic).Number(Quantities.Partitions, count, check.Count);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
