using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of a running application: the learner's program, or the simulated service of an incident.</summary>
internal static class ApplicationKinds
{
    public static readonly CheckKind<ProgramRuleCheck> ProgramRuleCheck = new()
    {
        Evaluator = ProgramRuleGrading.Evaluate,
        Needs = (_, needs) => needs.Program = true,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<RecoveryCheck> RecoveryCheck = new()
    {
        Evaluator = IncidentChecks.Evaluate,
        Needs = null,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<NoDamageCheck> NoDamageCheck = new()
    {
        Evaluator = IncidentChecks.Evaluate,
        Needs = null,
        Subjects = null,
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<DiagnosisCheck> DiagnosisCheck = new()
    {
        Evaluator = IncidentChecks.Evaluate,
        Needs = null,
        Subjects = check => [.. check.Answers.Select(CheckSubject.Answer)],
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };
}
