using System.Security.Claims;
using KafkaQuiz.Content.Questions.Own;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Banks;
using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Authoring.Banks;

/// <summary>
/// The image of an instructor's question goes to those who may see the question: whoever has it in an attempt, whoever may read its bank,
/// and the staff of a class whose assignments can ask it. Everybody else is refused.
/// </summary>
internal sealed class PrivateFigures(KafkaQuizDbContext database, BankAccess access, PublishedBanks published) : IPrivateFigures
{
    public async Task<string?> FindQuestionAsync(string contentHash, CancellationToken cancellationToken)
    {
        string? id = await database.Set<BankQuestionVersion>().Where(version => version.ContentHash == contentHash)
            .Select(version => version.BankKey + "/" + version.Name).FirstOrDefaultAsync(cancellationToken);

        // Attempts keep their images when the bank is deleted.
        id ??= await database.Set<AttemptItem>().Where(item => item.ContentHash == contentHash)
            .Select(item => item.QuestionId).FirstOrDefaultAsync(cancellationToken);
        return id is not null && OwnQuestion.IsOwn(id) ? id : null;
    }

    public async Task<bool> MaySeeAsync(ClaimsPrincipal user, string questionId, CancellationToken cancellationToken)
    {
        if (user.FindUserId() is not { } userId) return false;

        var asked =
            from attempt in database.Set<Attempt>()
            where attempt.LearnerId == userId
            join item in database.Set<AttemptItem>() on attempt.Id equals item.AttemptId
            select item.QuestionId;
        if (await asked.ContainsAsync(questionId, cancellationToken)) return true;

        var askedInLessons =
            from member in database.EnrolledMembers()
            where member.UserId == userId
            join lesson in database.Set<Lesson>() on member.ClassId equals lesson.ClassId
            join poll in database.Set<LessonPoll>() on lesson.PollId equals poll.Id
            select poll.QuestionId;
        if (await askedInLessons.ContainsAsync(questionId, cancellationToken)) return true;

        string key = OwnQuestion.GetBankKey(questionId);
        if ((await access.ListAsync(user, cancellationToken)).Exists(bank => bank.Key == key)) return true;
        return await IsAssignedAsync(userId, user.IsAdministrator(), questionId, cancellationToken);
    }

    /// <summary>Whether a class that the user teaches can ask the question, or has asked it. Administrators can open every class.</summary>
    private async Task<bool> IsAssignedAsync(Guid user, bool isAdministrator, string questionId, CancellationToken cancellationToken)
    {
        var teaching = database.EnrolledMembers()
            .Where(member => member.UserId == user && member.Role != ClassRole.Learner);
        var assignments = database.Set<Assignment>()
            .Where(assignment => isAdministrator || teaching.Any(member => member.ClassId == assignment.ClassId));

        string drawn = $"\"{OwnQuestion.GetBankKey(questionId)}\"";
        string picked = $"\"{questionId}\"";
        var classes = await assignments.Where(row => row.Questions.Contains(drawn) || row.Questions.Contains(picked))
            .Select(row => row.ClassId).Distinct().ToListAsync(cancellationToken);
        foreach (var classId in classes)
        {
            var content = await published.ForClassAsync(classId, [questionId], cancellationToken);
            if (content.Question(questionId) is not null) return true;
        }

        var asked =
            from assignment in assignments
            join assigned in database.Set<AssignedAttempt>() on assignment.Id equals assigned.AssignmentId
            join item in database.Set<AttemptItem>() on assigned.AttemptId equals item.AttemptId
            select item.QuestionId;
        return await asked.ContainsAsync(questionId, cancellationToken);
    }
}
