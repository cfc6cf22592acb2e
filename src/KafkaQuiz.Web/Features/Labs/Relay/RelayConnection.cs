using System.Collections.Concurrent;
using KafkaQuiz.Labs.Egress;
using KafkaQuiz.Labs.Relay;

namespace KafkaQuiz.Web.Features.Labs.Relay;

/// <summary>A relay that is connected to this node.</summary>
/// <param name="id">Distinguishes it from the learner's earlier and later connections.</param>
/// <param name="link">Carries the Kafka connections.</param>
/// <param name="bootstrap">The addresses that the learner gave it, as their own computer knows them.</param>
internal sealed class RelayConnection(Guid id, RelayLink link, IReadOnlyList<HostPort> bootstrap)
{
    public Guid Id => id;

    public RelayLink Link => link;

    /// <summary>The relay could not look for containers, because the learner may not use Docker.</summary>
    public bool IsEngineDenied { get; init; }

    /// <summary>Without TLS and SASL, which the relay adds.</summary>
    public ClusterTarget Target { get; } = new(bootstrap);

    /// <summary>For each session that is not ready yet, what its last connection check found.</summary>
    public ConcurrentDictionary<Guid, RelayProblem> Problems { get; } = new();
}
