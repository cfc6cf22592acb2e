namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks that are made of others. Their parts have the needs, subjects and goals.</summary>
internal static class LogicKinds
{
    public static readonly CheckKind<AllOf> AllOf = new()
    {
        Evaluator = CombinedChecks.All,
        Requirement = RequirementWords.Describe,
        Needs = null,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<AnyOf> AnyOf = new()
    {
        Evaluator = CombinedChecks.Any,
        Requirement = RequirementWords.Describe,
        Needs = null,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<Not> Not = new()
    {
        Evaluator = CombinedChecks.Negate,
        Needs = null,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };
}
