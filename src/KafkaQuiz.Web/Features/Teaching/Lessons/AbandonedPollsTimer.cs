using KafkaQuiz.Data.Lessons;
using KafkaQuiz.Web.Platform.Operations;

namespace KafkaQuiz.Web.Features.Teaching.Lessons;

/// <summary>Ends lessons that timed out at a poll, so that its wrong answers enter reviews. Several nodes may do so at once.</summary>
internal sealed class AbandonedPollsTimer(LessonWriter lessons, Scoped<KafkaQuizDbContext> jobs, TimerServices services)
    : RecurringWork<KafkaQuizDbContext>("abandoned-polls", TimeSpan.FromMinutes(15), jobs, services)
{
    protected override async Task TurnAsync(KafkaQuizDbContext database, CancellationToken cancellationToken)
    {
        var now = Time.GetUtcNow();
        var classes = await database.Set<Lesson>()
            .Where(lesson => lesson.PollId != null && lesson.OpenUntil <= now)
            .Select(lesson => lesson.ClassId)
            .ToListAsync(cancellationToken);
        foreach (var classId in classes) await lessons.ChangeAsync(classId, edit => edit.DoNotReopen(), cancellationToken);
    }
}
