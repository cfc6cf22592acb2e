using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Privacy;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts.Passwords;
using Microsoft.AspNetCore.Identity;

namespace KafkaQuiz.Web.Features.Accounts.Profile;

/// <summary>
/// Deletes an account with everything that tells who its owner was, at once and for good (backups keep it until they are replaced). What classes and the item
/// analysis count stays without a name (<see cref="Erasure"/>).
/// </summary>
internal sealed class DeleteAccount(
    KafkaQuizDbContext database, UserManager<User> users, SignInManager<User> signIn, CurrentPassword password, TimeProvider time,
    ResultWriter results, IEnumerable<IAccountDeletionListener> listeners, ILogger<DeleteAccount> log)
{
    public async Task<FormErrors> HandleAsync(HttpContext http, string? currentPassword, string? email, CancellationToken cancellationToken)
    {
        var user = (await users.FindByIdAsync(http.User.UserId().ToString()))!;
        if (await password.CheckOwnerAsync(http, user, currentPassword, "delete-password") is { } refusal) return refusal;
        if ((await users.FindByAddressAsync(email))?.Id != user.Id)
            return new("delete-email", T("확인을 위해 이 계정의 이메일을 그대로 입력해 주세요.", "To confirm, enter this account's e-mail address."));
        if (await users.IsInRoleAsync(user, Roles.Administrator) && (await users.GetUsersInRoleAsync(Roles.Administrator)).Count == 1)
            return new("", T("마지막 관리자입니다. 먼저 다른 관리자를 지정하세요.", "This is the last administrator. Appoint another one first."));

        await signIn.SignOutAsync();
        await database.InOneTransactionAsync(
            async () =>
            {
                foreach (var listener in listeners) await listener.DeletingAsync(user.Id, cancellationToken);
                await Erasure.AccountAsync(database, results, user.Id, time.GetUtcNow(), cancellationToken);
            },
            cancellationToken);
        log.LogWarning("{User} deleted the account", user.Id);
        return [];
    }
}
