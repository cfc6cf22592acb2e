using KafkaQuiz.Content.Labs.Incidents;

namespace KafkaQuiz.Labs.Checks;

/// <summary>What can be said about a learner's diagnosis without knowing the true cause.</summary>
public static class IncidentDiagnosis
{
    /// <summary>A diagnosis is graded, and can no longer be changed, once both the cause and the evidence are saved.</summary>
    public static bool IsFinal(IReadOnlyDictionary<string, AnswerSeen> answers) =>
        answers.GetValueOrDefault(IncidentTasks.CauseAnswer) is { Text.Length: > 0 }
        && answers.GetValueOrDefault(IncidentTasks.EvidenceAnswer) is { Text.Length: > 0 };

    /// <summary>The numbers that the grader takes from the evidence, so that the learner can check them first.</summary>
    /// <param name="cause">The cause that the learner chose.</param>
    /// <param name="evidence">As typed.</param>
    /// <returns>Null if the evidence of that cause is a name.</returns>
    public static IReadOnlyList<string>? ReadNumbers(string cause, string evidence) => EvidenceNumbers.Read(cause, evidence);
}
