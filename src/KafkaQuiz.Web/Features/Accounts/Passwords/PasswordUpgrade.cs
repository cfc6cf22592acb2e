using System.Data.Common;
using KafkaQuiz.Data.Accounts;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>Replaces an outdated hash while the right password is at hand. The password stays the same, so no session ends.</summary>
internal sealed class PasswordUpgrade(
    NormalPasswords passwords, Argon2Hashes argon2, KafkaQuizDbContext database, ILogger<PasswordUpgrade> log)
{
    public async Task ApplyAsync(User user, string verifiedPassword, CancellationToken cancellationToken)
    {
        if (user.PasswordHash is not { } stored || argon2.IsCurrent(stored)) return;
        string hash = passwords.HashPassword(user, verifiedPassword);
        try
        {
            // A password that was changed in the meantime stays.
            await database.Users.Where(row => row.Id == user.Id && row.PasswordHash == stored)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.PasswordHash, hash), cancellationToken);
        }
        catch (DbException error)
        {
            log.LogWarning(error, "The password hash of {User} was not replaced; the next sign-in tries again", user.Id);
        }
    }
}
