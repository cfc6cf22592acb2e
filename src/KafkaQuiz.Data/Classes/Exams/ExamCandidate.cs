namespace KafkaQuiz.Data.Classes.Exams;

/// <summary>Where a learner is with their sitting.</summary>
internal enum CandidateStatus
{
    /// <summary>They have not started, and the sitting is open or still to come.</summary>
    Expected,

    Working,

    /// <summary>They have handed in, their time is up, or the staff entered a grade.</summary>
    Done,

    /// <summary>The sitting is over, and they did not start.</summary>
    Missing,

    Absent,

    Excused,
}

/// <summary>A learner on the <see cref="ExamRoll"/>.</summary>
/// <param name="Member">Who it is.</param>
/// <param name="SittingId">Null for the first sitting.</param>
/// <param name="Status">Where they are with it.</param>
/// <param name="Standing">Their grade record, if they have one.</param>
/// <param name="Times">Their times, with everything that they were granted.</param>
/// <param name="Attempt">Their attempt in progress, or else the last one. Null if they have not started, or not started their retake.</param>
internal sealed record ExamCandidate(
    ClassMember Member, Guid? SittingId, CandidateStatus Status, AssignmentStanding? Standing, AssignmentTimes Times, ExamAttempt? Attempt)
{
    /// <summary>They cannot start until their account is approved. The sitting and times are those of the entry that it claims.</summary>
    public bool NeedsApproval { get; init; }

    /// <summary>When the attempt in progress ends, and why; null without one.</summary>
    public AttemptEnd? End { get; init; }

    /// <inheritdoc cref="AssignmentStanding.IsAdmitted"/>
    public bool IsAdmitted => Standing is { IsAdmitted: true };
}
