using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of topics: their identity, partitions, replicas, leaders and settings.</summary>
internal static class TopicKinds
{
    public static readonly CheckKind<TopicExists> TopicExists = new()
    {
        Evaluator = TopicExistsCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = check => [CheckSubject.Layout(check.Topic)],
        Role = _ => CheckRole.GoalIfAlone,
        GivesAway = null,
    };

    public static readonly CheckKind<TopicCreated> TopicCreated = new()
    {
        Evaluator = SameTopicCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.Topic(check.Topic);
            if (check.AfterElection) needs.NeedQuorum();
        },
        Subjects = check => [CheckSubject.Layout(check.Topic)],
        Role = _ => CheckRole.GoalIfAlone,
        GivesAway = null,
    };

    public static readonly CheckKind<TopicDeleted> TopicDeleted = new()
    {
        Evaluator = SameTopicCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<SameTopic> SameTopic = new()
    {
        Evaluator = SameTopicCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<TopicPartitions> TopicPartitions = new()
    {
        Evaluator = TopicPartitionsCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = check => [CheckSubject.Layout(check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = new("partitions", (check, fact) => check.Topic == fact.Topic),
    };

    public static readonly CheckKind<ReplicationFactor> ReplicationFactor = new()
    {
        Evaluator = ReplicationFactorCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = check => [CheckSubject.Layout(check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<InSyncReplicas> InSyncReplicas = new()
    {
        Evaluator = InSyncReplicasCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("in-sync-replicas", (check, fact) => Giveaway.Covers(check.Topic, check.Partition, fact)),
    };

    public static readonly CheckKind<OfflineReplicas> OfflineReplicas = new()
    {
        Evaluator = OfflineReplicasCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<EligibleLeaderReplicas> EligibleLeaderReplicas = new()
    {
        Evaluator = EligibleLeaderReplicasCheck.Evaluate,
        Needs = (check, needs) => needs.EligibleOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<PartitionLeader> PartitionLeader = new()
    {
        Evaluator = PartitionLeaderCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = check => [CheckSubject.Layout(check.Topic)],
        Role = check => check.Broker is not null || check.SameAsStart == false ? CheckRole.Goal : CheckRole.Condition,
        GivesAway = new("partition-leader"),
    };

    public static readonly CheckKind<PreferredLeaders> PreferredLeaders = new()
    {
        Evaluator = PreferredLeadersCheck.Evaluate,
        Needs = (check, needs) =>
        {
            foreach (string topic in check.Topics) needs.Topic(topic);
        },
        Subjects = check => [.. check.Topics.Select(CheckSubject.Layout)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<LeaderEpoch> LeaderEpoch = new()
    {
        Evaluator = LeaderEpochCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("leader-epoch"),
    };

    public static readonly CheckKind<ReplicasOnBroker> ReplicasOnBroker = new()
    {
        Evaluator = ReplicasOnBrokerCheck.Evaluate,
        Needs = (check, needs) =>
        {
            foreach (string topic in check.Topics) needs.Topic(topic);
        },
        Subjects = check => [.. check.Topics.Select(CheckSubject.Layout)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<ReplicaRacks> ReplicaRacks = new()
    {
        Evaluator = ReplicaRacksCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = check => [CheckSubject.Layout(check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<PartitionReplicas> PartitionReplicas = new()
    {
        Evaluator = PartitionReplicasCheck.Evaluate,
        Needs = (check, needs) => needs.Topic(check.Topic),
        Subjects = check => [CheckSubject.Layout(check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = new("preferred-leader"),
    };

    public static readonly CheckKind<TopicConfig> TopicConfig = new()
    {
        Evaluator = TopicConfigCheck.Evaluate,
        Requirement = RequirementWords.Describe,
        Needs = (check, needs) => needs.ConfigOf(check.Topic, check.Key),
        Subjects = check => [CheckSubject.TopicSetting(check.Topic, check.Key)],
        Role = _ => CheckRole.Goal,
        GivesAway = new("topic-config", (check, fact) => check.Topic == fact.Topic && check.Key == fact.Key),
    };
}
