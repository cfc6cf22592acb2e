using System.Security.Claims;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Quizzes;

/// <summary>
/// Keeps answer keys from somebody who teaches one class and sits an exam in another. Whatever shows the staff a key, or tells them
/// whether an answer is right, asks here.
/// </summary>
internal sealed class ExamineeKeys(IDatabaseReader database, CurrentCourse course, TimeProvider time)
{
    public static string Refusal => T(
        "본인이 응시하는 시험에 나오는 문제입니다. 그 시험을 마치고 결과가 공개된 뒤에 볼 수 있습니다.",
        "This question is in an exam that you are taking. You can see it once you have finished it and its results are released.");

    /// <summary>The ids of the questions whose keys the user may not see now.</summary>
    public ValueTask<IReadOnlySet<string>> WithheldAsync(ClaimsPrincipal user, CancellationToken cancellationToken) =>
        database.ReadAsync(
            state => QuestionAvailability.HiddenFromStaffAsync(state, user.UserId(), course.Content.ExamQuestions, time.GetUtcNow()),
            cancellationToken);

    public async Task<bool> WithholdsAsync(ClaimsPrincipal user, string? question, CancellationToken cancellationToken) =>
        question is not null && (await WithheldAsync(user, cancellationToken)).Contains(question);

    /// <summary>Which of these questions the user may not present to a class now: for the room's sake, or for their own.</summary>
    public async Task<HashSet<string>> WithheldInLessonAsync(
        ClaimsPrincipal user, Guid classId, IReadOnlyCollection<string> questions, CancellationToken cancellationToken)
    {
        var withheld = await database.ReadAsync(
            state => QuestionAvailability.HiddenOnProjectorAsync(state, classId, questions, time.GetUtcNow()), cancellationToken);
        withheld.UnionWith(questions.Intersect(await WithheldAsync(user, cancellationToken)));
        return withheld;
    }

    public async Task<bool> WithholdsInLessonAsync(
        ClaimsPrincipal user, Guid classId, string question, CancellationToken cancellationToken) =>
        (await WithheldInLessonAsync(user, classId, [question], cancellationToken)).Count > 0;

    /// <summary>Whether a plan can ask a private or exam-only question among them, whose text is as secret as its key.</summary>
    public async Task<bool> WithholdsBankOfAsync(ClaimsPrincipal user, QuizPlan plan, CancellationToken cancellationToken)
    {
        if (!plan.ExamPool && !plan.GetBankReferences().Any()) return false;
        var withheld = await WithheldAsync(user, cancellationToken);
        if (withheld.Any(plan.DrawsFromExamPool)) return true;
        return withheld.Where(OwnQuestion.IsOwn).Any(id => plan.Picked.Contains(id) || plan.DrawsFrom(OwnQuestion.GetBankKey(id)));
    }

    /// <summary>Whether somebody else's attempt asks one of them.</summary>
    public async Task<bool> WithholdsAttemptAsync(ClaimsPrincipal user, Guid attempt, CancellationToken cancellationToken)
    {
        var withheld = await WithheldAsync(user, cancellationToken);
        if (withheld.Count == 0) return false;
        var items = await database.ReadAsync(state => AttemptReads.ItemsAsync(state, attempt), cancellationToken);
        return items.Exists(item => withheld.Contains(item.QuestionId));
    }
}
