using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>Checks of typed answers. Their verdicts quote only the learner.</summary>
internal static class AnswerKinds
{
    public static readonly CheckKind<AnswerGiven> AnswerGiven = new()
    {
        Evaluator = AnswerChecks.Evaluate,
        Needs = null,
        Subjects = check => [.. check.Answers.Select(CheckSubject.Answer)],
        Role = _ => CheckRole.Condition,
        GivesAway = null,
    };

    public static readonly CheckKind<AnswerText> AnswerText = new()
    {
        Evaluator = AnswerChecks.Evaluate,
        Needs = null,
        Subjects = check => [.. check.Answers.Select(CheckSubject.Answer)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<AnswerNumber> AnswerNumber = new()
    {
        Evaluator = AnswerChecks.Evaluate,
        Needs = null,
        Subjects = check => [.. check.Answers.Select(CheckSubject.Answer)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };

    public static readonly CheckKind<AnswerFact> AnswerFact = new()
    {
        Evaluator = AnswerChecks.Evaluate,
        Needs = (check, needs) => FactReading.Add(check.Fact, needs),
        Subjects = check => [.. check.Answers.Select(CheckSubject.Answer)],
        Role = _ => CheckRole.Goal,
        GivesAway = null,
    };
}
