using KafkaQuiz.Data.Accounts;

namespace KafkaQuiz.Data.Completion;

/// <summary>
/// A learner completed the course, or a class by the rule of that class. Written once, when it happened, with the rule that was in force: what the
/// course or the class asks for later does not take it back. Only an instructor takes back the completion of a class.
/// </summary>
public sealed class CompletedCourse
{
    public const int TitleMaxLength = 200;

    public const int ReasonMaxLength = IssuedCertificate.ReasonMaxLength;

    public Guid Id { get; set; }

    public Guid LearnerId { get; set; }

    /// <summary>When the last quiz or lab that was needed was done.</summary>
    public DateTimeOffset CompletedAt { get; set; }

    /// <summary>When this row was written: later, where the course was completed before completions were recorded.</summary>
    public DateTimeOffset RecordedAt { get; set; }

    /// <summary>Version of the course's content by whose rule it was judged, hex.</summary>
    public string CourseVersion { get; set; } = "";

    /// <summary>Title of the course.</summary>
    public string TitleKo { get; set; } = "";

    /// <summary>Title of the course.</summary>
    public string TitleEn { get; set; } = "";

    /// <summary>
    /// The rule and what met it: JSON of <see cref="Assessment.Progress.CompletionRecord"/>, of a class <see cref="Assessment.Progress.ClassRecord"/>.
    /// </summary>
    public string Record { get; set; } = "";

    /// <summary>The class that was completed; null where it was the course itself.</summary>
    public Guid? ClassId { get; set; }

    /// <summary>Name of the class at that time; empty for the course itself.</summary>
    public string ClassName { get; set; } = "";

    /// <summary>Its term at that time; may be empty.</summary>
    public string Term { get; set; } = "";

    /// <summary>When an instructor took the completion of a class back; null while it counts.</summary>
    public DateTimeOffset? RevokedAt { get; set; }

    /// <summary>The user who did; kept when that account is deleted.</summary>
    public Guid? RevokedBy { get; set; }

    /// <summary>Why, for the learner and the class's staff.</summary>
    public string? RevokedReason { get; set; }

    /// <summary>Whether a requirement was met in an exam; null for a completion from before that was recorded.</summary>
    public bool? InExam { get; set; }

    /// <summary>The decisions to keep it although a requirement is no longer met, as a JSON array; null for none.</summary>
    public string? KeepDecisions { get; set; }

    /// <summary>Whether the released grades no longer support it, and an instructor has yet to keep or revoke it.</summary>
    public bool IsUnderReview { get; set; }

    /// <summary>The last moment at which it is valid; null if it never expires. A renewal moves it.</summary>
    public DateTimeOffset? ValidUntil { get; set; }

    /// <summary>From when work counts towards its next renewal; null if it never expires.</summary>
    public DateTimeOffset? RenewableFrom { get; set; }

    /// <summary>The <see cref="ValidUntil"/> that it had when its class's validity was removed, so that this can be taken back.</summary>
    public DateTimeOffset? LiftedValidUntil { get; set; }

    /// <summary>The same for <see cref="RenewableFrom"/>.</summary>
    public DateTimeOffset? LiftedRenewableFrom { get; set; }

    /// <summary>When the work of its latest renewal was done; null before the first.</summary>
    public DateTimeOffset? RenewedAt { get; set; }

    /// <summary>When the learner was last reminded to renew it; null before the first reminder of a period.</summary>
    public DateTimeOffset? RemindedAt { get; set; }

    public User? Learner { get; set; }
}
