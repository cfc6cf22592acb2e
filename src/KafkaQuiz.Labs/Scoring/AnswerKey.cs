namespace KafkaQuiz.Labs.Scoring;

/// <summary>Judges one answer by the checks that are about it, although a task may grade several together.</summary>
internal static class AnswerKey
{
    public static bool IsRight(Lab lab, string answerId, ConditionCache conditions) => Judge(lab, answerId, conditions.Holds) == true;

    /// <param name="lab">Has the checks.</param>
    /// <param name="answerId">The answer to judge.</param>
    /// <param name="accepts">Decides one comparison of that answer.</param>
    /// <returns>Null if no task compares the answer with anything.</returns>
    public static bool? Judge(Lab lab, string answerId, Func<Check, bool> accepts) =>
        JudgeAll(lab.Tasks.Select(task => task.Check), answerId, accepts);

    /// <returns>Null if the check does not compare the answer with anything.</returns>
    public static bool? Judge(Check check, string answerId, Func<Check, bool> accepts) => check switch
    {
        AllOf all => JudgeAll(all.Parts, answerId, accepts),
        AnyOf any => JudgeEach(any.Parts, answerId, accepts) is { Count: > 0 } results ? results.Contains(true) : null,
        AnswerNumber or AnswerFact or AnswerText when check.Answers.Contains(answerId) => accepts(check),
        _ => null,
    };

    private static bool? JudgeAll(IEnumerable<Check> checks, string answerId, Func<Check, bool> accepts) =>
        JudgeEach(checks, answerId, accepts) is { Count: > 0 } results ? !results.Contains(false) : null;

    private static List<bool> JudgeEach(IEnumerable<Check> checks, string answerId, Func<Check, bool> accepts) =>
        [.. checks.Select(check => Judge(check, answerId, accepts)).OfType<bool>()];
}
