namespace KafkaQuiz.Console.Budgets;

/// <summary>What a learner's commands have lately cost the server, which decides whether the host paces them.</summary>
internal enum CpuDemand
{
    /// <summary>Ordinary commands and idle consumers. They are never paced.</summary>
    Low,

    /// <summary>The beginning of a computation. It runs at full speed unless the server is busy.</summary>
    Burst,

    /// <summary>A long computation. It is always paced.</summary>
    Sustained,
}
