namespace KafkaQuiz.Data.Classes;

/// <summary>
/// Somebody of a class. A row that a roster brought has no user until that person joins. Who is removed keeps the row, so that their
/// grades can be read and they can be let in again.
/// </summary>
public sealed class ClassMember
{
    public const int StudentNumberMaxLength = 30;

    public const int EmailMaxLength = 256;

    /// <summary>An LMS lists all sections of a learner in one cell.</summary>
    public const int GroupMaxLength = 255;

    public Guid Id { get; set; }

    public Guid ClassId { get; set; }

    /// <summary>The account; null while only the roster knows this person.</summary>
    public Guid? UserId { get; set; }

    public ClassRole Role { get; set; }

    /// <summary>The name on the roster; empty where the account's own name serves.</summary>
    public string Name { get; set; } = "";

    /// <summary>학번; may be empty.</summary>
    public string StudentNumber { get; set; } = "";

    /// <summary>학과; may be empty.</summary>
    public string Department { get; set; } = "";

    /// <summary>The address on the roster; may be empty.</summary>
    public string Email { get; set; } = "";

    /// <summary>The section (분반) of the class that the member belongs to, by name; empty for none.</summary>
    public string GroupName { get; set; } = "";

    /// <summary>The team (조), by name; empty for none.</summary>
    public string Team { get; set; } = "";

    /// <summary>
    /// The account joined with the class code, and no confirmed address, invitation or instructor has said who it is.
    /// <see cref="StudentNumber"/> is then only what the learner typed.
    /// </summary>
    public bool IsUnverified { get; set; }

    /// <summary>The retention period that the consent stated when the member joined, in years; 0 if it stated none.</summary>
    public int RecordYears { get; set; }

    /// <summary>When the learner asked to leave a class that keeps records, or deleted the account; null if no request is open.</summary>
    public DateTimeOffset? LeaveRequestedAt { get; set; }

    /// <summary>When the learner left at their own wish; null for everybody else.</summary>
    public DateTimeOffset? LeftAt { get; set; }

    /// <summary>A name that the staff approved for certificates besides <see cref="Name"/>; empty for none.</summary>
    public string CertificateName { get; set; } = "";

    /// <summary>A name for certificates that waits for approval; empty for none.</summary>
    public string RequestedCertificateName { get; set; } = "";

    /// <summary>Whether the member's results are part of the class's means and distributions.</summary>
    public bool Counts => this.IsEnrolled() && LeftAt is null;

    /// <summary>When the member joined, or was put on the roster.</summary>
    public DateTimeOffset AddedAt { get; set; }

    /// <summary>When the member was put on the roster, if they joined later and <see cref="AddedAt"/> says that.</summary>
    public DateTimeOffset? ListedAt { get; set; }

    /// <summary>Null while the member belongs to the class.</summary>
    public DateTimeOffset? RemovedAt { get; set; }

    /// <summary>
    /// Since when nothing tells who this was: the account was deleted, or the class was kept for as long as it may be. Results stay, so that the class's
    /// figures do; there is no user, no name and no text. Null for everybody else.
    /// </summary>
    public DateTimeOffset? ErasedAt { get; set; }

    /// <summary>Whether somebody whose data was erased had completed the class: it goes on counting them. False for everybody else, of whom the completion itself tells.</summary>
    public bool HadCompleted { get; set; }

    /// <summary>Version of the notice on what the class's staff sees to which the member agreed; 0 where nothing was said.</summary>
    public int ConsentVersion { get; set; }

    /// <summary>When the member agreed to it; null where nothing was said.</summary>
    public DateTimeOffset? ConsentedAt { get; set; }

    /// <summary>
    /// Hundredths of each time limit that the member always has beyond it: 50 for one and a half times as long, 0 for none. <see cref="AssignmentStanding.OwnMinutes"/> is what
    /// comes of it.
    /// </summary>
    public int MoreTime { get; set; }

    /// <summary>When the newest announcement of the class was written that the member has seen; null before the first.</summary>
    public DateTimeOffset? NewsReadAt { get; set; }

    /// <summary>The member's own completion deadline, in place of the class's; null if it was not moved.</summary>
    public DateTimeOffset? CompleteBy { get; set; }

    /// <summary>When that deadline was last moved or reset.</summary>
    public DateTimeOffset? CompleteByChangedAt { get; set; }

    /// <summary>The user who did so; kept when that account is deleted.</summary>
    public Guid? CompleteByChangedBy { get; set; }

    /// <summary>The time by which their work is judged: what closes after their data was erased is not theirs to hand in, so that nothing of it is missing.</summary>
    /// <param name="now">The time for everybody else.</param>
    public DateTimeOffset JudgedAt(DateTimeOffset now) => ErasedAt is { } erased && erased < now ? erased : now;
}

/// <summary>What somebody is in one class. It is independent of what they are elsewhere, but an instructor needs the role of that name too.</summary>
public enum ClassRole
{
    Learner,

    /// <summary>조교: sees and grades the work of learners.</summary>
    Assistant,

    /// <summary>Does everything.</summary>
    Instructor,
}
