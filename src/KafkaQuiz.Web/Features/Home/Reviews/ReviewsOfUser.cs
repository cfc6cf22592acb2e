using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>A user's memories and exam day as the accounts see them: handed over by a guest, exported.</summary>
internal sealed class ReviewsOfUser(KafkaQuizDbContext database) : IGuestWork, IPersonalData
{
    public string Name => "reviews";

    public async Task MoveAsync(Guid guest, Guid account, CancellationToken cancellationToken)
    {
        var memories = database.Set<QuestionMemory>();
        var known = memories.Where(memory => memory.LearnerId == account).Select(memory => memory.QuestionId);
        await memories.Where(memory => memory.LearnerId == guest && !known.Contains(memory.QuestionId))
            .ExecuteUpdateAsync(set => set.SetProperty(memory => memory.LearnerId, account), cancellationToken);
        // What both were asked is counted again from both histories.
        var both = await memories.Where(memory => memory.LearnerId == guest).ExecuteDeleteAsync(cancellationToken);
        var stale = await database.Set<StaleMemory>().Where(stale => stale.LearnerId == guest).ExecuteDeleteAsync(cancellationToken);
        if (both + stale > 0) await MemoryWrites.CountAgainAsync(new ContextStatements(database), account);

        if (await DailyMinutes.FindAsync(database, guest, cancellationToken) is { } minutes
            && await DailyMinutes.FindAsync(database, account, cancellationToken) is null)
        {
            await DailyMinutes.SetAsync(new ContextStatements(database), account, minutes);
        }

        var exams = database.Set<ExamDay>();
        await exams.Where(exam => exam.LearnerId == guest && !exams.Any(other => other.LearnerId == account))
            .ExecuteUpdateAsync(set => set.SetProperty(exam => exam.LearnerId, account), cancellationToken);
        await exams.Where(exam => exam.LearnerId == guest).ExecuteDeleteAsync(cancellationToken);
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken) => new
    {
        Exam = await database.Set<ExamDay>().Where(exam => exam.LearnerId == user).Select(exam => exam.Day).SingleOrDefaultAsync(cancellationToken),
        MinutesPerDay = await DailyMinutes.FindAsync(database, user, cancellationToken),
        Questions = await database.Set<QuestionMemory>().Where(memory => memory.LearnerId == user).OrderBy(memory => memory.QuestionId)
            .Select(memory => new { memory.QuestionId, memory.Stability, memory.Difficulty, memory.ReviewedAt }).ToListAsync(cancellationToken),
    };
}
