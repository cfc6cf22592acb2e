using KafkaQuiz.Assessment.Grading;
using KafkaQuiz.Assessment.Levels;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>Grades and stores the answer to the open question of a level check, and finishes the check after the last one.</summary>
internal sealed class AnswerLevelCheck(KafkaQuizDbContext database, ReadLevelChecks checks, TimeProvider time)
{
    internal enum Outcome
    {
        Done,
        NotFound,

        /// <summary>The answer is not for the open question.</summary>
        Stale,

        /// <summary>The answer is empty or cannot be read. That costs nothing: the question stays open.</summary>
        Refused,
    }

    /// <param name="Position">The position of the question that was shown.</param>
    /// <param name="Version">Its content hash. An exam or an edit may have replaced the question since.</param>
    /// <param name="Response">Null for "I don't know".</param>
    internal sealed record Request(int Position, string Version, Response? Response);

    public async Task<(Outcome Outcome, string? Problem)> HandleAsync(
        Guid learner, Guid id, Request request, CancellationToken cancellationToken)
    {
        if (await checks.FindAsync(learner, id, cancellationToken) is not { } view) return (Outcome.NotFound, null);

        string value = (request.Response ?? Response.Empty).Json;
        if (view is { Question: { } question, Choice: { } choice }
            && view.Position == request.Position && question.ContentHash == request.Version)
        {
            var (isRight, problem) = request.Response is { } response ? Grade(view.Position, question, response) : (false, null);
            if (problem is not null) return (Outcome.Refused, problem);

            var answer = new LevelAnswer(choice.Traits, isRight);
            bool isLast = choice.Selection.FindNext([.. view.Run.Answers, answer]) is null;
            if (await TryAddAsync(view, answer, value, isLast, cancellationToken)) return (Outcome.Done, null);
        }

        bool isRepeat = await database.Set<LevelCheckAnswer>()
            .AnyAsync(stored => stored.CheckId == id && stored.Position == request.Position && stored.Value == value, cancellationToken);
        return isRepeat ? (Outcome.Done, null) : (Outcome.Stale, T(
            "이미 답했거나 다른 문제로 바뀌어서 방금 보낸 답은 반영하지 않았습니다.",
            "That question was already answered or has been replaced, so your last answer was not counted."));
    }

    /// <summary>Ends a check early. Chapters without enough answers get no verdict.</summary>
    /// <returns>False if there is no such check, or it is somebody else's.</returns>
    public async Task<bool> FinishAsync(Guid learner, Guid id, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        return await database.Set<LevelCheck>().Where(check => check.Id == id && check.LearnerId == learner)
            .ExecuteUpdateAsync(set => set.SetProperty(check => check.FinishedAt, check => check.FinishedAt ?? now), cancellationToken) > 0;
    }

    private static (bool IsRight, string? Problem) Grade(int position, QuestionVariant question, Response response)
    {
        if (SaveResponses.FindRefusal(new(position, null, response), question) is { } refusal) return (false, refusal.Shown());

        var graded = Grader.Grade(question, response);
        if (graded.Status == GradeStatus.Graded) return (graded.IsRight, null);
        return (false, graded.Problem?.Shown() ?? T("답하거나 ‘모르겠습니다’를 눌러 주세요.", "Answer the question, or press “I don't know”."));
    }

    /// <returns>False if another request has answered the question or finished the check meanwhile.</returns>
    private Task<bool> TryAddAsync(LevelView view, LevelAnswer answer, string value, bool isLast, CancellationToken cancellationToken) =>
        database.InOneTransactionAsync(
            async () =>
            {
                var (id, position) = (view.Run.Check.Id, view.Position);
                var check = await database.Set<LevelCheck>().SingleOrDefaultAsync(row => row.Id == id, cancellationToken);
                bool isAnswered = await database.Set<LevelCheckAnswer>()
                    .AnyAsync(stored => stored.CheckId == id && stored.Position == position, cancellationToken);
                if (check is not { FinishedAt: null } || isAnswered) return false;

                var now = time.GetUtcNow();
                if (isLast) check.FinishedAt = now;
                database.Add(new LevelCheckAnswer
                {
                    CheckId = id,
                    Position = position,
                    QuestionId = answer.Question.Id,
                    Chapter = answer.Question.Chapter,
                    IsHard = answer.Question.IsHard,
                    GuessPercent = answer.Question.GuessPercent,
                    Value = value,
                    IsRight = answer.IsRight,
                    GivenAt = now,
                });
                await database.SaveChangesAsync(cancellationToken);
                return true;
            },
            cancellationToken);
}
