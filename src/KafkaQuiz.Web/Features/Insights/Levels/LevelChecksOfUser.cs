using KafkaQuiz.Data.Levels;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>Hands a guest's level checks over to an account, and exports a user's.</summary>
internal sealed class LevelChecksOfUser(KafkaQuizDbContext database, IDatabaseReader reader, TimeProvider time) : IGuestWork, IPersonalData
{
    public string Name => "levelChecks";

    public Task MoveAsync(Guid guest, Guid account, CancellationToken cancellationToken) => database.Set<LevelCheck>()
        .Where(check => check.LearnerId == guest)
        .ExecuteUpdateAsync(set => set.SetProperty(check => check.LearnerId, account), cancellationToken);

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var own = database.Set<LevelCheck>().AsNoTracking().Where(check => check.LearnerId == user);
        var checks = await own.OrderBy(check => check.StartedAt).ToListAsync(cancellationToken);
        var answers = await database.Set<LevelCheckAnswer>().AsNoTracking()
            .Where(answer => own.Any(check => check.Id == answer.CheckId))
            .OrderBy(answer => answer.Position).ToListAsync(cancellationToken);
        var hidden = await reader.ReadAsync(
            state => QuestionAvailability.HiddenEverywhereAsync(state, user, Guid.Empty, time.GetUtcNow()), cancellationToken);
        return checks.ConvertAll(check => new
        {
            check.Id,
            Round = check.RoundId,
            check.StartedAt,
            check.FinishedAt,
            Answers = answers.Where(answer => answer.CheckId == check.Id).Select(answer => new
            {
                answer.Position,
                answer.QuestionId,
                answer.Value,
                IsRight = hidden.Contains(answer.QuestionId) ? (bool?)null : answer.IsRight,
                answer.GivenAt,
            }),
        });
    }
}
