namespace KafkaQuiz.Labs.CleanUp;

/// <summary>A lab session whose traces are looked for.</summary>
/// <param name="Session">Its id.</param>
/// <param name="Lab">With the session's variables.</param>
/// <param name="Baseline">The cluster at its start. Without it, no setting is restored.</param>
public sealed record PastAttempt(Guid Session, Lab Lab, ClusterEvidence? Baseline);

/// <summary>In the order in which they are cleaned up.</summary>
public enum LeftoverKind
{
    Setting,
    Group,
    Topic,
}

/// <summary>Something that a lab has left on a cluster.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Name">Of the topic or group, or the setting's key.</param>
/// <param name="Attempt">The attempt that made it.</param>
public sealed record Leftover(LeftoverKind Kind, string Name, PastAttempt Attempt)
{
    /// <summary>A group's coordinator, or the broker that has the setting; null for a topic or a cluster-wide default.</summary>
    public int? Broker { get; init; }

    /// <summary>The setting's value before the lab; null if it was not set.</summary>
    public string? OriginalValue { get; init; }
}
