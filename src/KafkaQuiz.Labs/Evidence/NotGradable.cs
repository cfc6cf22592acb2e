using System.Text.Json.Serialization;
using KafkaQuiz.Content;

namespace KafkaQuiz.Labs.Evidence;

/// <summary>Why a cluster, or a part of it, could not be seen.</summary>
public enum NotGradableCause
{
    /// <summary>No cluster has been named yet.</summary>
    NoCluster,

    /// <summary>The practice cluster has no server that runs.</summary>
    NothingRuns,

    /// <summary>The practice cluster sleeps, as the learner works at others.</summary>
    Asleep,

    /// <summary>The name has no address.</summary>
    UnknownHost,

    /// <summary>Nothing listens there.</summary>
    Refused,

    /// <summary>No route, or the connection was cut.</summary>
    Unreachable,

    /// <summary>No answer in time.</summary>
    TimedOut,

    /// <summary>What listens there does not speak Kafka.</summary>
    NotKafka,

    /// <summary>TLS on one side only, or a certificate that is not trusted.</summary>
    Tls,

    /// <summary>SASL is missing, of another mechanism, or was refused.</summary>
    Sasl,

    /// <summary>The address is outside the networks that the server may connect to.</summary>
    NotAllowed,

    /// <summary>A broker advertises an address that cannot be used from here.</summary>
    AdvertisedAddress,

    /// <summary>The cluster's ACLs do not let the grader look.</summary>
    NotAuthorized,

    /// <summary>The group is handing out partitions at this moment.</summary>
    GroupRebalancing,

    /// <summary>The cluster has fewer live brokers than the lab needs.</summary>
    TooFewBrokers,

    /// <summary>There is more than the grader may read.</summary>
    TooMuch,

    /// <summary>Records are being read and the end is not reached yet; the next look goes on.</summary>
    StillReading,

    /// <summary>An answer was changed; it is judged after a short wait.</summary>
    AnswerWaits,

    /// <summary>The check counts from a task that is not done yet.</summary>
    TaskNotDone,

    /// <summary>The brokers are of a version that does not tell.</summary>
    NotTold,

    /// <summary>Only a practice cluster writes down what the check looks at.</summary>
    NoJournal,

    /// <summary>What the check needs was not collected: a fault of ours.</summary>
    NotCollected,

    /// <summary>The broker answered with another error.</summary>
    BrokerError,

    /// <summary>A programming lab has no finished run. The detail is its <see cref="Programs.RunState"/>.</summary>
    RunNotFinished,

    /// <summary>An address that has worked refuses connections.</summary>
    BrokerStopped,

    /// <summary>The learner's relay is not connected, or stalled during the snapshot.</summary>
    NoRelay,

    /// <summary>The relay does not forward to that address: the learner did not give it, and the cluster does not advertise it.</summary>
    RelayRefused,

    /// <summary>The relay, or this server, has as many relayed connections as it may.</summary>
    RelayBusy,

    /// <summary>The cluster refused the lab's topics or records.</summary>
    NotPrepared,

    /// <summary>The cluster has lost all its data since the lab's start, or is another one.</summary>
    ClusterReset,

    /// <summary>The lab needs a later Kafka. The detail is that release.</summary>
    VersionTooOld,

    /// <summary>The offsets topic is to have more replicas than there are brokers. The detail is the number of brokers.</summary>
    OffsetsTopicReplicas,

    /// <summary>No group coordinator is available, for another reason.</summary>
    NoCoordinator,

    /// <summary>The controller quorum has no leader.</summary>
    NoController,

    /// <summary>The quorum has another size than the lab needs. The detail is the size needed.</summary>
    QuorumSize,
}

/// <summary>An outcome of its own: no verdict about the learner's work, and no attempt used.</summary>
/// <param name="Cause">What kind.</param>
/// <param name="Detail">Address, topic, group or error that it is about; empty where there is none. Never a secret.</param>
public sealed record NotGradable(NotGradableCause Cause, string Detail = "")
{
    /// <summary>The right that is missing, as Kafka's documentation writes it: <c>Topic:Read</c>; null for none.</summary>
    public string? Right { get; init; }

    /// <summary>The cause in plain words, and what to do. Not stored: it follows from the rest, and its wording may get better.</summary>
    [JsonIgnore]
    public LocalizedText Message => NotGradableMessages.Of(this);

    /// <summary>It has no cause of its own, so that servers of earlier releases can read evidence that contains it.</summary>
    internal static NotGradable ControllerElection { get; } = new(NotGradableCause.BrokerError, "quorum: election in progress");
}
