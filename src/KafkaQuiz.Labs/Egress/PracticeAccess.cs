namespace KafkaQuiz.Labs.Egress;

/// <summary>The grader's privileges on one practice machine. Its text form does not show the key.</summary>
public sealed class PracticeAccess
{
    internal PracticeAccess(string key, Func<IReadOnlyList<LabUser>, Task<SecuritySeen?>> readSecurityAsync) =>
        (Key, ReadSecurityAsync) = (key, readSecurityAsync);

    /// <inheritdoc cref="Protocol.Client.KafkaClientOptions.GraderKey"/>
    internal string Key { get; }

    /// <summary>Takes the users that the lab declared. Gives null while the machine has no cluster.</summary>
    internal Func<IReadOnlyList<LabUser>, Task<SecuritySeen?>> ReadSecurityAsync { get; }
}
