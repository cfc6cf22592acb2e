using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Authoring.Banks;
using KafkaQuiz.Web.Features.Authoring.Banks.Sharing;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Authoring.OwnLabs;

/// <summary>Shares a lab with colleagues, or gives it another owner. The caller has checked that the user owns it.</summary>
internal sealed class ShareLab(KafkaQuizDbContext database, UserManager<User> users)
{
    public Task<List<BankColleague>> ListAsync(InstructorLab lab, CancellationToken cancellationToken) => (
        from share in database.Set<InstructorLabShare>()
        where share.LabId == lab.Id
        join user in database.Users on share.UserId equals user.Id
        orderby user.Email
        select new BankColleague(user.DisplayName, user.Email!, share.CanEdit)).ToListAsync(cancellationToken);

    /// <summary>The access is <c>read</c>, <c>edit</c>, or <c>none</c> to end the sharing.</summary>
    public async Task<FormErrors> HandleAsync(InstructorLab lab, string? email, string? access, CancellationToken cancellationToken)
    {
        var (colleague, errors) = await users.FindColleagueAsync(lab.OwnerId, email, access);
        if (colleague is null) return errors;

        await database.InOneTransactionAsync(
            async () =>
            {
                await database.Set<InstructorLabShare>().Where(share => share.LabId == lab.Id && share.UserId == colleague.Id)
                    .ExecuteDeleteAsync(cancellationToken);
                if (access == "none") return;
                database.Add(new InstructorLabShare { LabId = lab.Id, UserId = colleague.Id, CanEdit = access == "edit" });
                await database.SaveChangesAsync(cancellationToken);
            },
            cancellationToken);
        return [];
    }

    /// <summary>The old owner stays on as an editor.</summary>
    public async Task<FormErrors> TransferAsync(InstructorLab lab, string? email, CancellationToken cancellationToken)
    {
        var oldOwner = lab.OwnerId!.Value;
        var (owner, errors) = await users.FindNewOwnerAsync(oldOwner, email);
        if (owner is null) return errors;

        return await database.InOneTransactionAsync<FormErrors>(
            async () =>
            {
                if (!await InstructorLabSharing.TransferAsync(database, lab.Id, oldOwner, owner.Id, cancellationToken))
                    return new("", T("없는 실습이거나 이미 다른 소유자가 있습니다.", "The lab does not exist, or already has another owner."));
                database.Add(new InstructorLabShare { LabId = lab.Id, UserId = oldOwner, CanEdit = true });
                await database.SaveChangesAsync(cancellationToken);
                return [];
            },
            cancellationToken);
    }
}
