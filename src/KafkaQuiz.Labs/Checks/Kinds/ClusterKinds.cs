using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of brokers, their disks and the controller quorum.</summary>
internal static class ClusterKinds
{
    public static readonly CheckKind<BrokerCount> BrokerCount = new()
    {
        Evaluator = BrokerCountCheck.Evaluate,
        Needs = null,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("brokers", (_, _) => true),
    };

    public static readonly CheckKind<LiveBrokers> LiveBrokers = new()
    {
        Evaluator = LiveBrokersCheck.Evaluate,
        Needs = null,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("brokers", (_, _) => true),
    };

    public static readonly CheckKind<ClusterId> ClusterId = new()
    {
        Evaluator = ClusterIdCheck.Evaluate,
        Needs = null,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<BrokerConfig> BrokerConfig = new()
    {
        Evaluator = BrokerConfigCheck.Evaluate,
        Requirement = RequirementWords.Describe,
        Needs = (check, needs) =>
        {
            if (check.ClusterDefault) needs.DefaultConfig(check.Key);
            else needs.BrokerConfig(check.Key);
        },
        Subjects = check => [CheckSubject.BrokerSetting(check.Key)],
        Role = _ => CheckRole.Goal,
        GivesAway = new("broker-config", (check, fact) => check.Key == fact.Key),
    };

    public static readonly CheckKind<FeatureLevel> FeatureLevel = new()
    {
        Evaluator = FeatureLevelCheck.Evaluate,
        Needs = (_, needs) => needs.NeedFeatures(),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("feature-level"),
    };

    public static readonly CheckKind<ClientQuota> ClientQuota = new()
    {
        Evaluator = ClientQuotaCheck.Evaluate,
        Needs = (check, needs) => needs.QuotaEntities.UnionWith(ClientQuotaCheck.ListEntities(check)),
        Subjects = null,
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<AdvertisedListeners> AdvertisedListeners = new()
    {
        Evaluator = AdvertisedListenersCheck.Evaluate,
        Needs = (_, needs) => needs.NeedListeners(),
        Subjects = null,
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<BootstrapServers> BootstrapServers = new()
    {
        Evaluator = BootstrapServersCheck.Evaluate,
        Needs = (_, needs) => needs.NeedServers(),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<Reassignments> Reassignments = new()
    {
        Evaluator = ReassignmentsCheck.Evaluate,
        Needs = (_, needs) => needs.NeedReassignments(),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<QuorumLeader> QuorumLeader = new()
    {
        Evaluator = QuorumLeaderCheck.Evaluate,
        Needs = (_, needs) => needs.NeedQuorum(),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("active-controller"),
    };

    public static readonly CheckKind<QuorumEpoch> QuorumEpoch = new()
    {
        Evaluator = QuorumEpochCheck.Evaluate,
        Needs = (_, needs) => needs.NeedQuorum(),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("quorum-epoch"),
    };

    public static readonly CheckKind<QuorumVoters> QuorumVoters = new()
    {
        Evaluator = QuorumVotersCheck.Evaluate,
        Needs = (_, needs) => needs.NeedQuorum(),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("voters"),
    };

    public static readonly CheckKind<LogDirs> LogDirs = new()
    {
        Evaluator = LogDirsCheck.Evaluate,
        Needs = (check, needs) => needs.LogDirsOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<ReplicaMoved> ReplicaMoved = new()
    {
        Evaluator = ReplicaMovedCheck.Evaluate,
        Needs = (check, needs) => needs.LogDirsOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };
}
