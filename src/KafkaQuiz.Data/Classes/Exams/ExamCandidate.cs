using KafkaQuiz.Assessment.Plans;

namespace KafkaQuiz.Data.Classes.Exams;

/// <summary>A learner on the <see cref="ExamRoll"/>.</summary>
/// <param name="Member">Who it is.</param>
/// <param name="SittingId">Null for the first sitting.</param>
/// <param name="Status">Where they are with it. Once they have handed in or their time is up, it is done, even without a result.</param>
/// <param name="Standing">Their grade record, if they have one.</param>
/// <param name="Times">Their times, with everything that they were granted.</param>
/// <param name="Attempt">Their attempt in progress, or else the last one. Null if they have not started, or not started their retake.</param>
internal sealed record ExamCandidate(
    ClassMember Member, Guid? SittingId, WorkState Status, AssignmentStanding? Standing, AssignmentTimes Times, ExamAttempt? Attempt)
{
    /// <summary>They cannot start until their account is approved. The sitting and times are those of the entry that it claims.</summary>
    public bool NeedsApproval => Hold != AdmissionHold.None;

    public AdmissionHold Hold { get; init; }

    /// <summary>When the attempt in progress ends, and why; null without one.</summary>
    public AttemptEnd? End { get; init; }

    /// <inheritdoc cref="AssignmentStanding.IsAdmitted"/>
    public bool IsAdmitted => Standing is { IsAdmitted: true };
}
