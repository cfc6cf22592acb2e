namespace KafkaQuiz.Data.Classes;

/// <summary>
/// What a person decided about one member's assignment: who, when and why. Rows are only ever added; each holds all that was in force from
/// then on. Results are computed from <see cref="AssignmentStanding"/>, never from these rows.
/// </summary>
public sealed class GradeChange
{
    public const int WhyMaxLength = 500;

    public Guid Id { get; set; }

    public Guid AssignmentId { get; set; }

    public Guid MemberId { get; set; }

    public DateTimeOffset At { get; set; }

    /// <summary>The user who decided; kept when that account is deleted. Empty where the server did.</summary>
    public Guid By { get; set; }

    /// <summary>What happened. Logic reads this; <see cref="Why"/> is for people only.</summary>
    public GradeChangeKind Kind { get; set; }

    public string Why { get; set; } = "";

    /// <summary>What the work had earned at that time, in millionths.</summary>
    public int? Earned { get; set; }

    /// <inheritdoc cref="AssignmentStanding.Given"/>
    public int? Given { get; set; }

    public bool Excused { get; set; }

    public string Comment { get; set; } = "";

    public DateTimeOffset? DueAt { get; set; }

    public DateTimeOffset? ClosesAt { get; set; }

    public int MoreAttempts { get; set; }

    /// <inheritdoc cref="AssignmentStanding.MoreMinutes"/>
    public int MoreMinutes { get; set; }

    /// <summary>The entry of a decision: all that is in force now.</summary>
    /// <param name="standing">As it is after the decision.</param>
    /// <param name="by">Who decided; empty for the server itself.</param>
    /// <param name="why">The reason.</param>
    /// <param name="now">When.</param>
    public static GradeChange Of(AssignmentStanding standing, Guid by, string why, DateTimeOffset now) => new()
    {
        Id = Guid.CreateVersion7(now),
        AssignmentId = standing.AssignmentId,
        MemberId = standing.MemberId,
        At = now,
        By = by,
        Why = why,
        Earned = standing.Earned,
        Given = standing.Given,
        Excused = standing.Excused,
        Comment = standing.Comment,
        DueAt = standing.GetExtension().DueAt,
        ClosesAt = standing.GetExtension().ClosesAt,
        MoreAttempts = standing.MoreAttempts,
        MoreMinutes = standing.MoreMinutes,
    };
}
