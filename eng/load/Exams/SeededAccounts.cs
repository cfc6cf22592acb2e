using KafkaQuiz.Data;
using KafkaQuiz.Data.Accounts;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Load.Exams;

/// <summary>
/// Makes signed-in learners without hashing a password for each, which would take longer than their exam. Each begins as a guest, and
/// becomes an account in the database. The statements name only columns that older versions have too.
/// </summary>
internal static class SeededAccounts
{
    private const int AtOnce = 8;

    /// <summary>They get the password hash of <paramref name="template"/>, so signing in costs what it does for that account.</summary>
    public static async Task CreateAsync(
        KafkaQuizDbContext database, SiteBrowser template, IReadOnlyList<SiteBrowser> learners, string joinCode,
        CancellationToken cancellationToken)
    {
        var parallel = new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancellationToken };
        await Parallel.ForEachAsync(learners, parallel, async (browser, cancel) => await browser.BecomeGuestAsync(cancel));

        var model = await database.Users.Where(user => user.Email == template.Email)
            .Select(user => new { user.PasswordHash, user.ConsentVersion, user.ConsentedAt }).SingleAsync(cancellationToken);
        foreach (var learner in learners)
        {
            var (id, email, normalized) = (learner.UserId, learner.Email, learner.Email.ToUpperInvariant());
            await database.Users.Where(user => user.Id == id).ExecuteUpdateAsync(
                set => set
                    .SetProperty(user => user.IsGuest, false).SetProperty(user => user.DisplayName, "학습자")
                    .SetProperty(user => user.UserName, email).SetProperty(user => user.NormalizedUserName, normalized)
                    .SetProperty(user => user.Email, email).SetProperty(user => user.NormalizedEmail, normalized)
                    .SetProperty(user => user.PasswordHash, model.PasswordHash)
                    .SetProperty(user => user.ConsentVersion, model.ConsentVersion)
                    .SetProperty(user => user.ConsentedAt, model.ConsentedAt),
                cancellationToken);
        }

        // The next request then gets the cookie of an account.
        await database.Set<UserSession>()
            .ExecuteUpdateAsync(set => set.SetProperty(session => session.ClaimsChanged, true), cancellationToken);
        await Parallel.ForEachAsync(learners, parallel, async (browser, cancel) =>
        {
            await browser.TakeTokenAsync(cancel);
            await browser.AskAsync(HttpMethod.Post, $"join/{joinCode}", new { }, cancel);
        });
    }
}
