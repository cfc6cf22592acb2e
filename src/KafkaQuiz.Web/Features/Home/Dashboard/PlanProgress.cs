namespace KafkaQuiz.Web.Features.Home.Dashboard;

/// <summary>Something that a learner has to do.</summary>
/// <param name="Due">The first day on which the plan expects it to be done; null if the plan has no date for it.</param>
/// <param name="Done">Null while it is not done.</param>
internal readonly record struct PlannedWork(DateOnly? Due, DateOnly? Done);

/// <summary>Shares of the required work on one day, 0 to 100. Those of the learners are null for a day in the future.</summary>
internal sealed record ProgressPoint(DateOnly Day, double Plan, double? LowerQuartile, double? Median, double? UpperQuartile);

/// <summary>How much of their required work the learners of a class have done over time, beside how much was due.</summary>
/// <param name="Points">By day.</param>
/// <param name="Today">The one of today, or the last one if the class is over.</param>
internal sealed record PlanProgress(IReadOnlyList<ProgressPoint> Points, ProgressPoint Today)
{
    private const int MaxPoints = 20;

    public bool HasPlan => Points[^1].Plan > 0;

    public bool IsBehind => Today.Median < Today.Plan;

    /// <summary>What the median learner will have done at the end, if they go on doing the same share of what is due.</summary>
    public double Forecast => IsBehind ? Today.Median!.Value / Today.Plan * 100 : 100;

    /// <param name="learners">The required work of each learner.</param>
    /// <param name="start">The first day of the class.</param>
    /// <param name="today">In the class's time zone.</param>
    /// <returns>Null if nobody has required work.</returns>
    public static PlanProgress? Calculate(IEnumerable<PlannedWork[]> learners, DateOnly start, DateOnly today)
    {
        var all = learners.Where(works => works.Length > 0).ToList();
        if (all.Count == 0) return null;

        var lastDue = all.Max(works => works.Max(work => work.Due)) ?? today;
        var lastDone = all.Max(works => works.Max(work => work.Done)) ?? lastDue;
        var days = ChooseDays(start, today, end: lastDone > lastDue ? lastDone : lastDue);
        var points = days.ConvertAll(day => Measure(all, day, isPast: day <= today));
        return new(points, points.FindLast(point => point.Day <= today)!);
    }

    /// <summary>Every day of a short class, else whole weeks; always with today and the last day.</summary>
    private static List<DateOnly> ChooseDays(DateOnly start, DateOnly today, DateOnly end)
    {
        int first = Math.Min(start.DayNumber, Math.Min(today.DayNumber, end.DayNumber));
        int length = end.DayNumber - first;
        int step = length <= MaxPoints ? 1 : 7 * (int)Math.Ceiling(length / 7.0 / MaxPoints);
        var days = new SortedSet<DateOnly> { end, today < end ? today : end };
        for (int day = first; day < end.DayNumber; day += step) days.Add(DateOnly.FromDayNumber(day));
        return [.. days];
    }

    private static ProgressPoint Measure(List<PlannedWork[]> learners, DateOnly day, bool isPast)
    {
        // Sections and excuses give learners different plans.
        double plan = Quantile(Sorted(ShareDue), 0.5);
        if (!isPast) return new(day, plan, null, null, null);
        var done = Sorted(ShareDone);
        return new(day, plan, Quantile(done, 0.25), Quantile(done, 0.5), Quantile(done, 0.75));

        List<double> Sorted(Func<PlannedWork[], DateOnly, double> share) => [.. learners.Select(works => share(works, day)).Order()];
    }

    private static double ShareDue(PlannedWork[] works, DateOnly day) => 100.0 * works.Count(work => work.Due <= day) / works.Length;

    private static double ShareDone(PlannedWork[] works, DateOnly day) => 100.0 * works.Count(work => work.Done <= day) / works.Length;

    private static double Quantile(List<double> sorted, double share)
    {
        double rank = share * (sorted.Count - 1);
        double below = sorted[(int)Math.Floor(rank)];
        return below + ((sorted[(int)Math.Ceiling(rank)] - below) * (rank - Math.Floor(rank)));
    }
}
