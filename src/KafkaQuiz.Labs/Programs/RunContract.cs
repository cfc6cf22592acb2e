namespace KafkaQuiz.Labs.Programs;

/// <summary>The numbers that the pages of all programming labs promise.</summary>
public static class RunContract
{
    /// <summary>An order of at least this amount takes <see cref="SlowOrderTime"/> to process.</summary>
    public const int SlowAmount = 1_000_000;

    /// <summary>The header of a dead letter that states its reason.</summary>
    public const string ErrorHeader = "error";

    /// <summary>Accepted as well: Spring Kafka's <c>DeadLetterPublishingRecoverer</c> states the reason in it.</summary>
    internal const string SpringErrorHeader = "kafka_dlt-exception-message";

    /// <summary>From the program's first join, write or commit to the verdict.</summary>
    public static TimeSpan MaxDuration { get; } = TimeSpan.FromSeconds(88);

    /// <summary>How long the lab waits for the next result or commit.</summary>
    public static TimeSpan MaxSilence { get; } = TimeSpan.FromSeconds(15);

    /// <summary>How long an exercise waits for a commit or an aggregate. Kafka Streams writes both every 30 s.</summary>
    public static TimeSpan MaxCommitSilence { get; } = TimeSpan.FromSeconds(40);

    /// <summary>The time limit of a run. That of an exercise leaves room for every failure, and for a framework's defaults.</summary>
    public static TimeSpan TimeLimit(bool isExercise) => isExercise ? TimeSpan.FromSeconds(240) : MaxDuration;

    /// <summary>The processing time of a slow order.</summary>
    public static TimeSpan SlowOrderTime { get; } = TimeSpan.FromSeconds(9);

    /// <summary>The longest session and poll timeouts that <c>stays-in-group</c> accepts. Brokers allow no shorter session.</summary>
    public static TimeSpan MaxMemberTimeout { get; } = TimeSpan.FromSeconds(6);

    /// <summary>Whether a slow order cannot have been processed in this time. It allows for timers that fire a little early.</summary>
    public static bool IsTooQuickForSlowOrder(TimeSpan time) => time < SlowOrderTime - TimeSpan.FromMilliseconds(200);
}
