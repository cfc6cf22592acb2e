using System.Security.Claims;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Completion.Issuing;

namespace KafkaQuiz.Web.Features.Completion.Finishing;

/// <summary>Issues or replaces the certificates of an order, each in a transaction of its own.</summary>
internal sealed class IssueClassCertificates(
    IssueCertificate issue, RevokeCertificate revoke, KafkaQuizDbContext database, TimeProvider time)
{
    /// <param name="user">An instructor of the class.</param>
    /// <param name="state">Read after the order was stored and the completions were recorded.</param>
    /// <param name="order">What to print.</param>
    /// <param name="replace">Whether a certificate that says something else is replaced.</param>
    /// <param name="cancellationToken">Cancels the rest.</param>
    public async Task HandleAsync(
        ClaimsPrincipal user, FinishState state, CertificateOrder order, bool replace, CancellationToken cancellationToken)
    {
        foreach (var learner in state.Learners.Where(learner => learner is { CanHaveCertificate: true, Row.Facts.IsRecorded: true }))
        {
            if (learner.Row.Completion is not { } completion || !order.Names.TryGetValue(learner.MemberId, out string? name)) continue;

            // The learner, or a second click, may have issued it since the form was checked.
            var old = learner.Certificate;
            if (old is not null && (!replace || (old.Name == name && !learner.IsOutdated(order.Imprint)))) continue;

            await database.InOneTransactionAsync(
                async () =>
                {
                    string reason = T("기재 내용을 정정하여 재발급했습니다.", "It was replaced to correct its details.");
                    if (old is not null) await revoke.HandleAsync(user.UserId(), old.Number, reason, mayBeReplaced: true, cancellationToken);
                    await IssueAsync(completion, state.Class, name, order.Imprint.CompletedOn, cancellationToken);
                },
                cancellationToken);
        }
    }

    /// <summary>A certificate takes the class's name and its date from the completion, which must not change under a valid one.</summary>
    private async Task IssueAsync(
        CompletedCourse completion, Classroom classroom, string name, DateOnly? completedOn, CancellationToken cancellationToken)
    {
        if (completedOn is { } day) completion.CompletedAt = new[] { new ClassCalendar(classroom).GetEnd(day), time.GetUtcNow() }.Min();

        var valid = database.Set<IssuedCertificate>().Where(certificate => certificate.RevokedAt == null);
        int updated = await database.Set<CompletedCourse>()
            .Where(row => row.Id == completion.Id && row.RevokedAt == null && !valid.Any(certificate => certificate.CompletionId == row.Id))
            .ExecuteUpdateAsync(
                set => set
                    .SetProperty(row => row.ClassName, classroom.Name)
                    .SetProperty(row => row.Term, classroom.Term)
                    .SetProperty(row => row.CompletedAt, completion.CompletedAt),
                cancellationToken);
        if (updated > 0) await issue.IssueConfirmedAsync(completion, classroom, name, cancellationToken);
    }
}
