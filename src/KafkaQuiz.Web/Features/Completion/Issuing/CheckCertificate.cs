using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Credentials;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Platform.Api;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>The details available to anyone with a certificate's number: its contents and whether it is valid.</summary>
/// <param name="Number">Its number.</param>
/// <param name="Name">The learner's name; null if the certificate was revoked, as it no longer certifies anyone.</param>
/// <param name="CourseKo">Title of the course.</param>
/// <param name="CourseEn">Title of the course.</param>
/// <param name="Issuer">Whoever awarded it.</param>
/// <param name="CompletedOn">The date as shown on the certificate.</param>
/// <param name="IssuedOn">The date as shown on the certificate.</param>
/// <param name="RevokedOn">The revocation date in the certificate's time zone; null unless revoked.</param>
public sealed record CheckedCertificate(
    string Number, string? Name, string CourseKo, string CourseEn, string Issuer, DateOnly CompletedOn, DateOnly IssuedOn, DateOnly? RevokedOn)
{
    /// <summary>Name of the class that was completed; null for the course itself.</summary>
    public string? Class { get; init; }

    /// <summary>The class's term; null if it has none.</summary>
    public string? Term { get; init; }

    /// <summary>The first day of the training period; null if the certificate states none.</summary>
    public DateOnly? PeriodStart { get; init; }

    /// <summary>Its last day.</summary>
    public DateOnly? PeriodEnd { get; init; }

    /// <summary>The training time in hours; null if the certificate states none.</summary>
    public decimal? Hours { get; init; }

    /// <summary>
    /// Whether the learner took an exam of the class under exam conditions. Null if the certificate is revoked, or the
    /// completion is from before this was recorded.
    /// </summary>
    public bool? InExam { get; init; }

    /// <summary>Those exams. Null for the course itself, a revoked certificate, or a completion from before they were recorded.</summary>
    public IReadOnlyList<TakenExam>? Exams { get; init; }

    /// <summary>Whether a requirement was met by grades that the staff entered. Null where <c>exams</c> is.</summary>
    public bool? GradedByStaff { get; init; }

    /// <summary>The holder's status today.</summary>
    [Values("completed", "under-review", "revoked", "expired")]
    public string Status => StatusTexts.GetKey(CurrentStatus);

    /// <summary>Whether it qualifies its holder today: it is not revoked, under review or expired.</summary>
    public bool Qualified => CurrentStatus == CompletionStatus.Completed;

    /// <summary>The last day on which it is valid; null if it never expires or is revoked. A renewal moves it.</summary>
    public DateOnly? ValidUntil { get; init; }

    internal CompletionStatus CurrentStatus { get; init; }

    /// <summary>Whether it was revoked only to correct it, and its successor is valid.</summary>
    internal bool WasReplaced { get; init; }
}

/// <summary>Looks a certificate up for whoever has its number.</summary>
internal sealed class CheckCertificate(KafkaQuizDbContext database, TimeProvider time)
{
    /// <returns>Null where there is none of that number.</returns>
    public async Task<CheckedCertificate?> HandleAsync(string number, CancellationToken cancellationToken)
    {
        if (CertificateNumber.Read(number) is not { } read) return null;
        var found = await database.Set<IssuedCertificate>().AsNoTracking().Include(one => one.Completion)
            .SingleOrDefaultAsync(one => one.Number == read, cancellationToken);
        var record = found is { RevokedAt: null, Completion.ClassId: not null }
            ? CompletionJson.Read<ClassRecord>(found.Completion.Record)
            : null;
        var zone = ReaderZone.Find(found?.TimeZone);
        bool wasReplaced = found is { RevokedAt: not null, MayBeReplaced: true } && await database.Set<IssuedCertificate>()
            .AnyAsync(other => other.CompletionId == found.CompletionId && other.RevokedAt == null, cancellationToken);
        return found is not null
            ? new(
                found.Number, found.RevokedAt is null ? found.Name : null, found.Completion!.TitleKo, found.Completion.TitleEn, found.Issuer,
                Certificate.DayIn(found.Completion.CompletedAt, zone), Certificate.DayIn(found.IssuedAt, zone),
                found.RevokedAt is { } revoked ? Certificate.DayIn(revoked, zone) : null)
            {
                Class = found.Completion.ClassId is null ? null : found.Completion.ClassName,
                Term = found.Completion.Term.Length == 0 ? null : found.Completion.Term,
                PeriodStart = found.PeriodStart is { } start ? Certificate.Day(start) : null,
                PeriodEnd = found.PeriodEnd is { } end ? Certificate.Day(end) : null,
                InExam = found.RevokedAt is null ? found.Completion.InExam : null,
                Exams = record?.Exams,
                GradedByStaff = record?.Exams is null ? null : record.Met.Any(met => met.Supervision == Supervision.EnteredByStaff),
                Hours = TrainingHours.FromMinutes(found.TrainingMinutes),
                WasReplaced = wasReplaced,
                CurrentStatus = found.RevokedAt is null ? found.Completion.GetStatus(time.GetUtcNow()) : CompletionStatus.Revoked,
                ValidUntil = found is { RevokedAt: null, Completion.ValidUntil: { } until } ? Certificate.DayIn(until, zone) : null,
            }
            : null;
    }

    /// <returns>The certificate of that number, with its completion, while it counts; null where there is none.</returns>
    public async Task<IssuedCertificate?> InForceAsync(string number, CancellationToken cancellationToken) => CertificateNumber.Read(number) is { } read
        ? await database.Set<IssuedCertificate>().AsNoTracking().Include(one => one.Completion)
            .SingleOrDefaultAsync(one => one.Number == read && one.RevokedAt == null, cancellationToken)
        : null;
}
