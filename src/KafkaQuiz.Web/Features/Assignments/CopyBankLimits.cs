using KafkaQuiz.Data.Banks;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>A copy of a class never gets more of a bank than the original has. The owner's explicit permission is not copied.</summary>
internal sealed class CopyBankLimits(KafkaQuizDbContext database) : IClassCopyListener
{
    public async Task CopyAsync(ClassCopy copy, CancellationToken cancellationToken)
    {
        var limits = await database.Set<BankClassGrant>().AsNoTracking()
            .Where(grant => grant.ClassId == copy.OriginalId && grant.Access != BankClassAccess.All).ToListAsync(cancellationToken);
        foreach (var limit in limits) limit.ClassId = copy.Copy.Id;
        database.AddRange(limits);
    }
}
