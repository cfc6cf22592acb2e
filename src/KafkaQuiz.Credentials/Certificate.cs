namespace KafkaQuiz.Credentials;

/// <summary>What a certificate says, on paper and as a badge. Nothing else about the learner leaves the site with it.</summary>
/// <param name="Number">Its number, as <see cref="CertificateNumber"/> makes them.</param>
/// <param name="Name">The learner's, as the learner confirmed it: any text.</param>
/// <param name="CourseKo">Title of the course.</param>
/// <param name="CourseEn">Title of the course.</param>
/// <param name="Issuer">Whoever awards it: an organisation or the site.</param>
/// <param name="Chapters">How many chapters' quizzes were passed, 1 or more; of a class it does not matter.</param>
/// <param name="ChapterPass">Share of a quiz that passed it, in percent.</param>
/// <param name="Labs">How many required labs were completed.</param>
/// <param name="CompletedAt">When the last of all that was done.</param>
/// <param name="IssuedAt">When the certificate was made.</param>
public sealed record Certificate(
    string Number,
    string Name,
    string CourseKo,
    string CourseEn,
    string Issuer,
    int Chapters,
    decimal ChapterPass,
    int Labs,
    DateTimeOffset CompletedAt,
    DateTimeOffset IssuedAt)
{
    /// <summary>Name of the class that was completed by what it asked for, in place of chapters and labs; null for the course itself.</summary>
    public string? Class { get; init; }

    /// <summary>The term of the class; may be empty.</summary>
    public string Term { get; init; } = "";

    /// <summary>How its badge is written: <see cref="Badges.CourseBadge.CurrentForm"/> of the day it was issued, 0 for the first.</summary>
    public int BadgeForm { get; init; }

    /// <summary>The first and last day of the training; null if the certificate states none.</summary>
    public (DateOnly Start, DateOnly End)? Period { get; init; }

    /// <summary>The training time in hours; null if the certificate states none.</summary>
    public decimal? Hours { get; init; }

    /// <summary>The last moment at which it is valid; null if it never expires.</summary>
    public DateTimeOffset? ValidUntil { get; init; }

    /// <summary>When it was last renewed; null before the first time.</summary>
    public DateTimeOffset? RenewedAt { get; init; }

    /// <summary>A renewal issues the badge again. Of two with one id, wallets keep the later one (Open Badges 3.0, section 10).</summary>
    internal DateTimeOffset BadgeIssuedAt => RenewedAt > IssuedAt ? RenewedAt.Value : IssuedAt;

    /// <summary>The time zone of the completion and issue dates; null for Korean time.</summary>
    public TimeZoneInfo? Zone { get; init; }

    /// <summary>How to reach the issuer. It is printed if there is no verification address; may be empty.</summary>
    public string IssuerContact { get; init; } = "";

    /// <summary>The class with its term, as one reads it.</summary>
    internal string ClassAndTerm => Term.Length == 0 ? Class ?? "" : $"{Class} · {Term}";

    /// <summary>The day in a time zone, or in Korea if that is null.</summary>
    public static DateOnly DayIn(DateTimeOffset at, TimeZoneInfo? zone) =>
        zone is null ? Day(at) : DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(at, zone).DateTime);

    /// <summary>The day in Korea: a certificate names the same day wherever it is read.</summary>
    public static DateOnly Day(DateTimeOffset at) => DateOnly.FromDateTime(at.ToOffset(TimeSpan.FromHours(9)).DateTime);
}
