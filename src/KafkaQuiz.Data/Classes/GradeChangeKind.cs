namespace KafkaQuiz.Data.Classes;

/// <summary>What an entry of a grade's history records. The numbers are stored.</summary>
public enum GradeChangeKind
{
    /// <summary>A person set a grade, excused, commented or gave more time.</summary>
    Decision = 0,

    /// <summary>The grade came from a file or from a bulk request.</summary>
    Import = 1,

    /// <summary>The member got the extra time that they have in every exam.</summary>
    Accommodation = 2,

    /// <summary>The result was counted again because the assignment was edited.</summary>
    SettingsChanged = 3,

    /// <summary>The assignment was closed for everybody, which ended the member's extension.</summary>
    Closed = 4,

    /// <summary>The staff handed in the member's attempt.</summary>
    HandedInByStaff = 5,

    /// <summary>The staff reopened an attempt.</summary>
    Reopened = 6,

    /// <summary>The server gave back the time in which it was down.</summary>
    Downtime = 7,

    /// <summary>The member was excused from work that had closed before they joined.</summary>
    JoinedLate = 8,

    /// <summary>The result moved between roster entries.</summary>
    RosterChange = 9,

    /// <summary>
    /// The member's practical exam was handed in: by the member before their time was up, or by the staff member who closed the exam
    /// after it had used extra time (<see cref="AssignmentStanding.ExamHandedInAt"/>).
    /// </summary>
    HandedInEarly = 10,

    /// <summary>
    /// No longer written, and never shown: earlier versions stored <see cref="Assignment.ErasedAttemptStartedAt"/> this way.
    /// </summary>
    FirstAttemptErased = 11,

    /// <summary>The class was unlocked, and the lab result was kept although the work would now earn another.</summary>
    KeptAtUnlock = 12,

    /// <summary>No longer written: earlier versions changed a <see cref="KeptAtUnlock"/> entry to this once the work was counted.</summary>
    KeptAtUnlockAndEnded = 13,
}
