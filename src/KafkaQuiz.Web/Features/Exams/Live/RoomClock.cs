using KafkaQuiz.Data.Classes.Exams;

namespace KafkaQuiz.Web.Features.Exams.Live;

/// <summary>The end that a proctor announces to a sitting. Neither one learner's extra time nor a latecomer moves it. Pure.</summary>
internal static class RoomClock
{
    /// <returns>
    /// While learners work, the median end of the attempts without anybody's own time. Otherwise the end of the sitting, or null if it
    /// has none. Both include the minutes that the whole room got.
    /// </returns>
    public static DateTimeOffset? GetEnd(
        Assignment exam, ScheduledSitting sitting, IReadOnlyList<ExamCandidate> candidates, DateTimeOffset now)
    {
        var grants = candidates.ToDictionary(candidate => candidate.Member.Id, candidate => candidate.Standing.GetGrants());
        int roomMinutes = grants.Values
            .SelectMany(own => own.ListStaffGrants())
            .Where(grant => grant is { IsSuspended: false, IsUndone: false })
            .GroupBy(grant => grant.Id)
            .Where(same => same.First().IsForRoom || same.Count() == candidates.Count)
            .Sum(same => same.Max(grant => grant.Minutes));
        var room = AssignmentTimes.Of(exam, new AssignmentStanding { ClosesAt = sitting.EndsAt, MoreMinutes = roomMinutes });

        var attempts = candidates.Select(candidate => candidate.Attempt).OfType<ExamAttempt>().ToList();
        var firstStart = attempts.Where(attempt => attempt.IsRunning(now)).Min(attempt => (DateTimeOffset?)attempt.StartedAt);

        // Those who left early still count, so the clock does not jump as the room empties. Yesterday's attempts do not.
        var ends = attempts.Select(GetUsualEnd).Where(end => end > firstStart).Order().ToList();
        return ends.Count == 0 ? room.ClosesAt : ends[(ends.Count - 1) / 2];

        DateTimeOffset? GetUsualEnd(ExamAttempt attempt) =>
            room.ClosingOf(attempt.StartedAt)?.AddMinutes(attempt.OutageMinutes + grants[attempt.MemberId].OutageMinutes);
    }
}
