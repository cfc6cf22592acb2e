using KafkaQuiz.Credentials;
using KafkaQuiz.Credentials.Badges;
using KafkaQuiz.Credentials.Paper;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.Grounds;
using KafkaQuiz.Web.Features.Grades.Totals;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Makes the certificate of a learner who completed the course or a class, with the name that the learner confirms. Asking again changes nothing.</summary>
internal sealed class IssueCertificate(
    KafkaQuizDbContext database, OwnCertificate own, StatusLists lists, ReadTraining training,
    CertificateNames names, ReviewCompletions reviews, Settings settings, TimeProvider time, ILogger<IssueCertificate> log)
{
    /// <summary>The certificate of a completion that counts.</summary>
    /// <returns>What is wrong; nothing where the learner has a certificate now.</returns>
    public async Task<FormErrors> HandleAsync(CompletedCourse completed, string? name, CancellationToken cancellationToken)
    {
        if (await own.OfAsync(completed, cancellationToken) is { } last)
        {
            if (last.RevokedAt is null) return [];
            if (!last.MayBeReplaced) return new("", T("수료증이 취소되어 다시 발급할 수 없습니다. 관리자에게 문의하세요.", "Your certificate was revoked and cannot be issued again. Ask an administrator."));
        }

        var classroom = completed.ClassId is { } classId ? await database.ReadClassroomAsync(classId, cancellationToken) : null;
        if (classroom is not null && await reviews.FindAsync(classroom, completed, cancellationToken) is { IsPending: true })
        {
            return new("", T(
                "강사가 수료 여부를 확인해야 합니다. 수료가 유지되면 발급할 수 있습니다.",
                "Your instructor has to confirm your completion before a certificate can be issued."));
        }

        if (ReadName(name, out var fault) is not { } confirmed) return new("name", fault);
        if (await names.CheckOrRequestAsync(completed.LearnerId, completed.ClassId, confirmed, cancellationToken) is { } unapproved) return new("name", unapproved);
        await IssueConfirmedAsync(completed, classroom, confirmed, cancellationToken);
        return [];
    }

    /// <summary>For a caller that has checked the completion and the name. It does nothing if there is a valid certificate.</summary>
    public async Task IssueConfirmedAsync(
        CompletedCourse completed, Classroom? classroom, string confirmed, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var (start, end, minutes) = await training.HandleAsync(completed, classroom, cancellationToken);
        var certificate = new IssuedCertificate
        {
            Number = CertificateNumber.Create(Certificate.DayIn(now, ReaderZone.Find(classroom?.TimeZone)).Year),
            CompletionId = completed.Id,
            Name = confirmed,
            Issuer = CertificateIssuer.GetName(settings, classroom),
            TimeZone = classroom?.TimeZone,
            IssuedAt = now,
            PeriodStart = start,
            PeriodEnd = end,
            TrainingMinutes = minutes,
            Place = await lists.TakePlaceAsync(cancellationToken),
            BadgeForm = CourseBadge.CurrentForm,
        };
        // Where another request was quicker, its certificate is the one.
        if (await database.InsertIfAbsentAsync(certificate, cancellationToken)) log.LogInformation("{Learner} has the certificate {Number}", completed.LearnerId, certificate.Number);
    }

    /// <summary>Reads a text that a certificate prints; null if it is invalid.</summary>
    public static string? ReadName(string? typed, out string fault, int maxLength = User.DisplayNameMaxLength)
    {
        if (DisplayName.Read(typed, out fault, maxLength) is not { } name) return null;
        if (CertificateFont.Missing(name) is not { Count: > 0 } missing) return name;
        var letters = string.Join(' ', missing);
        fault = T(
            $"수료증에 인쇄할 수 없는 글자가 있습니다: {letters} 한글, 한자나 로마자로 입력해 주세요.",
            $"The certificate cannot print these characters: {letters} Write the name in Latin, Korean or Chinese characters.");
        return null;
    }
}
