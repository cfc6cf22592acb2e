using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of consumer groups: their offsets and their members.</summary>
internal static class GroupKinds
{
    public static readonly CheckKind<CommittedOffset> CommittedOffset = new()
    {
        Evaluator = CommittedOffsetCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.CommitsOf(check.Group);
            needs.Topic(check.Topic);
        },
        Subjects = check => [CheckSubject.GroupOffsets(check.Group, check.Topic)],
        Role = check => CheckRoles.ForCount(check.Offset),
        GivesAway = new(
            "committed-offset", (check, fact) => check.Group == fact.Group && Giveaway.Covers(check.Topic, check.Partition, fact)),
    };

    public static readonly CheckKind<CommittedPosition> CommittedPosition = new()
    {
        Evaluator = CommittedPositionCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.CommitsOf(check.Group);
            if (check.At == LogPlace.Time) needs.OffsetAt(check.Topic, check.Time);
            else needs.OffsetsOf(check.Topic);
            if (check.OrEarlier != EarlierPosition.None) needs.JournalOf(check.Topic);
        },
        Subjects = check => [CheckSubject.GroupOffsets(check.Group, check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = new(
            "committed-offset", (check, fact) => check.Group == fact.Group && Giveaway.Covers(check.Topic, check.Partition, fact)),
    };

    public static readonly CheckKind<GroupLag> GroupLag = new()
    {
        Evaluator = GroupLagCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.CommitsOf(check.Group);
            needs.OffsetsOf(check.Topic);
        },
        Subjects = check => [CheckSubject.GroupOffsets(check.Group, check.Topic)],
        Role = _ => CheckRole.Goal,
        GivesAway = new("group-lag"),
    };

    public static readonly CheckKind<GroupExists> GroupExists = new()
    {
        Evaluator = GroupExistsCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.Group(check.Group);
            needs.CommitsOf(check.Group);
        },
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<GroupState> GroupState = new()
    {
        Evaluator = GroupStateCheck.Evaluate,
        Needs = (check, needs) => needs.Group(check.Group),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<GroupType> GroupType = new()
    {
        Evaluator = GroupTypeCheck.Evaluate,
        Needs = (check, needs) => needs.Group(check.Group),
        Subjects = check => [CheckSubject.GroupMembers(check.Group)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<GroupProtocol> GroupProtocol = new()
    {
        Evaluator = GroupProtocolCheck.Evaluate,
        Needs = (check, needs) => needs.Group(check.Group),
        Subjects = check => [CheckSubject.GroupMembers(check.Group)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<GroupCoordinator> GroupCoordinator = new()
    {
        Evaluator = GroupCoordinatorCheck.Evaluate,
        Needs = (check, needs) => needs.CoordinatorOf(check.Group),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = new("coordinator"),
    };

    public static readonly CheckKind<GroupMembers> GroupMembers = new()
    {
        Evaluator = GroupMembersCheck.Evaluate,
        Needs = (check, needs) => needs.Group(check.Group),
        Subjects = check => [CheckSubject.GroupMembers(check.Group)],
        Role = check => CheckRoles.ForCount(check.Count),
        GivesAway = null,
    };

    public static readonly CheckKind<GroupAssignment> GroupAssignment = new()
    {
        Evaluator = GroupAssignmentCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.Group(check.Group);
            needs.Topic(check.Topic);
        },
        Subjects = check => [CheckSubject.GroupMembers(check.Group)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };
}
