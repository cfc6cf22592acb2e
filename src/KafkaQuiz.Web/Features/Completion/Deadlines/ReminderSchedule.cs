using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>When a learner who is behind or overdue gets their next reminder.</summary>
internal static class ReminderSchedule
{
    public const int MaxLimit = 10;

    /// <summary>Without an end, the hourly job would evaluate every class that nobody has archived for ever.</summary>
    public static readonly TimeSpan EndsAfterDeadline = TimeSpan.FromDays(90);

    private static readonly TimeSpan Interval = TimeSpan.FromDays(7);

    /// <param name="limit">The class's limit; 0 allows a single reminder before the deadline.</param>
    /// <param name="sent">When the learner was reminded so far.</param>
    /// <param name="completeBy">The learner's deadline.</param>
    /// <param name="now">The server's time.</param>
    /// <param name="movedAt">When the learner's deadline was moved. Reminders of the earlier one do not count towards the limit.</param>
    public static bool IsDue(
        int limit, IReadOnlyCollection<DateTimeOffset> sent, DateTimeOffset completeBy, DateTimeOffset now, DateTimeOffset? movedAt = null)
    {
        if (now > completeBy + EndsAfterDeadline) return false;

        // The last of several is kept back, so that a learner who was behind all along still hears that the deadline has passed.
        int allowed = PacePlan.IsLate(now, completeBy) ? limit : Math.Max(1, limit - 1);
        return sent.Count(at => !(at < movedAt)) < allowed && sent.All(at => now - at >= Interval);
    }
}
