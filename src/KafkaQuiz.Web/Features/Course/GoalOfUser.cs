using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>A user's goal, optional chapters and starter levels as the accounts see them: handed over by a guest, and exported.</summary>
internal sealed class GoalOfUser(KafkaQuizDbContext database) : IGuestWork, IPersonalData
{
    public string Name => "learningPath";

    /// <summary>A goal that the account has chosen stays.</summary>
    public async Task MoveAsync(Guid guest, Guid account, CancellationToken cancellationToken)
    {
        if (await FindAsync(guest, cancellationToken) is { } goal && await FindAsync(account, cancellationToken) is null)
            await UserPreferences.SetAsync(new ContextStatements(database), account, UserPreferences.LearningGoal, goal);
        var preferences = await ListPreferencesAsync(guest, cancellationToken);
        foreach (int chapter in ChooseChapter.ListChosen(preferences))
            await ChooseChapter.StoreAsync(new ContextStatements(database), account, chapter, isChosen: true);
        foreach (var (level, at) in FinishedLevels.List(preferences))
            await FinishedLevels.StoreAsync(new ContextStatements(database), account, level, at);
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var preferences = await ListPreferencesAsync(user, cancellationToken);
        return new
        {
            Goal = await FindAsync(user, cancellationToken),
            OptionalChapters = ChooseChapter.ListChosen(preferences),
            StarterLevels = FinishedLevels.List(preferences).OrderBy(level => level.Value)
                .Select(level => new { Scene = level.Key, FinishedAt = level.Value }).ToList(),
        };
    }

    private async Task<List<(string Name, string? Value)>> ListPreferencesAsync(Guid user, CancellationToken cancellationToken)
    {
        var rows = await database.UserTokens.AsNoTracking()
            .Where(row => row.UserId == user && row.LoginProvider == UserPreferences.Provider)
            .ToListAsync(cancellationToken);
        return rows.ConvertAll(row => (row.Name, row.Value));
    }

    private Task<string?> FindAsync(Guid user, CancellationToken cancellationToken) => database.UserTokens
        .Where(row => row.UserId == user && row.LoginProvider == UserPreferences.Provider && row.Name == UserPreferences.LearningGoal)
        .Select(row => row.Value)
        .SingleOrDefaultAsync(cancellationToken);
}
