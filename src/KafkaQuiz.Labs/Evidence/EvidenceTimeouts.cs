namespace KafkaQuiz.Labs.Evidence;

/// <summary>How long the grader waits for a cluster.</summary>
/// <param name="Request">For one request, and for each step of opening a connection.</param>
/// <param name="Collection">For a whole collection.</param>
public sealed record EvidenceTimeouts(TimeSpan Request, TimeSpan Collection)
{
    public static EvidenceTimeouts Default { get; } = new(EvidenceLimits.Request, EvidenceLimits.Collection);
}
