using KafkaQuiz.Credentials;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Takes a certificate back, with its badge. The first reason stands.</summary>
internal sealed class RevokeCertificate(KafkaQuizDbContext database, AccountMail mail, TimeProvider time, ILogger<RevokeCertificate> log)
{
    /// <param name="by">The administrator.</param>
    /// <param name="number">As typed.</param>
    /// <param name="reason">For the learner, who reads it.</param>
    /// <param name="mayBeReplaced">Whether the learner may have another one made.</param>
    /// <param name="cancellationToken">Ends the work.</param>
    /// <returns>What is wrong, or null where there is no such certificate.</returns>
    public async Task<FormErrors?> HandleAsync(Guid by, string number, string? reason, bool mayBeReplaced, CancellationToken cancellationToken)
    {
        var read = CertificateNumber.Read(number);
        var certificate = await database.Set<IssuedCertificate>().AsNoTracking().Include(one => one.Completion!.Learner)
            .SingleOrDefaultAsync(one => one.Number == read, cancellationToken);
        if (certificate is null) return null;
        var why = Remark.Read(reason);
        if (why.Length == 0) return new("reason", T("취소하는 사유를 입력해 주세요. 학습자에게도 보입니다.", "Enter a reason. The learner will see it."));
        if (Remark.Fault(why, IssuedCertificate.ReasonMaxLength) is { } fault) return new("reason", fault);
        if (certificate.RevokedAt is not null) return [];

        var revoked = await database.InOneTransactionAsync(() => RevokeAsync(by, certificate, why, mayBeReplaced, cancellationToken), cancellationToken);
        if (revoked) log.LogWarning("{Administrator} revoked the certificate {Number}", by, certificate.Number);
        return [];
    }

    /// <summary>Takes back the certificate and its badge, and tells the learner.</summary>
    /// <returns>False where somebody else did so a moment ago.</returns>
    private async Task<bool> RevokeAsync(Guid by, IssuedCertificate certificate, string why, bool mayBeReplaced, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        await database.Set<CertificatePlace>().Where(place => place.Place == certificate.Place && place.RevokedAt == null)
            .ExecuteUpdateAsync(set => set.SetProperty(place => place.RevokedAt, now), cancellationToken);
        var revoked = await database.Set<IssuedCertificate>().Where(one => one.Number == certificate.Number && one.RevokedAt == null).ExecuteUpdateAsync(
            set => set.SetProperty(one => one.RevokedAt, now).SetProperty(one => one.RevokedBy, by)
                .SetProperty(one => one.RevokedReason, why).SetProperty(one => one.MayBeReplaced, mayBeReplaced),
            cancellationToken);
        if (revoked == 0) return false;
        mail.CertificateRevoked(certificate.Completion!.Learner!, certificate.Number, certificate.Completion.ClassName, why, mayBeReplaced);
        await database.SaveChangesAsync(cancellationToken);
        return true;
    }
}
