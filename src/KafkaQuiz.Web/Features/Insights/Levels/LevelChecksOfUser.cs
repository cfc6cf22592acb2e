using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>Hands a guest's level checks over to an account, and exports a user's.</summary>
internal sealed class LevelChecksOfUser(
    KafkaQuizDbContext database, IDatabaseReader reader, CurrentCourse course, ShownVariants variants, TimeProvider time)
    : IGuestWork, IPersonalData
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
            state => QuestionAvailability.HiddenInPracticeAsync(state, user, Guid.Empty, time.GetUtcNow()), cancellationToken);
        var byCheck = answers.ToLookup(answer => answer.CheckId);
        return checks.ConvertAll(check => new
        {
            check.Id,
            Round = check.RoundId,
            check.StartedAt,
            check.FinishedAt,
            Chapters = check.FinishedAt is null ? null : LevelRun.From(check, byCheck[check.Id]).GetMap(course.Content).Chapters
                .Select(chapter => new { chapter.Chapter, Level = LevelTexts.Name(chapter.Level) }),
            Answers =
                from answer in byCheck[check.Id]
                let isHidden = hidden.Contains(answer.QuestionId)
                let words = isHidden ? default : PutInWords(check, answer)
                select new
                {
                    answer.Position,
                    answer.QuestionId,
                    words.Question,
                    answer.Value,
                    words.Text,
                    IsRight = isHidden ? (bool?)null : answer.IsRight,
                    answer.GivenAt,
                },
        });
    }

    /// <summary>A check does not store what it showed, so the question is drawn again from today's course.</summary>
    private (string? Question, IReadOnlyList<string>? Text) PutInWords(LevelCheck check, LevelCheckAnswer answer)
    {
        if (course.Content.Question(answer.QuestionId) is not { } question || !Response.TryParse(answer.Value, out var response))
            return default;

        var variant = variants.Draw(question, unchecked((ulong)check.Seed));
        if (response.IsEmpty) return (variant.Ask.Shown(), [T("모르겠습니다", "I don't know")]);

        // Another verdict shows that the question was edited since: the stored keys may stand for other choices now.
        bool isAsGraded = Grader.Grade(variant, response).IsRight == answer.IsRight;
        return (variant.Ask.Shown(), isAsGraded ? AnswerWords.Of(variant, response).Texts : null);
    }
}
