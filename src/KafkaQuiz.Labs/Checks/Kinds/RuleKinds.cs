using KafkaQuiz.Content.Labs.Rules;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of everything on a cluster, whatever its name.</summary>
internal static class RuleKinds
{
    public static readonly CheckKind<FollowsRules> FollowsRules = new()
    {
        Evaluator = FollowsRulesCheck.Evaluate,
        Needs = (check, needs) =>
        {
            needs.Inventory = true;
            needs.Security |= check.ListRules().Any(rule => rule.Kind == RuleKind.NoWildcardAcls);
        },
        Subjects = null,

        // Repairing a prepared violation is work; not making one is none.
        Role = check => check.IncludesPrepared ? CheckRole.Goal : CheckRole.Condition,
        GivesAway = null,
    };
}
