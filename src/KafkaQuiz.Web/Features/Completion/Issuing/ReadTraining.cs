using KafkaQuiz.Credentials;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Completion.Issuing;

/// <summary>Finds the period and the training time that a new certificate states.</summary>
internal sealed class ReadTraining(KafkaQuizDbContext database)
{
    /// <summary>A day of a period is stored as its midnight in Korea, whatever the time zone of the class.</summary>
    public static DateTimeOffset ToStoredDay(DateOnly day) =>
        new DateTimeOffset(day, TimeOnly.MinValue, TimeSpan.FromHours(9)).ToUniversalTime();

    public async Task<(DateTimeOffset Start, DateTimeOffset End, int? Minutes)> HandleAsync(
        CompletedCourse completed, Classroom? classroom, CancellationToken cancellationToken)
    {
        DateTimeOffset? start;
        int? minutes;
        if (classroom is { Id: var classId })
        {
            minutes = classroom.TrainingMinutes;
            if (classroom is { PeriodStart: { } first, PeriodEnd: { } last }) return (first, last, minutes);
            start = await database.Set<ClassMember>()
                .Where(member => member.ClassId == classId && member.UserId == completed.LearnerId)
                .Select(member => (DateTimeOffset?)member.AddedAt)
                .FirstOrDefaultAsync(cancellationToken) ?? classroom.CreatedAt;
        }
        else
        {
            minutes = await database.Set<CertificateDesign>().Select(design => design.CourseMinutes)
                .SingleOrDefaultAsync(cancellationToken);
            start = await database.Set<Attempt>()
                .Where(attempt => attempt.LearnerId == completed.LearnerId)
                .OrderBy(attempt => attempt.StartedAt)
                .Select(attempt => (DateTimeOffset?)attempt.StartedAt)
                .FirstOrDefaultAsync(cancellationToken);
        }

        var period = GetOwnPeriod(start, completed.CompletedAt, ReaderZone.Find(classroom?.TimeZone));
        return (period.Start, period.End, minutes);
    }

    /// <summary>The period of a learner for whom none is set: from their start to their completion.</summary>
    public static (DateTimeOffset Start, DateTimeOffset End) GetOwnPeriod(
        DateTimeOffset? start, DateTimeOffset completedAt, TimeZoneInfo? zone)
    {
        var firstDay = Certificate.DayIn(start < completedAt ? start.Value : completedAt, zone);
        return (ToStoredDay(firstDay), ToStoredDay(Certificate.DayIn(completedAt, zone)));
    }
}
