using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Exports a user's answers to polls. Whether they were right is left out: it would reveal the key of an open poll.</summary>
internal sealed class LessonAnswersOfUser(KafkaQuizDbContext database) : IPersonalData
{
    public string Name => "lessonAnswers";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken) => await (
        from answer in database.Set<LessonAnswer>()
        where answer.LearnerId == user
        join poll in database.Set<LessonPoll>() on answer.PollId equals poll.Id
        orderby answer.GivenAt
        select new { poll.ClassId, poll.QuestionId, answer.Value, answer.GivenAt }).ToListAsync(cancellationToken);
}
