namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>A question or task of one learner, as it was saved.</summary>
/// <param name="Key">Id of the question or task.</param>
/// <param name="FirstAt">When it was answered or done first; null while it was not.</param>
/// <param name="LastAt">When that last changed; null while it was not.</param>
/// <param name="Cell">What came of it; <see cref="LiveCell.Open"/> while there is nothing.</param>
internal sealed record LiveStep(string Key, DateTimeOffset? FirstAt, DateTimeOffset? LastAt, LiveCell Cell);

/// <summary>What a learner has done for an assignment.</summary>
/// <param name="Learner">Who, and since when.</param>
/// <param name="Steps">In the order in which this learner is asked; none before anything was begun.</param>
/// <param name="IsFinished">Handed in, out of time, or all tasks done.</param>
internal sealed record LiveWork(LiveLearner Learner, IReadOnlyList<LiveStep> Steps, bool IsFinished)
{
    /// <inheritdoc cref="LiveRow.EndedBy"/>
    public PracticalExamEnd? EndedBy { get; init; }
}
