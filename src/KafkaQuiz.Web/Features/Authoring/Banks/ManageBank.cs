using System.Security.Cryptography;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Authoring.Banks.Sharing;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>A colleague with whom a bank or a lab is shared.</summary>
/// <param name="Name">Their display name.</param>
/// <param name="Email">Their address.</param>
/// <param name="CanEdit">Whether the colleague can also edit and publish.</param>
public sealed record BankColleague(string Name, string Email, bool CanEdit);

/// <summary>Creates, renames, shares and deletes banks.</summary>
internal sealed class ManageBank(KafkaQuizDbContext database, UserManager<User> users, TimeProvider time)
{
    public async Task<(QuestionBank? Bank, FormErrors Errors)> CreateAsync(Guid owner, string? typedName, CancellationToken cancellationToken)
    {
        var (name, errors) = ReadName(typedName);
        if (errors.Count > 0) return (null, errors);
        var bank = new QuestionBank
        {
            Key = OwnQuestion.BankPrefix + RandomNumberGenerator.GetHexString(12, lowercase: true),
            Name = name,
            OwnerId = owner,
            Secret = RandomNumberGenerator.GetHexString(32, lowercase: true),
            CreatedAt = time.GetUtcNow(),
        };
        database.Add(bank);
        await database.SaveChangesAsync(cancellationToken);
        return (bank, errors);
    }

    public async Task<FormErrors> RenameAsync(OpenBank bank, string? typedName, CancellationToken cancellationToken)
    {
        var (name, errors) = ReadName(typedName);
        if (errors.Count > 0) return errors;
        await database.Set<QuestionBank>().Where(row => row.Key == bank.Key)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.Name, name), cancellationToken);
        return errors;
    }

    public async Task<FormErrors> DeleteAsync(OpenBank bank, CancellationToken cancellationToken)
    {
        bool isDeleted = await database.InOneTransactionAsync(
            () => BankErasure.DeleteUnusedAsync(database, bank.Key, cancellationToken), cancellationToken);
        return isDeleted ? [] : new("", T(
            "과제에서 쓰고 있는 문제 은행은 삭제할 수 없습니다. 수업의 목록에 이 은행의 노트가 있을 때도 마찬가지입니다.",
            "A bank cannot be deleted while an assignment uses it, or a class has one of its notes."));
    }

    public Task<List<BankColleague>> ListSharesAsync(OpenBank bank, CancellationToken cancellationToken) => (
        from share in database.Set<BankShare>()
        where share.BankKey == bank.Key
        join user in database.Users on share.UserId equals user.Id
        orderby user.Email
        select new BankColleague(user.DisplayName, user.Email!, share.CanEdit)).ToListAsync(cancellationToken);

    /// <param name="bank">Opened by its owner.</param>
    /// <param name="email">The colleague's address.</param>
    /// <param name="access"><c>read</c>, <c>edit</c>, or <c>none</c> to end the sharing.</param>
    /// <param name="cancellationToken">Ends the writing.</param>
    public async Task<FormErrors> ShareAsync(OpenBank bank, string? email, string? access, CancellationToken cancellationToken)
    {
        var (colleague, errors) = await users.FindColleagueAsync(bank.UserId, email, access);
        if (colleague is null) return errors;

        await database.InOneTransactionAsync(
            async () =>
            {
                await database.Set<BankShare>().Where(share => share.BankKey == bank.Key && share.UserId == colleague.Id)
                    .ExecuteDeleteAsync(cancellationToken);
                if (access == "none") return;
                database.Add(new BankShare { BankKey = bank.Key, UserId = colleague.Id, CanEdit = access == "edit" });
                await database.SaveChangesAsync(cancellationToken);
            },
            cancellationToken);
        return [];
    }

    private static (string Name, FormErrors Errors) ReadName(string? typed)
    {
        string name = Remark.Read(typed).ReplaceLineEndings(" ");
        string? error = name.Length == 0 ? T("이름을 입력해 주세요.", "Enter a name.") : Remark.Fault(name, QuestionBank.NameMaxLength);
        return (name, error is null ? [] : new FormErrors("name", error));
    }
}
