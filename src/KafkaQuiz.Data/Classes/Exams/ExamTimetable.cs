namespace KafkaQuiz.Data.Classes.Exams;

/// <summary>A sitting with the times and the code that are in force.</summary>
/// <param name="Id">Null for the first, which has the exam's own times.</param>
/// <param name="Number">1 for the first.</param>
/// <param name="OpensAt">Null if it is open from the beginning.</param>
/// <param name="EndsAt">Without anybody's extra time; null if it stays open.</param>
/// <param name="AccessCode">Empty for none.</param>
/// <param name="Groups">Its sections. The first has none listed: it takes everybody else.</param>
internal sealed record ScheduledSitting(
    Guid? Id, int Number, DateTimeOffset? OpensAt, DateTimeOffset? EndsAt, string AccessCode, IReadOnlyList<string> Groups)
{
    public bool IsMakeUp => Id is not null && Groups.Count == 0;

    public bool IsOpen(DateTimeOffset now) => !(now < OpensAt) && !(now >= EndsAt);
}

/// <summary>All sittings of an exam, including the first.</summary>
internal static class ExamTimetable
{
    /// <summary>By opening time.</summary>
    public static List<ScheduledSitting> GetTimetable(this Assignment exam)
    {
        List<ScheduledSitting> timetable = [new(null, 1, exam.OpensAt, exam.ClosesAt, exam.AccessCode, [])];
        foreach (var (sitting, times) in exam.GetSittings().Zip(exam.GetTimesOfSittings().Skip(1)))
        {
            string code = sitting.AccessCode.Length > 0 ? sitting.AccessCode : exam.AccessCode;
            timetable.Add(new(sitting.Id, timetable.Count + 1, times.OpensAt, times.ClosesAt, code, sitting.Groups));
        }

        return timetable;
    }

    /// <summary>The open sitting that opened last, or else the next one, or else the last one.</summary>
    public static ScheduledSitting GetCurrentSitting(this Assignment exam, DateTimeOffset now)
    {
        var timetable = exam.GetTimetable();

        // The sittings of an exam without an end stay open, but are current only for their planned time.
        if (exam.ClosesAt is null) return timetable[exam.GetSittings().FindLastIndex(sitting => sitting.IsOpen(now)) + 1];
        return timetable.FindLast(sitting => sitting.IsOpen(now)) ?? timetable.Find(sitting => sitting.OpensAt > now) ?? timetable[^1];
    }

    /// <summary>Whether the member is named in a sitting that has yet to open.</summary>
    public static bool HasMakeUpAhead(this Assignment exam, AssignmentStanding standing, DateTimeOffset now) =>
        standing.SittingOpensAt > now && exam.GetSittings().Exists(sitting => sitting.Members.Contains(standing.MemberId));
}
