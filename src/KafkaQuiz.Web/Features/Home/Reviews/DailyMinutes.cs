using System.Globalization;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>Stores <see cref="StudyTarget.MinutesPerDay"/> among the user's preferences.</summary>
internal static class DailyMinutes
{
    /// <returns>Null if the learner has not chosen.</returns>
    public static async Task<int?> FindAsync(KafkaQuizDbContext database, Guid user, CancellationToken cancellationToken)
    {
        string? stored = await database.UserTokens
            .Where(row => row.UserId == user && row.LoginProvider == UserPreferences.Provider && row.Name == UserPreferences.MinutesPerDay)
            .Select(row => row.Value)
            .SingleOrDefaultAsync(cancellationToken);
        return stored is null ? null : int.Parse(stored, CultureInfo.InvariantCulture);
    }

    public static ValueTask<int> SetAsync(IWriteTransaction database, Guid user, int minutes) =>
        UserPreferences.SetAsync(database, user, UserPreferences.MinutesPerDay, minutes.ToString(CultureInfo.InvariantCulture));
}
