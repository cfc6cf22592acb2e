using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>Estimates the time left to the certificate. <c>docs/reference/progress.md</c> states the assumptions.</summary>
internal static class StudyTime
{
    private const double DaysPerWeek = 7;

    /// <summary>If the course asks for only some of its chapters, the quickest ones count.</summary>
    public static TimeSpan Remaining(CourseContent content, CourseProgress progress)
    {
        double chapters = progress.Chapters.Where(chapter => !chapter.Passed)
            .Select(chapter => StudyMinutes.ToPass(content, chapter))
            .Order().Take(CertificateSteps.From(content, progress).QuizzesLeft).Sum();
        return TimeSpan.FromMinutes(chapters + progress.Chapters.Sum(chapter => MinutesOfOpenLabs(content, progress, chapter)));
    }

    public static TimeSpan Remaining(CourseContent content, CourseProgress progress, ChapterProgress chapter) =>
        TimeSpan.FromMinutes((chapter.Passed ? 0 : StudyMinutes.ToPass(content, chapter)) + MinutesOfOpenLabs(content, progress, chapter));

    /// <summary>The time to pass these chapters, do these labs and answer so many further questions.</summary>
    public static TimeSpan Estimate(
        CourseContent content, IEnumerable<ChapterProgress> chapters, IEnumerable<string> labs, int questions) =>
        TimeSpan.FromMinutes(
            chapters.Sum(chapter => StudyMinutes.ToPass(content, chapter))
            + labs.Sum(lab => content.Lab(lab)?.Minutes ?? 0)
            + (questions * StudyMinutes.PerQuestion));

    /// <summary>The time per week that finishes the work by the end of the last day. Within a week, that is all of it.</summary>
    public static TimeSpan PerWeek(TimeSpan remaining, DateOnly today, DateOnly lastDay) =>
        remaining / Math.Max(1, (lastDay.DayNumber - today.DayNumber + 1) / DaysPerWeek);

    public static string DescribePace(TimeSpan remaining, TimeSpan perWeek) => perWeek == remaining
        ? T($"그날까지 약 {Describe(perWeek)}을 공부하면 됩니다.", $"You need about {Describe(perWeek)} by then.")
        : T($"일주일에 약 {Describe(perWeek)}씩 공부하면 됩니다.", $"You need about {Describe(perWeek)} a week.");

    /// <summary>For a sentence.</summary>
    public static string Describe(TimeSpan time) => Round(time.TotalMinutes) switch
    {
        (0, var minutes) => T($"{minutes}분", Plural(minutes, "minute")),
        (var hours, 0) => T($"{hours}시간", $"{hours} hours"),
        var (hours, _) => T($"{hours}시간 30분", $"{hours}.5 hours"),
    };

    /// <summary>The same figure, for a button or a list.</summary>
    public static string Abbreviate(double estimate) => Round(estimate) switch
    {
        (0, var minutes) => T($"{minutes}분", $"{minutes} min"),
        (var hours, 0) => T($"{hours}시간", $"{hours} h"),
        var (hours, _) => T($"{hours}시간 30분", $"{hours}.5 h"),
    };

    /// <summary>Up to whole minutes below half an hour, five minutes up to an hour and a half, half hours below ten hours, and hours.</summary>
    private static (int Hours, int Minutes) Round(double minutes)
    {
        int step = minutes switch { < 30 => 1, <= 90 => 5, < 600 => 30, _ => 60 };
        int rounded = (int)Math.Ceiling(minutes / step) * step;
        return rounded <= 90 ? (0, rounded) : Math.DivRem(rounded, 60);
    }

    private static int MinutesOfOpenLabs(CourseContent content, CourseProgress progress, ChapterProgress chapter) => chapter.Sections
        .SelectMany(section => content.LabsOf(section.Section.Id))
        .Where(lab => progress.RequiredLabs.TryGetValue(lab.Id, out bool isDone) && !isDone)
        .Sum(lab => lab.Minutes);
}
