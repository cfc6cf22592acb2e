using KafkaQuiz.Replays.LocalKafka;

namespace KafkaQuiz.Differential.Tests;

/// <summary>The suite's one skip.</summary>
[Trait("Category", "External")]
public sealed class RealKafkaIsThereTests
{
    [Fact]
    public void There_is_a_real_Kafka_to_compare_with() => Assert.SkipWhen(KafkaHome.Find(out var reason) is null, $"Questions and notes are not checked against Kafka: {reason}");
}
