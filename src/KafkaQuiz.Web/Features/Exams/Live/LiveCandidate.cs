using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Data.Classes.Exams;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>What a row shows of an <see cref="ExamCandidate"/>. It holds only values, so an unchanged row is not sent again.</summary>
/// <param name="Status">Where they are with their sitting.</param>
/// <param name="End">When the attempt in progress ends, and why.</param>
internal sealed record LiveCandidate(WorkState Status, AttemptEnd? End)
{
    /// <inheritdoc cref="ExamCandidate.NeedsApproval"/>
    public bool NeedsApproval { get; init; }

    /// <summary>Whether that is only because they joined after the exam had opened.</summary>
    internal bool HasJoinedLate { get; init; }

    /// <summary>The last time that they were turned away, unless they have got in since.</summary>
    public ExamRefusal? Refusal { get; init; }

    /// <inheritdoc cref="AssignmentStanding.IsAdmitted"/>
    public bool IsAdmitted { get; init; }

    /// <summary>False for a roster entry whose person has not joined.</summary>
    public bool HasAccount { get; init; }

    /// <summary>False if the exam is limited to a section that the account gets only with its approval.</summary>
    public bool IsInAudience { get; init; }

    /// <summary>Whether they have an attempt in this sitting.</summary>
    public bool HasStarted { get; init; }

    /// <inheritdoc cref="ExamAttempt.HasTimedOut"/>
    public bool HasTimedOut { get; init; }

    /// <inheritdoc cref="ExamAttempt.EndsAt"/>
    public DateTimeOffset? AttemptEndsAt { get; init; }

    /// <summary>Whether the staff entered a grade or an absence, which counts instead of any attempt.</summary>
    public bool HasEnteredGrade { get; init; }

    public bool IsLockedOut => NeedsApproval || Refusal is not null;

    public bool HasNotCome => Status is WorkState.ToDo or WorkState.Missing;
}
