using KafkaQuiz.Labs.Checks.Measuring;
using static KafkaQuiz.Labs.Checks.Modal;

namespace KafkaQuiz.Labs.Checks;

/// <summary>A topic by its identity: <c>same-topic</c>, <c>topic-created</c>, <c>topic-deleted</c>.</summary>
internal static class SameTopicCheck
{
    public static CheckVerdict Evaluate(SameTopic check, Scene scene) => Evaluate(
        check.Topic,
        Words.Text($"{check.Topic} 토픽은 삭제하지 말고 그대로 유지해{Must}", $"Topic {check.Topic} {Must} be kept, not deleted or recreated."),
        scene,
        (then, now) => then is not null && now is not null ? !now.IsAnotherThan(then) : false,
        afterLoss: new(
            "원래 토픽은 되살릴 수 없어 이번 시도에서는 통과할 수 없습니다.", "The original cannot be restored, so this run can no longer pass."));

    public static CheckVerdict Evaluate(TopicCreated check, Scene scene)
    {
        string name = check.Topic;
        var expected = check.AfterElection
            ? Words.Text($"새 컨트롤러가 선출된 뒤에 {name} 토픽을 만들어{Must}", $"Topic {name} {Must} be created after a new controller is elected.")
            : Words.Text($"실습을 시작한 뒤 {name} 토픽을 만들어{Must}", $"Topic {name} {Must} have been created during the lab.");
        var reading = scene.Now.Topics.GetValueOrDefault(name);
        if (check.AfterElection && reading?.Value is { } topic && scene.EarlyTopics?.Contains(topic.Id) == true)
        {
            var observed = Words.Text($"{name} 토픽은 선출 전부터 있었습니다.", $"Topic {name} already existed before the election.");
            var early = Subject.OfTopic(name).Condition(Quantities.Identity, "early", isMet: false);
            return CheckVerdict.Of(early, expected, observed, reading.Source);
        }

        return Evaluate(
            name, expected, scene, (then, now) => now is not null && then is not null ? now.IsAnotherThan(then) : now is not null);
    }

    public static CheckVerdict Evaluate(TopicDeleted check, Scene scene) => Evaluate(
        check.Topic,
        Words.Text($"{check.Topic} 토픽을 삭제하고, 다시 생기지 않게 해{Must}", $"Topic {check.Topic} {Must} be deleted and stay deleted."),
        scene,
        (then, now) => then is not null && now is null);

    private static CheckVerdict Evaluate(
        string topic, Phrase expected, Scene scene, Func<TopicSeen?, TopicSeen?, bool?> asked, Phrase? afterLoss = null)
    {
        if (!Scene.TryRead(scene.Now.Topics, topic, expected, out var reading, out var unknown)) return unknown;
        if (!scene.TryFrom(Since.Start, topic, expected, reading.Source, out var from, out unknown)) return unknown;
        if (!from.Topics.TryGetValue(topic, out var before) || before.Fault is not null)
            return CheckVerdict.Unknown(before?.Fault ?? new NotGradable(NotGradableCause.NotCollected, $"baseline of {topic}"), expected, reading.Source);
        if (asked(before.Value, reading.Value) is not { } holds) return CheckVerdict.Unknown(new NotGradable(NotGradableCause.NotTold, $"{topic}: topic id"), expected, reading.Source);
        var (identity, observed) = (before.Value, reading.Value) switch
        {
            (null, null) => ((string?)null, Words.NoTopic(topic)),
            (null, _) => ("created", Words.Text($"{topic} 토픽은 실습을 시작한 뒤에 만들어졌습니다.", $"Topic {topic} was created during the lab.")),
            (_, null) => ("deleted", Words.Text($"{topic} 토픽이 삭제되었습니다.", $"Topic {topic} has been deleted.")),
            (_, { HasId: false }) => ("present", Words.Text($"{topic} 토픽이 있습니다.", $"Topic {topic} exists.")),
            var (then, now) when then.Id == now.Id =>
                ("original", Words.Text($"처음부터 있던 {topic} 토픽이 그대로 있습니다.", $"The original topic {topic} still exists.")),
            _ => ("recreated", Words.Text($"{topic} 토픽이 삭제된 뒤 다시 만들어졌습니다.", $"Topic {topic} has been deleted and recreated.")),
        };
        var measured = Subject.OfTopic(topic).Condition(identity is null ? Quantities.Exists : Quantities.Identity, identity, holds);
        if (!holds && before.Value is not null && afterLoss is not null) observed = Words.Join(observed, afterLoss);
        return CheckVerdict.Of(measured, expected, observed, reading.Source);
    }
}
