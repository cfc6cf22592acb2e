using System.Text.Json.Serialization;
using KafkaQuiz.Content.Labs.Incidents;

namespace KafkaQuiz.Labs.Evidence;

/// <summary>How the simulated service of an incident is doing.</summary>
/// <param name="Symptoms">Empty while it is healthy.</param>
/// <param name="HealthyFor">Cluster time without a symptom or its cause.</param>
/// <param name="Waiting">Events that are not processed yet.</param>
/// <param name="LongestWait">The age of the oldest of them.</param>
/// <param name="Damage">What was harmed since the ticket.</param>
/// <param name="Facts">What was true when the ticket was opened. A diagnosis quotes one of them.</param>
/// <param name="HasEnded">The simulation has reached its time limit.</param>
public sealed record IncidentSeen(
    IReadOnlyList<IncidentSymptom> Symptoms,
    TimeSpan HealthyFor,
    int Waiting,
    TimeSpan LongestWait,
    IReadOnlyList<DamageSeen> Damage,
    IReadOnlyDictionary<string, IReadOnlyList<string>> Facts,
    bool HasEnded)
{
    /// <summary>The irreversible or risky changes that are in force. Empty in evidence from before they were recorded.</summary>
    public IReadOnlyList<IncidentRisk> Risks { get; init; } = [];

    /// <summary>The latest symptom, even if it is absent now; null if none was recorded.</summary>
    public SymptomSeen? LastSymptom { get; init; }

    /// <summary>The reason for the latest <see cref="IncidentSymptom.Fragile"/>; null if none was recorded.</summary>
    public IncidentFragility? Fragility { get; init; }

    /// <summary>The settings or the traffic that caused the incident are still in force, with or without a symptom.</summary>
    public bool CauseRemains { get; init; }

    /// <summary>The learner has applied a known remedy for the cause, whether or not it went far enough.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasRemedy { get; init; }

    /// <summary>The most events that have waited at once since the ticket; 0 in evidence from before that was recorded.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int MaxWaiting { get; init; }

    /// <summary>Grows with every change of the learner's. It dates their work, and no verdict depends on it, so it is not stored.</summary>
    [JsonIgnore]
    public int ChangeCount { get; init; }
}

/// <summary>The history of a symptom.</summary>
/// <param name="Ago">Cluster time since it was last seen.</param>
/// <param name="Recurrences">How often it has come back since the ticket.</param>
/// <param name="ExpiredEvents">The events that retention has deleted unprocessed since the ticket.</param>
public sealed record SymptomSeen(IncidentSymptom Kind, TimeSpan Ago, int Recurrences, int ExpiredEvents);

/// <summary>One kind of damage, with the number of affected events where they are counted.</summary>
public sealed record DamageSeen(IncidentDamage Kind, int Events)
{
    /// <summary>Whether nothing that the learner does can undo it.</summary>
    public bool IsPermanent() => Kind is not (IncidentDamage.Skipped or IncidentDamage.RetentionShortened);
}

/// <summary>A way in which the service is unhealthy.</summary>
public enum IncidentSymptom
{
    Delayed,
    Duplicates,
    OutOfOrder,
    Missing,

    /// <summary>Replicas are missing or out of sync, or there is no active controller.</summary>
    Fragile,
}

/// <summary>Why a service that processes its events would not survive the failures that it used to.</summary>
public enum IncidentFragility
{
    NoController,
    ReplicaOutOfSync,

    /// <summary>Only internal topics have a replica that is out of sync.</summary>
    InternalReplicaOutOfSync,

    /// <summary>A producer writes to a topic with fewer replicas than the service's had.</summary>
    FewerReplicas,

    /// <summary>A producer writes to another topic, with a lower <c>min.insync.replicas</c>.</summary>
    LowerMinIsr,
}

/// <summary>Harm that was done after the ticket was opened.</summary>
public enum IncidentDamage
{
    Skipped,
    Destroyed,
    Replayed,
    TopicDeleted,
    MinIsrLowered,
    AcksLowered,
    UncleanElectionEnabled,
    ReplicasRemoved,

    /// <summary>Processed events that the topic should still hold are on no replica.</summary>
    HistoryLost,

    /// <summary>The topic keeps less than at the ticket. Restoring the setting undoes this.</summary>
    RetentionShortened,
}
