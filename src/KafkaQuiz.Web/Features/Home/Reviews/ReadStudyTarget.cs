using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>Reads a learner's target date, and the time left until it. Days are those of the reader's calendar.</summary>
internal sealed class ReadStudyTarget(KafkaQuizDbContext database, CurrentCourse course, TimeProvider time)
{
    /// <returns>The target, still without its portion; and the days until it, or null if there is no date.</returns>
    public async Task<(StudyTarget Target, StudyDays? Days)> HandleAsync(
        Guid learner, LearnerProgress progress, CancellationToken cancellationToken)
    {
        string? stored = await database.Set<ExamDay>().Where(exam => exam.LearnerId == learner)
            .Select(exam => exam.Day)
            .SingleOrDefaultAsync(cancellationToken);
        int minutes = await DailyMinutes.FindAsync(database, learner, cancellationToken) ?? StudyTarget.DefaultMinutesPerDay;
        if (stored is null) return (new(null, minutes, null), null);

        var zone = ReaderZone.Current.Zone;
        var today = CalendarDay.At(time.GetUtcNow(), zone);
        var day = DateOnly.ParseExact(stored, ExamDay.Format, CultureInfo.InvariantCulture);
        if (day < today) return (new(null, minutes, null), null);

        double spent = StudyMinutes.SpentOn(course.Content, progress.Course, progress.Grades, at => CalendarDay.At(at, zone) == today);
        return (new(day, minutes, null), new(day.DayNumber - today.DayNumber + 1, minutes, spent));
    }
}
