using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>What another time zone does to the times of a class. They keep their instants, so the class's clock shows other times.</summary>
internal static class ZoneChange
{
    /// <summary>The form field that confirms a change. Its value is the zone that was asked about.</summary>
    public const string Field = "confirmedZone";

    /// <summary>Says how the times will read, with the latest one as the example; null if none will read differently.</summary>
    /// <param name="database">Has the class's assignments.</param>
    /// <param name="classroom">With its new zone.</param>
    /// <param name="oldZoneId">The zone in which the times were entered.</param>
    /// <param name="cancellationToken">Ends the query.</param>
    public static async Task<string?> DescribeAsync(
        KafkaQuizDbContext database, Classroom classroom, string oldZoneId, CancellationToken cancellationToken)
    {
        if (classroom.TimeZone == oldZoneId) return null;
        var (oldZone, newZone) = (ReaderZone.Find(oldZoneId)!, ReaderZone.Find(classroom.TimeZone)!);
        var assignments = await database.Set<Assignment>().AsNoTracking()
            .Where(assignment => assignment.ClassId == classroom.Id).ToListAsync(cancellationToken);
        var times = assignments.Select(assignment => assignment.DueAt).OrderDescending()
            .Concat(assignments.SelectMany(assignment => new[] { assignment.ClosesAt, assignment.OpensAt, assignment.ScheduledReleaseAt }))
            .Concat([classroom.CompleteBy, classroom.AppealsUntil, classroom.TermStartsAt, classroom.PaceStartsAt]);
        if (times.FirstOrDefault(time => time is { } at && oldZone.GetUtcOffset(at) != newZone.GetUtcOffset(at)) is not { } example) return null;

        string before = $"{ClassCalendar.Describe(example, oldZone)} ({oldZoneId})";
        string after = $"{ClassCalendar.Describe(example, newZone)} ({classroom.TimeZone})";
        return T(
            $"시간대를 바꾸면 이미 입력한 시작과 마감 시각이 새 시간대로 환산됩니다: {before} → {after}. "
            + "입력했던 시각 그대로 두려면 저장한 뒤 과제 탭에서 고치세요.",
            $"Existing opening and due times will be converted to the new zone: {before} becomes {after}. "
            + "To keep the times as you typed them, correct them under Work after saving.");
    }
}
