namespace KafkaQuiz.Practice.Applications;

/// <summary>The reason for <see cref="ServiceSymptom.Fragile"/>. Saved by its number, so new ones go last.</summary>
internal enum ServiceFragility
{
    NoController,
    ReplicaOutOfSync,
    InternalReplicaOutOfSync,
    FewerReplicas,
    LowerMinIsr,
}
