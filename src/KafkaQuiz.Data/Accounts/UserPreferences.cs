using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Writing;

namespace KafkaQuiz.Data.Accounts;

/// <summary>A user's choices, as named values in Identity's <c>UserTokens</c>. They are deleted with the user.</summary>
public static class UserPreferences
{
    /// <summary>The <c>LoginProvider</c> that tells these rows from those of sign-in methods.</summary>
    public const string Provider = "KafkaQuiz.Preferences";

    /// <summary>The minutes a day that a learner has until their target date.</summary>
    public const string MinutesPerDay = "MinutesPerDay";

    /// <summary>The id of a goal of the course.</summary>
    public const string LearningGoal = "LearningGoal";

    /// <summary>Begins the name of one row for each chosen optional chapter, whose value is the chapter's number.</summary>
    public const string OptionalChapter = "OptionalChapter.";

    /// <summary>Followed by a scene's id, names the row that says when the user last finished that starter level.</summary>
    public const string StarterLevel = "StarterLevel.";

    /// <summary>All choices of a user.</summary>
    public static ValueTask<List<(string Name, string? Value)>> ListAsync(IReadTransaction database, Guid user) => database.QueryAsync(
        """SELECT "Name", "Value" FROM "UserTokens" WHERE "UserId" = @p1 AND "LoginProvider" = @p2""",
        row => (row.GetString(0), row.GetStringOrNull(1)), user, Provider);

    /// <returns>The number of rows deleted.</returns>
    public static ValueTask<int> RemoveAsync(IWriteTransaction database, Guid user, string name) => database.ExecuteAsync(
        """DELETE FROM "UserTokens" WHERE "UserId" = @p1 AND "LoginProvider" = @p2 AND "Name" = @p3""", user, Provider, name);

    /// <returns>The number of rows written.</returns>
    public static ValueTask<int> SetAsync(IWriteTransaction database, Guid user, string name, string value) => database.ExecuteAsync(
        """
        INSERT INTO "UserTokens" ("UserId", "LoginProvider", "Name", "Value") VALUES (@p1, @p2, @p3, @p4)
        ON CONFLICT ("UserId", "LoginProvider", "Name") DO UPDATE SET "Value" = excluded."Value"
        """,
        user, Provider, name, value);
}
