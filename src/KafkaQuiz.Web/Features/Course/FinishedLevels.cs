using System.Globalization;
using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>Keeps the starter levels that a user has finished among the preferences, which progress reads anyway.</summary>
internal static class FinishedLevels
{
    /// <returns>When each was last finished, by the id of its scene.</returns>
    public static Dictionary<string, DateTimeOffset> List(IEnumerable<(string Name, string? Value)> preferences) => preferences
        .Where(row => row.Name.StartsWith(UserPreferences.StarterLevel, StringComparison.Ordinal))
        .ToDictionary(
            row => row.Name[UserPreferences.StarterLevel.Length..], row => DateTimeOffset.Parse(row.Value!, CultureInfo.InvariantCulture));

    public static ValueTask<int> StoreAsync(IWriteTransaction database, Guid user, string scene, DateTimeOffset at) =>
        UserPreferences.SetAsync(database, user, UserPreferences.StarterLevel + scene, at.ToString("O", CultureInfo.InvariantCulture));
}
