using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of how the work was done, which a practice cluster's journal records.</summary>
internal static class JournalKinds
{
    public static readonly CheckKind<GroupRead> GroupRead = new()
    {
        Evaluator = (check, scene) => CommitHistoryCheck.Evaluate(check, scene)
            ?? Waive(check, scene)
            ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) =>
        {
            needs.JournalOf(check.Topic);
            if (check.FromStart) needs.OffsetsOf(check.Topic);
            if (check is { Since: null, IsAnyConsumer: false }) needs.CommitHistoryOf(check.Group, check.Topic);
            if (JournalChecks.Places(check) is { } places) needs.Ask(places);
        },
        Subjects = check => [CheckSubject.GroupOffsets(check.Group, check.Topic)],
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<CommitBy> CommitBy = new()
    {
        Evaluator = (check, scene) => (check.FromStart ? CommitHistoryCheck.Evaluate(check, scene) : null)
            ?? Waive(check, scene)
            ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) =>
        {
            needs.JournalOf(check.Topic);
            if (check.FromStart) needs.CommitHistoryOf(check.Group, check.Topic);
        },
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<OffsetReset> OffsetReset = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? OffsetResetCheck.Evaluate(check, scene),
        Requirement = RequirementWords.Describe,
        Needs = (check, needs) => needs.JournalOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<CommitAfter> CommitAfter = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) =>
        {
            needs.JournalOf(check.Topic);
            needs.JournalOf(check.Results);
        },
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<CreationStalled> CreationStalled = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) => needs.JournalOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<CreatedAfterFailover> CreatedAfterFailover = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) => needs.JournalOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<TopicInherited> TopicInherited = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) => needs.JournalOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<CreatedExplicitly> CreatedExplicitly = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? CreatedExplicitlyCheck.Evaluate(check, scene),
        Needs = (check, needs) =>
        {
            needs.Topic(check.Topic);
            needs.JournalOf(check.Topic);
        },
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<ChangedInPlace> ChangedInPlace = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? ActionChecks.Evaluate(check, scene),
        Needs = (check, needs) => needs.JournalOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<InOrder> InOrder = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? ActionChecks.Evaluate(check, scene),
        Needs = (check, needs) => needs.JournalOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<RecordsSent> RecordsSent = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) =>
        {
            needs.JournalOf(check.Topic);
            if (JournalChecks.Places(check) is { } places) needs.Ask(places);
        },
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<RecordsDeleted> RecordsDeleted = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) => needs.JournalOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<LeaderElected> LeaderElected = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (check, needs) => needs.JournalOf(check.Topic),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<BrokerEvent> BrokerEvent = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (_, needs) => needs.JournalOf(null),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<TransactionEnded> TransactionEnded = new()
    {
        Evaluator = (check, scene) => Waive(check, scene) ?? JournalChecks.Evaluate(check, scene),
        Needs = (_, needs) => needs.JournalOf(null),
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    /// <summary>A check with <c>if-known</c> holds on a cluster that keeps no journal.</summary>
    private static CheckVerdict? Waive(JournalCheck check, Scene scene) => check.IfKnown ? JournalChecks.NotKept(scene) : null;
}
