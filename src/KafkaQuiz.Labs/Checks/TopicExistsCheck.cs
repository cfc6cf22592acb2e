using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class TopicExistsCheck
{
    public static CheckVerdict Evaluate(TopicExists check, Scene scene)
    {
        var expected = Words.Text($"{check.Topic} 토픽이 있어{Must}", $"Topic {check.Topic} {Must} exist.");
        if (!Scene.TryRead(scene.Now.Topics, check.Topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is null) return CheckVerdict.NoTopic(check.Topic, expected, reading.Source);

        var exists = Words.Text($"{check.Topic} 토픽이 있습니다.", $"Topic {check.Topic} exists.");
        return CheckVerdict.Of(Subject.OfTopic(check.Topic).Truth(Quantities.Exists, true, wanted: true), expected, exists, reading.Source);
    }
}
