using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Authoring.Banks.Sharing;

/// <summary>A bank that assignments still use after its owner's account was deleted.</summary>
/// <param name="Key">Identifies the bank.</param>
/// <param name="Name">Its name.</param>
public sealed record OwnerlessBank(string Key, string Name);

/// <summary>Gives a bank a new owner. Its owner can do so, and an administrator if it has none.</summary>
internal sealed class TransferBank(KafkaQuizDbContext database, UserManager<User> users)
{
    public Task<List<OwnerlessBank>> ListOwnerlessAsync(CancellationToken cancellationToken) => database.Set<QuestionBank>()
        .Where(bank => bank.OwnerId == null).OrderBy(bank => bank.CreatedAt)
        .Select(bank => new OwnerlessBank(bank.Key, bank.Name)).ToListAsync(cancellationToken);

    /// <param name="key">The bank.</param>
    /// <param name="oldOwner">Its owner, who stays on as an editor; null for a bank without one.</param>
    /// <param name="email">The new owner's address.</param>
    /// <param name="cancellationToken">Cancels the write.</param>
    public async Task<FormErrors> HandleAsync(string key, Guid? oldOwner, string? email, CancellationToken cancellationToken)
    {
        var (owner, errors) = await users.FindNewOwnerAsync(oldOwner, email);
        if (owner is null) return errors;

        return await database.InOneTransactionAsync<FormErrors>(
            async () =>
            {
                if (!await BankOwnership.TransferAsync(database, key, oldOwner, owner.Id, cancellationToken))
                    return new("", T("없는 문제 은행이거나 이미 다른 소유자가 있습니다.", "The bank does not exist, or already has another owner."));
                if (oldOwner is { } editor) database.Add(new BankShare { BankKey = key, UserId = editor, CanEdit = true });
                await database.SaveChangesAsync(cancellationToken);
                return [];
            },
            cancellationToken);
    }
}
