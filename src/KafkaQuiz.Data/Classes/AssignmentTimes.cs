namespace KafkaQuiz.Data.Classes;

/// <summary>The times of an assignment for one member: those of all, or a later one that is theirs alone. An extension never takes time away.</summary>
public readonly record struct AssignmentTimes(DateTimeOffset? OpensAt, DateTimeOffset? DueAt, DateTimeOffset? ClosesAt)
{
    /// <summary>How long an attempt lasts at most; null: as long as the assignment is open.</summary>
    public TimeSpan? Limit { get; init; }

    /// <summary>The due time is only the day of offline work: nothing is handed in by it.</summary>
    public bool IsDay { get; init; }

    public static AssignmentTimes Of(Assignment assignment, AssignmentStanding? standing)
    {
        // Minutes that a member was given move all that would end their work.
        var more = TimeSpan.FromMinutes(standing?.MoreMinutes ?? 0);
        var opensAt = Later(assignment.OpensAt, standing?.SittingOpensAt) ?? standing?.SittingOpensAt;
        return new(opensAt, Later(assignment.DueAt, standing?.DueAt) + more, Later(assignment.ClosesAt, standing?.ClosesAt) + more)
        {
            Limit = assignment.Minutes == 0 ? null : TimeSpan.FromMinutes(assignment.Minutes) + more,
            IsDay = assignment.Kind == AssignmentKind.Offline,
        };
    }

    /// <summary>When an attempt ends that began at this time: with its own limit, and never after the assignment has closed. Null: never.</summary>
    /// <param name="began">When it began.</param>
    /// <param name="moreMinutes">That this attempt alone has (<see cref="AssignedAttempt.MoreMinutes"/>).</param>
    public DateTimeOffset? ClosingOf(DateTimeOffset began, int moreMinutes = 0) =>
        Limit + TimeSpan.FromMinutes(moreMinutes) is { } limit && !(began + limit >= ClosesAt) ? began + limit : ClosesAt;

    public bool IsOpen(DateTimeOffset now) => !IsAhead(now) && !IsOver(now);

    public bool IsAhead(DateTimeOffset now) => now < OpensAt;

    public bool IsOver(DateTimeOffset now) => now >= ClosesAt;

    public bool IsLate(DateTimeOffset handedIn) => handedIn > DueAt;

    internal static DateTimeOffset? Later(DateTimeOffset? all, DateTimeOffset? own) => own > all ? own : all;
}
