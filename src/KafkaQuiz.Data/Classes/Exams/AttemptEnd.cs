namespace KafkaQuiz.Data.Classes.Exams;

/// <summary>What an attempt's end is counted from, before extra minutes are added.</summary>
internal enum EndBasis
{
    TimeLimit,

    ClosingTime,

    Sitting,

    Extension,

    /// <summary>The closing time, postponed by <see cref="TimeGrants.OpenUntil"/>.</summary>
    Postponed,
}

/// <summary>When an attempt's time is up, and why.</summary>
/// <param name="At">The end.</param>
/// <param name="Basis">What it is counted from.</param>
/// <param name="LimitMinutes">The time limit of everybody; 0 for none.</param>
internal sealed record AttemptEnd(DateTimeOffset At, EndBasis Basis, int LimitMinutes)
{
    public int AccommodationMinutes { get; init; }

    public int StaffMinutes { get; init; }

    public int OutageMinutes { get; init; }

    /// <summary>The pause until the attempt was reopened, and the minutes that were added then.</summary>
    public int ReopeningMinutes { get; init; }

    /// <returns>Null if the attempt has no end.</returns>
    public static AttemptEnd? Derive(Assignment exam, AssignmentStanding? standing, ExamAttempt attempt)
    {
        if (attempt.GetEnd(exam, standing) is not { } end) return null;
        var grants = standing.GetGrants();
        bool hasFullTime = attempt.StartedAt.AddMinutes(attempt.MoreMinutes) + AssignmentTimes.Of(exam, standing).Limit == end;

        // An attempt's own minutes lengthen only its limit.
        return new(end, hasFullTime ? EndBasis.TimeLimit : GetClosingBasis(exam, standing?.ClosesAt, grants), exam.Minutes)
        {
            AccommodationMinutes = grants.AccommodationMinutes,
            StaffMinutes = grants.StaffMinutes,
            OutageMinutes = grants.OutageMinutes + (hasFullTime ? attempt.OutageMinutes : 0),
            ReopeningMinutes = hasFullTime ? attempt.MoreMinutes - attempt.OutageMinutes : 0,
        };
    }

    private static EndBasis GetClosingBasis(Assignment exam, DateTimeOffset? ownClosing, TimeGrants grants)
    {
        if (!(ownClosing > exam.ClosesAt)) return EndBasis.ClosingTime;
        if (ownClosing == grants.SittingEndsAt) return EndBasis.Sitting;
        return ownClosing == grants.ExtendedTo ? EndBasis.Extension : EndBasis.Postponed;
    }
}
