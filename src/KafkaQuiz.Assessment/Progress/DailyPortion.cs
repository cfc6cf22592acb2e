namespace KafkaQuiz.Assessment.Progress;

/// <summary>The remaining steps of the course, spread over the days until a learner's target date.</summary>
/// <param name="Today">What is still to do today; empty once today's portion is done.</param>
/// <param name="LeftOut">The last steps, for which the learner's time does not suffice.</param>
/// <param name="MinutesNeeded">The daily time in which everything would fit.</param>
public sealed record DailyPortion(IReadOnlyList<RemainingStep> Today, IReadOnlyList<RemainingStep> LeftOut, double MinutesNeeded)
{
    /// <summary>However little time the learner has, it takes one short practice to finish a day's portion.</summary>
    private const double MinDailyMinutes = SectionProgress.EnoughToKnow * StudyMinutes.PerQuestion;

    /// <summary>Fills each day with the learner's time, so more than is needed finishes the course early.</summary>
    /// <param name="steps">In the recommended order.</param>
    /// <param name="days">Counting today and the target date; 1 or more.</param>
    /// <param name="minutesPerDay">The time that the learner has.</param>
    /// <param name="minutesSpentToday">Counts towards today's portion, which would otherwise refill with every finished step.</param>
    public static DailyPortion From(IReadOnlyList<RemainingStep> steps, int days, int minutesPerDay, double minutesSpentToday)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(days, 1);
        double remaining = steps.Sum(step => step.Minutes);
        double needed = (remaining + minutesSpentToday) / days;
        if (minutesSpentToday > needed) needed = remaining / (days - 1);

        int today = CountFitting(steps, minutesPerDay - minutesSpentToday);
        if (minutesSpentToday < MinDailyMinutes) today = Math.Max(today, 1);

        double available = Math.Max(0, minutesPerDay - minutesSpentToday) + ((double)minutesPerDay * (days - 1));
        int fitting = Math.Max(today, CountFitting(steps, available));
        return new([.. steps.Take(today)], [.. steps.Skip(fitting)], needed);
    }

    /// <summary>Steps are not split, so one counts if at least half of it fits.</summary>
    private static int CountFitting(IReadOnlyList<RemainingStep> steps, double minutes)
    {
        int count = 0;
        while (count < steps.Count && steps[count].Minutes / 2 <= minutes)
        {
            minutes -= steps[count].Minutes;
            count++;
        }

        return count;
    }
}
