using System.Globalization;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Classes.Announcements;

/// <summary>An assignment's title and times in the language of a mail's recipient.</summary>
internal static class AssignmentMailTexts
{
    public static string GetTitle(string language, Assignment assignment, CourseContent content)
    {
        // The course's own titles take the language of the running code.
        var before = CultureInfo.CurrentUICulture;
        CultureInfo.CurrentUICulture = CultureInfo.GetCultureInfo(language);
        try
        {
            return AssignmentTexts.Title(assignment, content);
        }
        finally
        {
            CultureInfo.CurrentUICulture = before;
        }
    }

    /// <summary>One line for each time, in the class's time zone.</summary>
    public static string DescribeTimes(string language, Classroom classroom, DateTimeOffset? opensAt, DateTimeOffset dueAt)
    {
        var zone = ReaderZone.Find(classroom.TimeZone) ?? TimeZoneInfo.Utc;
        string due = In(language, $"마감: {Korean(dueAt)}", $"Due: {English(dueAt)}");
        return opensAt is { } opens ? In(language, $"시작: {Korean(opens)}", $"Opens: {English(opens)}") + "\n" + due : due;

        string Korean(DateTimeOffset at) => Format(at, zone, "yyyy년 M월 d일 HH:mm");

        string English(DateTimeOffset at) => Format(at, zone, "d MMMM yyyy, HH:mm");
    }

    private static string Format(DateTimeOffset at, TimeZoneInfo zone, string format) =>
        $"{TimeZoneInfo.ConvertTime(at, zone).ToString(format, CultureInfo.InvariantCulture)} ({ReaderZone.Offset(zone, at)})";
}
