namespace KafkaQuiz.Content.Labs.Incidents;

/// <summary>An irreversible or risky change. It costs points unless it is a remedy for the incident's cause.</summary>
public enum IncidentRisk
{
    /// <summary>The service's topic has more partitions. They cannot be removed, and keys have moved.</summary>
    PartitionsAdded,

    /// <summary>A replica of the service's topic was deleted from a disk.</summary>
    ReplicasWiped,

    /// <summary>The consumer drops the records that it cannot process.</summary>
    ErrorsSkipped,

    /// <summary>A producer has another key or partitioner.</summary>
    PartitioningChanged,

    /// <summary>The topic or a producer accepts larger records.</summary>
    SizeLimitRaised,

    /// <summary>The group takes longer to notice a consumer that hangs or has died.</summary>
    TimeoutRaised,
}
