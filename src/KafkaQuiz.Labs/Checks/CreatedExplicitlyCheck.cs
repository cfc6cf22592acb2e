using KafkaQuiz.Basics;
using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

internal static class CreatedExplicitlyCheck
{
    public static CheckVerdict Evaluate(CreatedExplicitly check, Scene scene)
    {
        string topic = check.Topic;
        var expected = Words.Text(
            $"{topic} 토픽은 자동 생성에 맡기지 말고 직접 만들어{Must}", $"Topic {topic} {Must} be created explicitly, not auto-created.");
        if (!JournalChecks.TryRead(scene, null, null, expected, out var events, out var source, out var unknown)) return unknown;
        if (!Scene.TryRead(scene.Now.Topics, topic, expected, out var reading, out unknown)) return unknown;
        if (reading.Value is null) return CheckVerdict.NoTopic(topic, expected, reading.Source);

        bool isAutoCreated = IsAutoCreated(events, topic);
        var observed = isAutoCreated
            ? Words.Text(
                $"{topic} 토픽이 자동 생성되었습니다. 프로듀서와 컨슈머를 멈추고 토픽을 삭제한 뒤 직접 만드세요.",
                $"Topic {topic} was auto-created. Stop its producers and consumers, delete it, and then create it yourself.")
            : Words.Text($"{topic} 토픽을 직접 만들었습니다.", $"Topic {topic} was created explicitly.");
        var measured = Subject.OfTopic(topic).Truth(Quantities.AutoCreated, isAutoCreated, wanted: false);
        return CheckVerdict.Of(measured, expected, observed, source);
    }

    /// <summary>Only the latest creation counts. An automatic one is noted as <c>created</c>, then <c>auto-created</c>.</summary>
    public static bool IsAutoCreated(IEnumerable<JournalEvent> events, string topic)
    {
        var creation = events.LastOrDefault(entry =>
            entry is { Kind: JournalKind.Topic, What: "created" or "auto-created" } && entry.Topic == topic);
        return creation?.What == "auto-created";
    }
}
