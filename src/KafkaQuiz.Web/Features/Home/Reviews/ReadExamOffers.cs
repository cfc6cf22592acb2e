using System.Security.Claims;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>Quizzes that are due in a learner's classes, as days to prepare for.</summary>
internal sealed class ReadExamOffers(ClassAccess classes, AssignedWorks works, CurrentCourse course)
{
    private const int Most = 5;

    /// <returns>The next first; for a visitor or a guest none.</returns>
    public async Task<IReadOnlyList<ExamOffer>> OfAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        var seats = (await classes.OfAsync(user, all: false, cancellationToken)).Where(seat => seat.Class.ArchivedAt is null && !seat.IsStaff).ToList();
        var due = (await works.OfAsync(seats, cancellationToken)).Where(work => work.Assignment.Kind != AssignmentKind.Lab && work.Times.DueAt > work.Now);
        return [.. due.Take(Most).Select(work => new ExamOffer(
            CalendarDay.At(work.Times.DueAt!.Value, ReaderZone.Current.Zone), AssignmentTexts.Title(work.Assignment, course.Content)))];
    }
}
