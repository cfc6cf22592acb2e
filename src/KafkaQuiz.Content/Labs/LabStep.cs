namespace KafkaQuiz.Content.Labs;

/// <summary>
/// A step of a setup, a solution or another attempt: a closed vocabulary, one sealed record per step in <c>Labs/Steps</c>, each with its
/// reader beside it and one line in <see cref="StepForms"/>.
/// </summary>
public closed record LabStep
{
    /// <summary>True where a value stands in it that learners are to find out: it is never shown as a command.</summary>
    public bool HoldsSecret { get; init; }
}
