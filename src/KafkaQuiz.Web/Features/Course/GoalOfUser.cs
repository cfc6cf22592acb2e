using KafkaQuiz.Data.Accounts;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>A user's goal and optional chapters as the accounts see them: handed over by a guest, and exported.</summary>
internal sealed class GoalOfUser(KafkaQuizDbContext database) : IGuestWork, IPersonalData
{
    public string Name => "learningPath";

    /// <summary>A goal that the account has chosen stays.</summary>
    public async Task MoveAsync(Guid guest, Guid account, CancellationToken cancellationToken)
    {
        if (await FindAsync(guest, cancellationToken) is { } goal && await FindAsync(account, cancellationToken) is null)
            await UserPreferences.SetAsync(new ContextStatements(database), account, UserPreferences.LearningGoal, goal);
        foreach (int chapter in await ListChaptersAsync(guest, cancellationToken))
            await ChooseChapter.StoreAsync(new ContextStatements(database), account, chapter, isChosen: true);
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken) =>
        new { Goal = await FindAsync(user, cancellationToken), OptionalChapters = await ListChaptersAsync(user, cancellationToken) };

    private async Task<List<int>> ListChaptersAsync(Guid user, CancellationToken cancellationToken)
    {
        var rows = await database.UserTokens.AsNoTracking()
            .Where(row => row.UserId == user && row.LoginProvider == UserPreferences.Provider)
            .ToListAsync(cancellationToken);
        return ChooseChapter.ListChosen(rows.Select(row => (row.Name, row.Value)));
    }

    private Task<string?> FindAsync(Guid user, CancellationToken cancellationToken) => database.UserTokens
        .Where(row => row.UserId == user && row.LoginProvider == UserPreferences.Provider && row.Name == UserPreferences.LearningGoal)
        .Select(row => row.Value)
        .SingleOrDefaultAsync(cancellationToken);
}
