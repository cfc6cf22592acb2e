namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of users and their permissions.</summary>
internal static class SecurityKinds
{
    public static readonly CheckKind<Access> Access = new()
    {
        Evaluator = AccessCheck.Evaluate,
        Needs = (_, needs) => needs.Security = true,
        Subjects = null,
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<LoggedIn> LoggedIn = new()
    {
        Evaluator = UserChecks.Evaluate,
        Needs = (_, needs) => needs.Security = true,
        Subjects = null,
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<UserPassword> UserPassword = new()
    {
        Evaluator = UserChecks.Evaluate,
        Needs = (_, needs) => needs.Security = true,
        Subjects = null,
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };
}
