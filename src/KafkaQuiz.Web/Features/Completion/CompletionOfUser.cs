using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Completion.Grounds;

namespace KafkaQuiz.Web.Features.Completion;

/// <summary>A user's completion as the accounts see it: handed over by a guest, exported with its certificates.</summary>
internal sealed class CompletionOfUser(KafkaQuizDbContext database) : IGuestWork, IPersonalData
{
    public string Name => "completion";

    public async Task MoveAsync(Guid guest, Guid account, CancellationToken cancellationToken)
    {
        // The work of both together may complete the course.
        await database.Set<DueCompletion>().Where(mark => mark.LearnerId == guest).ExecuteDeleteAsync(cancellationToken);
        await DueMarks.MarkLearnerAsync(new ContextStatements(database), account);

        var completions = database.Set<CompletedCourse>();
        // A guest has no certificate, so nothing hangs on the row of one whose account completed the course as well.
        await completions.Where(completed => completed.LearnerId == guest && completions.Any(other => other.LearnerId == account && other.ClassId == null))
            .ExecuteDeleteAsync(cancellationToken);
        await completions.Where(completed => completed.LearnerId == guest)
            .ExecuteUpdateAsync(set => set.SetProperty(completed => completed.LearnerId, account), cancellationToken);
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var completions = await database.Set<CompletedCourse>().AsNoTracking().Where(completed => completed.LearnerId == user).OrderBy(completed => completed.CompletedAt).ToListAsync(cancellationToken);
        var completed = completions.Find(one => one.ClassId is null);
        return new
        {
            completed?.CompletedAt,
            Record = completed is null ? null : RecordCompletion.Read(completed),
            Classes = completions.Where(one => one.ClassId is not null).Select(one => new
            {
                Class = one.ClassName,
                one.Term,
                one.CompletedAt,
                one.RevokedAt,
                one.RevokedReason,
                one.IsUnderReview,
                one.ValidUntil,
                one.RenewedAt,
                one.RemindedAt,
                Kept = KeepDecision.ReadAll(one).Select(decision => new { decision.At, decision.Reason }),
                Record = CompletionJson.Read<ClassRecord>(one.Record),
            }),
            Certificates = await database.Set<IssuedCertificate>().Where(certificate => certificate.Completion!.LearnerId == user).OrderBy(certificate => certificate.IssuedAt)
                .Select(certificate => new { certificate.Number, certificate.Name, certificate.IssuedAt, certificate.RevokedAt, certificate.RevokedReason })
                .ToListAsync(cancellationToken),
        };
    }
}
