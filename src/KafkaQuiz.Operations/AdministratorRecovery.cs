using System.Globalization;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Writing;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations;

/// <summary>
/// One-time codes with which an administrator who has lost the password or the second factor gets back in. Only somebody who can write
/// to the database can create one. The account stays as it is until the code is used.
/// </summary>
public static class AdministratorRecovery
{
    private const string Provider = "KafkaQuiz";
    private const string TokenName = "AdministratorRecovery";

    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);

    public static async Task<List<User>> ListAdministratorsAsync(IDatabaseEngine engine, CancellationToken cancellationToken)
    {
        await using var database = DatabaseMove.Open(engine);
        var administrators =
            from user in database.Users.AsNoTracking()
            join held in database.UserRoles on user.Id equals held.UserId
            join role in database.Roles on held.RoleId equals role.Id
            where role.Name == Roles.Administrator
            orderby user.NormalizedEmail
            select user;
        return await administrators.ToListAsync(cancellationToken);
    }

    /// <summary>Replaces any earlier code of the account.</summary>
    /// <returns>The path and query of the page that takes the code, for one hour.</returns>
    public static async Task<string> CreateLinkAsync(IDatabaseEngine engine, User user, DateTimeOffset now, CancellationToken cancellationToken)
    {
        string code = Secret.Create();
        string value = string.Create(CultureInfo.InvariantCulture, $"{(now + Lifetime).ToUnixTimeSeconds()} {Hash(user, code)}");
        await using var database = DatabaseMove.Open(engine);
        await database.InOneTransactionAsync(
            async () =>
            {
                await database.UserTokens.Where(token => token.UserId == user.Id && token.Name == TokenName)
                    .ExecuteDeleteAsync(cancellationToken);
                database.UserTokens.Add(new() { UserId = user.Id, LoginProvider = Provider, Name = TokenName, Value = value });
                await database.SaveChangesAsync(cancellationToken);
            },
            cancellationToken);
        return $"/password/reset?user={user.Id}&code={code}";
    }

    public static async Task<bool> IsValidAsync(
        KafkaQuizDbContext database, User user, string code, DateTimeOffset now, CancellationToken cancellationToken)
    {
        string? stored = await database.UserTokens
            .Where(token => token.UserId == user.Id && token.LoginProvider == Provider && token.Name == TokenName)
            .Select(token => token.Value)
            .SingleOrDefaultAsync(cancellationToken);
        return stored?.Split(' ') is [var expiry, var hash]
            && hash == Hash(user, code)
            && now.ToUnixTimeSeconds() < long.Parse(expiry, CultureInfo.InvariantCulture);
    }

    /// <summary>With the security stamp, so that any new password ends the code.</summary>
    private static string Hash(User user, string code) => Convert.ToHexString(Secret.Hash($"{user.SecurityStamp} {code}"));
}
