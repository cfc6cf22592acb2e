using KafkaQuiz.Labs.Checks.Measuring;

namespace KafkaQuiz.Labs.Checks;

internal static class TopicConfigCheck
{
    /// <summary>Of a config that the cluster does not have: it is of another version, or not Apache Kafka. Which one was asked for is not told, as it may be the answer.</summary>
    public static NotGradable NotTold { get; } = new(NotGradableCause.NotTold, "DescribeConfigs");

    public static CheckVerdict Evaluate(TopicConfig check, Scene scene)
    {
        var owner = Words.Target(check.Topic);
        var expected = ConfigWords.Expected(owner, check.Key, check.Value, (int?)check.Source);
        expected = ConfigRange.AddTo(expected, check.Range, check.IsToFindOut);
        if (!Scene.TryRead(scene.Now.Configs, check.Topic, expected, out var reading, out var unknown)) return unknown;
        if (reading.Value is not { } configs) return CheckVerdict.NoTopic(check.Topic, expected, reading.Source);
        if (!configs.Entries.TryGetValue(check.Key, out var entry))
        {
            var fault = configs.Knows(check.Key, scene.Now.Form)
                ? NotTold
                : new NotGradable(NotGradableCause.NotCollected, $"{check.Topic}: configs");
            return CheckVerdict.Unknown(fault, expected, reading.Source);
        }
        var topic = Subject.OfTopic(check.Topic);
        var value = topic.Config(check.Key, entry.Value, check.Value, check.Range);
        var place = topic.Id(Quantities.ConfigSource(check.Key), entry.Source, (int?)check.Source);
        var observed = ConfigWords.Observed(owner, check.Key, entry);
        return CheckVerdict.Of([value, place is { IsMet: false } ? place : null], expected, observed, reading.Source);
    }
}
