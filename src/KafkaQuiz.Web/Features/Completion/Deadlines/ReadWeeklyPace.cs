using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Assignments;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>The study time that a learner needs to complete a class by its date.</summary>
/// <param name="Class">A class with a date to complete by, which has not passed.</param>
/// <param name="State">Where the learner stands on its plan.</param>
/// <param name="Remaining">The estimate for the class's open requirements.</param>
/// <param name="PerWeek">That time, spread over the weeks that are left.</param>
public sealed record WeeklyPace(Classroom Class, PaceState State, TimeSpan Remaining, TimeSpan PerWeek);

/// <summary>Applies <see cref="StudyTime"/> to what each class of a learner still requires, which may be a part of the course.</summary>
internal sealed class ReadWeeklyPace(OwnClassCompletion completions, CurrentCourse course, TimeProvider time)
{
    public async Task<List<WeeklyPace>> HandleAsync(
        IEnumerable<ClassSeat> seats, CourseProgress progress, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var paces = new List<WeeklyPace>();
        foreach (var seat in seats.Where(seat => seat.Class.ArchivedAt is null && seat.Class.CompleteBy >= now))
        {
            if (await completions.PreviewAsync(seat, cancellationToken) is not { Pace: { } pace } own) continue;

            var calendar = new ClassCalendar(seat.Class);
            var remaining = Estimate(course.Content, progress, own);
            var perWeek = StudyTime.PerWeek(remaining, calendar.GetDay(now), calendar.GetDay(seat.Class.CompleteBy!.Value));
            paces.Add(new(seat.Class, pace.State, remaining, perWeek));
        }

        return paces;
    }

    /// <summary>A minimum total and offline work have no estimate.</summary>
    private static TimeSpan Estimate(CourseContent content, CourseProgress progress, OwnCompletion own)
    {
        var open = own.Requirements.Where(one => !one.IsMet).ToLookup(one => one.Kind, one => one.Of);
        var assignments = own.Assignments.Where(one => open[RequirementKind.Assignment].Contains(one.Id.ToString()))
            .ToLookup(one => one.Kind);
        var quizzes = open[RequirementKind.Chapter].Concat(assignments[AssignmentKind.ChapterQuiz].Select(one => one.Scope)).ToHashSet();
        var labs = open[RequirementKind.Lab].Union(assignments[AssignmentKind.Lab].Select(one => one.Scope));
        return StudyTime.Estimate(
            content,
            progress.Chapters.Where(chapter => quizzes.Contains(chapter.Chapter.Number.ToString(CultureInfo.InvariantCulture))),
            labs,
            assignments[AssignmentKind.Quiz].Sum(one => QuizPlan.Read(one.Questions).Count));
    }
}
