using KafkaQuiz.Assessment.Drawing;
using KafkaQuiz.Assessment.Levels;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>Reads a learner's level checks.</summary>
internal sealed class ReadLevelChecks(
    KafkaQuizDbContext database, IDatabaseReader reader, CurrentCourse course, ShownVariants variants, TimeProvider time)
{
    /// <summary>The learner's checks, newest first.</summary>
    public async Task<List<LevelRun>> ListAsync(Guid learner, CancellationToken cancellationToken) =>
        await ReadAsync(database.Set<LevelCheck>().Where(check => check.LearnerId == learner), cancellationToken);

    /// <summary>These checks with their answers, newest first.</summary>
    public async Task<List<LevelRun>> ReadAsync(IQueryable<LevelCheck> checks, CancellationToken cancellationToken)
    {
        var found = await checks.AsNoTracking().OrderByDescending(check => check.StartedAt).ToListAsync(cancellationToken);
        if (found.Count == 0) return [];

        var answers = await database.Set<LevelCheckAnswer>().AsNoTracking()
            .Where(answer => checks.Any(check => check.Id == answer.CheckId))
            .ToListAsync(cancellationToken);
        var byCheck = answers.ToLookup(answer => answer.CheckId);
        return found.ConvertAll(check => LevelRun.From(check, byCheck[check.Id]));
    }

    /// <returns>Null if there is no such check, or it is somebody else's.</returns>
    public async Task<LevelView?> FindAsync(Guid learner, Guid id, CancellationToken cancellationToken)
    {
        var runs = await ListAsync(learner, cancellationToken);
        if (runs.Find(one => one.Check.Id == id) is not { } run) return null;

        runs.Remove(run);
        return run.IsFinished
            ? new LevelView(run) { Earlier = FindEarlier(run, runs) }
            : await WithOpenQuestionAsync(run, runs, cancellationToken);
    }

    /// <summary>The last check before this one that has a verdict on any chapter.</summary>
    private LevelRun? FindEarlier(LevelRun run, List<LevelRun> others) => others
        .Where(other => other.Check.FinishedAt < run.Check.FinishedAt)
        .Where(other => other.GetMap(course.Content).Chapters.Any(chapter => chapter.Level != ChapterLevel.TooFewAnswers))
        .MaxBy(other => other.Check.FinishedAt);

    /// <summary>Every request chooses it again, so a question that an exam reserves meanwhile is neither shown nor graded.</summary>
    private async Task<LevelView> WithOpenQuestionAsync(LevelRun run, List<LevelRun> others, CancellationToken cancellationToken)
    {
        var content = course.Content;
        var reserved = await reader.ReadAsync(
            state => QuestionAvailability.ReservedInLevelCheckAsync(state, run.Check.LearnerId, time.GetUtcNow()), cancellationToken);
        var lastAsked = others.SelectMany(other => other.Answers, (other, answer) => (answer.Question.Id, other.Check.StartedAt))
            .GroupBy(asked => asked.Id, asked => asked.StartedAt)
            .ToDictionary(times => times.Key, times => times.Max());
        ulong seed = unchecked((ulong)run.Check.Seed);
        var firstCheck = others.Append(run).Select(one => one.Check).MinBy(check => (check.StartedAt, check.Id))!;
        var pool = LevelQuestion.ListFor(content)
            .Where(question => !reserved.Contains(question.Id) && !SeededOrder.IsDecoy(firstCheck.Seed, question.Id));
        var selection = new LevelSelection(pool, lastAsked, seed);
        return selection.FindNext(run.Answers) is { } next
            ? new LevelView(run) { Question = variants.Draw(content.Question(next.Id)!, seed), Choice = (selection, next) }
            : new LevelView(run);
    }
}
