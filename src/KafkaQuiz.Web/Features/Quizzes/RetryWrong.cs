using System.Security.Cryptography;
using KafkaQuiz.Assessment;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>Begins a practice of the questions that a submitted attempt did not earn in full, in new variants of today's content.</summary>
internal sealed class RetryWrong(AttemptReader reader, StartAttempt start, CurrentCourse course, ShownVariants variants, IDatabaseReader database)
{
    /// <returns>Null where the attempt is not found.</returns>
    public async Task<StartAttempt.Result?> HandleAsync(Guid learner, Guid id, Guid newId, CancellationToken cancellationToken)
    {
        if (await reader.FindAsync(learner, id, cancellationToken) is not { } attempt) return null;
        if (!attempt.IsSubmitted)
            return new StartAttempt.Refused(T("아직 제출하지 않은 시도입니다. 먼저 제출해 주세요.", "This attempt has not been submitted yet. Submit it first."));
        if (attempt.IsHeldBack)
            return new StartAttempt.Refused(T("아직 결과가 공개되지 않은 퀴즈입니다. 공개된 뒤에 다시 풀 수 있습니다.", "The results of this quiz have not been released yet. You can retry it once they are."));
        if (attempt.Level != ReleaseLevel.Keys)
        {
            return new StartAttempt.Refused(T(
                "정답이 공개되지 않은 퀴즈는 다시 풀 수 없습니다.", "You cannot retry a quiz whose correct answers have not been released."));
        }

        var (kind, scope) = attempt.Attempt.Kind switch
        {
            AttemptKind.Review or AttemptKind.MockExam => (AttemptKind.Review, ""),
            AttemptKind.SectionPractice => (AttemptKind.SectionPractice, attempt.Attempt.Scope),
            _ => (AttemptKind.ChapterPractice, attempt.Attempt.Scope),
        };
        var content = course.Content;
        ulong seed = BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)));
        var asked = await database.ReadAsync(state => AskedBefore.OfAsync(state, learner, scope), cancellationToken);
        QuestionVariant[] shown =
        [
            .. from item in attempt.Items
               where item.Points < Fraction.Of(item.Variant.Points) && !attempt.IsWithheld(item)
               let question = content.FindForPractice(item.Variant.QuestionId)
               where question is not null
               select variants.Draw(question, seed, [item.Variant.Seed, .. asked.Seeds(question.Id)]),
        ];
        if (shown.Length == 0 && attempt.Items.Any(attempt.IsWithheld))
        {
            return new StartAttempt.Refused(T(
                "남은 문제는 풀고 있는 퀴즈나 시험에도 나오는 문제입니다. 그 결과가 공개된 뒤에 다시 풀어 보세요.",
                "The remaining questions are also in an exam or your open quiz. Retry them once its results are out."));
        }

        if (shown.Length == 0 && attempt.Items.Any(item => item.Points < Fraction.Of(item.Variant.Points)))
        {
            return new StartAttempt.Refused(T(
                "틀린 문제는 연습에 더 이상 나오지 않습니다. 같은 절의 다른 문제를 연습해 보세요.",
                "The questions you missed have been retired or are not for practice. Practise other questions from the same section."));
        }

        if (shown.Length == 0)
            return new StartAttempt.Refused(T("다시 풀 문제가 없습니다. 모두 맞혔습니다.", "There is nothing to retry: all your answers were correct."));

        var request = new StartAttempt.Request(newId, kind, scope, FeedbackTiming.Each);
        return await start.BeginAsync(learner, request, content, seed, shown, id, cancellationToken);
    }
}
