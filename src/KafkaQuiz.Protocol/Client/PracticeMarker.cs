namespace KafkaQuiz.Protocol.Client;

/// <summary>
/// How a grader tells a practice cluster from Apache Kafka. To a client of this software name, and to no other, a practice cluster lists
/// one more supported feature in its ApiVersions response. Kafka's own tools therefore print what they print for a real cluster.
/// </summary>
public static class PracticeMarker
{
    /// <summary>The <c>ClientSoftwareName</c> that asks.</summary>
    public const string ClientSoftwareName = "kafkaquiz-grader";

    /// <summary>The feature that only a practice cluster supports.</summary>
    public const string Feature = "kafkaquiz.practice";
}
