namespace KafkaQuiz.Labs.Relay;

/// <summary>What the relay was downloaded for. The Python program reads these names.</summary>
public enum RelayPurpose
{
    /// <summary>A lab on the learner's usual Kafka.</summary>
    OwnCluster,

    /// <summary>A lab with ports of its own. The relay looks for the usual Kafka only when a later lab needs it.</summary>
    LabPorts,

    /// <summary>The tunnel from the learner's tools to a practice cluster.</summary>
    PracticeCluster,
}
