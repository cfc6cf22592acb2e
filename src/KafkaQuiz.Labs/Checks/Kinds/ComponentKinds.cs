using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of the state that Kafka Connect and schema registries keep in topics.</summary>
internal static class ComponentKinds
{
    public static readonly CheckKind<ConnectorState> ConnectorState = new()
    {
        Evaluator = ConnectorStateCheck.Evaluate,
        Needs = (check, needs) => needs.Ask(ConnectorStateCheck.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic, check.Connector)],
        Role = check => check.Is.Contains(Content.Labs.Checks.ConnectorState.Absent) ? CheckRole.Condition : CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<ConnectorConfig> ConnectorConfig = new()
    {
        Evaluator = ConnectorConfigCheck.Evaluate,
        Needs = (check, needs) => needs.Ask(ConnectorConfigCheck.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic, check.Connector)],
        Role = check => check.Settings.Any(setting => setting.Exists) ? CheckRole.Goal : CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<SubjectVersions> SubjectVersions = new()
    {
        Evaluator = SubjectChecks.Evaluate,
        Needs = (check, needs) => needs.Ask(SubjectChecks.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic, check.Subject)],
        Role = check => CheckRoles.ForCount(check.Count),
        GivesAway = null,
    };

    public static readonly CheckKind<SubjectCompatibility> SubjectCompatibility = new()
    {
        Evaluator = SubjectChecks.Evaluate,
        Needs = (check, needs) => needs.Ask(SubjectChecks.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic, check.Subject)],
        Role = check => check.Is.Contains("backward") ? CheckRole.Condition : CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<SubjectSchema> SubjectSchema = new()
    {
        Evaluator = SubjectChecks.Evaluate,
        Needs = (check, needs) => needs.Ask(SubjectChecks.Question(check)),
        Subjects = check => [CheckSubject.Records(check.Topic, check.Subject)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };
}
