using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Operations;

namespace KafkaQuiz.Web.Features.Accounts.Passwords;

/// <summary>The code that an administrator reads out to somebody who cannot get the password link by mail.</summary>
internal static class ResetCode
{
    public const int Minutes = 15;

    /// <summary>
    /// 59 bits, which cannot be guessed within its lifetime at any request rate. A shorter code would need a limit on wrong attempts, with
    /// which a classmate could use up somebody else's code.
    /// </summary>
    private const int Length = 12;

    private static readonly OneTimeCode Stored = new("PasswordResetCode", TimeSpan.FromMinutes(Minutes));

    public static async Task<string> CreateAsync(
        KafkaQuizDbContext database, User user, DateTimeOffset now, CancellationToken cancellationToken)
    {
        string code = SpokenCode.Create(Length);
        await Stored.SaveAsync(database, user, code, now, cancellationToken);
        return SpokenCode.Format(code);
    }

    public static async Task<bool> IsValidAsync(
        KafkaQuizDbContext database, User user, string? typed, DateTimeOffset now, CancellationToken cancellationToken) =>
        SpokenCode.Parse(typed, Length) is { } code && await Stored.IsValidAsync(database, user, code, now, cancellationToken);
}
