using System.Security.Cryptography;
using KafkaQuiz.Assessment.Drawing;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>Begins a practice of the questions that are due, or of those that measure one objective, in new variants.</summary>
internal sealed class StartReview(ReadReviews reviews, StartAttempt start, GradeHistory history, CurrentCourse course, ShownVariants variants, IDatabaseReader database, TimeProvider time)
{
    /// <summary>Questions of a review at most.</summary>
    public const int Most = QuestionDraw.Longest;

    /// <param name="learner">Who.</param>
    /// <param name="newId">Of the attempt; sent twice, it starts one.</param>
    /// <param name="objective"><c>4.3/idle-members</c>; empty for what is due today.</param>
    /// <param name="length">How many questions at most; null for as many as usual.</param>
    /// <param name="isShort">Whether an objective that was answered before gets the short practice of a weak idea.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    public async Task<StartAttempt.Result> HandleAsync(
        Guid learner, Guid newId, string? objective, int? length, bool isShort, CancellationToken cancellationToken)
    {
        var content = course.Content;
        ulong seed = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));
        var grades = string.IsNullOrEmpty(objective) ? [] : await history.OfAsync(learner, cancellationToken);
        IReadOnlyList<Question> questions = string.IsNullOrEmpty(objective)
            ? [.. (await reviews.OfAsync(learner, cancellationToken)).Due.Select(due => due.Question)]
            : [.. PracticeDraw.OrderForIdea(
                content.Full.Questions.Where(question => $"{question.Section}/{question.Info.Objective}" == objective),
                grades,
                seed)];
        // What is asked in an exam is not practised meanwhile.
        var now = time.GetUtcNow();
        var (withheld, asked) = await database.ReadAsync(
            async state => (
                await QuestionAvailability.HiddenInPracticeAsync(state, learner, newId, now),
                await AskedBefore.OfAsync(state, learner, "")),
            cancellationToken);
        var idea = isShort ? IdeaProgress.List(content, grades).FirstOrDefault(one => $"{one.Section.Id}/{one.Objective}" == objective) : null;
        var drawn = idea is null ? questions : WeakSpots.Draw(content, idea, grades, withheld.ToHashSet(), seed);
        QuestionVariant[] shown = [.. drawn.Where(question => !withheld.Contains(question.Id)).Take(length ?? Most).Select(question => variants.Draw(question, seed, asked.Seeds(question.Id)))];
        if (shown.Length == 0) return new StartAttempt.Refused(Nothing(questions.Count > 0, objective));
        return await start.BeginAsync(learner, new(newId, AttemptKind.Review, "", FeedbackTiming.Each), content, seed, shown, null, cancellationToken);
    }

    private static string Nothing(bool isWithheld, string? objective) => (isWithheld, string.IsNullOrEmpty(objective)) switch
    {
        (true, _) => T(
            "남은 문제는 풀고 있는 퀴즈나 시험에도 나오는 문제입니다. 그 결과가 공개된 뒤에 복습하세요.",
            "The remaining questions are also in an exam or your open quiz. Review them once its results are out."),
        (_, true) => T("오늘 복습할 문제가 없습니다.", "You have nothing to review today."),
        _ => T("이 목표의 문제가 없습니다. 복습 화면에서 다시 골라 주세요.", "There are no questions for this objective. Choose another one on the review page."),
    };
}
