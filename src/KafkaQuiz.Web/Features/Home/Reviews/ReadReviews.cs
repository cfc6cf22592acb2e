using System.Globalization;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>Reads what a learner is to review when: as much as there are questions, however often they were asked. It writes nothing and waits for nobody.</summary>
internal sealed class ReadReviews(KafkaQuizDbContext database, CurrentCourse course, TimeProvider time)
{
    /// <param name="learner">Whose; null for a visitor without one.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<ReviewSchedule> OfAsync(Guid? learner, CancellationToken cancellationToken)
    {
        var memories = learner is null ? [] : await database.Set<QuestionMemory>().AsNoTracking().Where(memory => memory.LearnerId == learner).ToListAsync(cancellationToken);
        var exam = memories.Count == 0 ? null
            : await database.Set<ExamDay>().Where(exam => exam.LearnerId == learner).Select(exam => exam.Day).SingleOrDefaultAsync(cancellationToken);
        return ReviewSchedule.Of(
            course.Content, memories, time.GetUtcNow(), ReaderZone.Current.Zone, exam is null ? null : DateOnly.ParseExact(exam, ExamDay.Format, CultureInfo.InvariantCulture));
    }
}
