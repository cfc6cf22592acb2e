using System.Linq.Expressions;
using KafkaQuiz.Data.Completion;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Finds the certificate of a learner.</summary>
internal sealed class OwnCertificate(KafkaQuizDbContext database)
{
    /// <summary>That of the course: the one that counts, with its completion; else the one that was revoked for good, or last; null before the first.</summary>
    public Task<IssuedCertificate?> FindAsync(Guid learner, CancellationToken cancellationToken) =>
        FindAsync(certificate => certificate.Completion!.LearnerId == learner && certificate.Completion.ClassId == null, cancellationToken);

    /// <summary>The same of one completion.</summary>
    public Task<IssuedCertificate?> OfAsync(CompletedCourse completion, CancellationToken cancellationToken) =>
        FindAsync(certificate => certificate.CompletionId == completion.Id, cancellationToken);

    /// <summary>The classes that a learner completed, the newest first; not those whose completion was taken back.</summary>
    public Task<List<CompletedCourse>> ClassesAsync(Guid learner, CancellationToken cancellationToken) =>
        database.Set<CompletedCourse>().AsNoTracking().Where(completed => completed.LearnerId == learner && completed.ClassId != null && completed.RevokedAt == null)
            .OrderByDescending(completed => completed.CompletedAt).ToListAsync(cancellationToken);

    private Task<IssuedCertificate?> FindAsync(Expression<Func<IssuedCertificate, bool>> which, CancellationToken cancellationToken) =>
        database.Set<IssuedCertificate>().AsNoTracking().Include(certificate => certificate.Completion).Where(which)
            .OrderBy(certificate => certificate.RevokedAt != null).ThenBy(certificate => certificate.MayBeReplaced).ThenByDescending(certificate => certificate.IssuedAt)
            .FirstOrDefaultAsync(cancellationToken);
}
