namespace KafkaQuiz.Assessment.Progress.Queue;

/// <summary>
/// What a learner does next, in one order (docs/reference/progress.md). Every page's main button is the first item, today's portion is
/// the beginning, and what will not fit is the end.
/// </summary>
/// <param name="Items">Each assumes that those before it succeed. They are worked out on demand, so take only those that you need.</param>
/// <param name="Portion">Null without a target date, and once the course is complete.</param>
/// <param name="TodayCount">How many of the first items are for today.</param>
internal sealed record StudyQueue(IEnumerable<QueueItem> Items, DailyPortion? Portion, int TodayCount)
{
    /// <summary>The steps of the course that stand for a day's work if there is no target date.</summary>
    private const int UsualSteps = 3;

    public static StudyQueue Create(CourseContent content, StudySituation situation)
    {
        var (course, portion) = Schedule(content, situation);
        int stepsToday = portion is null ? UsualSteps : CountUpToLast(course, portion.Today.Count);
        var today = course.Take(Math.Max(stepsToday, 1)).ToList();

        // Weak ideas do not wait for tomorrow, even if the portion is done.
        if (stepsToday == 0 && today is [{ IsRemedy: false }]) today.Clear();
        var later = course.Skip(today.Count);

        if (situation.ReviewQuestions > 0)
        {
            // Reviews never end, so they close the day instead of holding up the way to the certificate.
            int place = situation.Progress.Complete ? today.TakeWhile(item => item.IsRemedy).Count() : today.Count;
            today.Insert(place, new(QueueKind.Review, situation.ReviewQuestions * StudyMinutes.PerQuestion)
            {
                Questions = situation.ReviewQuestions,
            });
        }

        if (StarterLevels.FindDue(content, situation.Progress) is { } level)
            today.Insert(0, new(QueueKind.StarterLevel, 0) { StarterLevel = level });

        if (situation.Unfinished is { } work)
        {
            int place = ComesBefore(work, today.FirstOrDefault()) ? 0 : 1;
            today.Insert(place, new(QueueKind.Unfinished, work.QuestionsLeft * StudyMinutes.PerQuestion));
        }

        if (situation.HasClassWork) today.Insert(0, new(QueueKind.ClassWork, 0));
        return new(today.Concat(later), portion, today.Count);
    }

    /// <summary>Whether unfinished work goes before the item that would otherwise be first.</summary>
    public static bool ComesBefore(UnfinishedWork work, QueueItem? item) => !work.IsAbandoned || item is null || Overlaps(work, item);

    private static (IEnumerable<QueueItem> Course, DailyPortion? Portion) Schedule(CourseContent content, StudySituation situation)
    {
        var (progress, passedLabs) = situation;
        if (situation.Days is not { } days || progress.Complete) return (CourseWalk.List(content, progress, passedLabs), null);

        var (course, portion) = Divide(allowsDetour: true);
        return portion is not null && LeavesOutFoundations(content, progress, portion) ? Divide(allowsDetour: false) : (course, portion);

        (List<QueueItem>, DailyPortion?) Divide(bool allowsDetour)
        {
            var items = CourseWalk.List(content, progress, passedLabs, allowsDetour).ToList();
            var steps = RemainingStep.From(items);
            return (items, steps.Count == 0 ? null : DailyPortion.From(steps, days.Count, days.MinutesPerDay, days.MinutesSpentToday));
        }
    }

    /// <summary>Whether finishing the chapter that the learner has jumped to would cost them part of an earlier one.</summary>
    private static bool LeavesOutFoundations(CourseContent content, CourseProgress progress, DailyPortion portion)
    {
        var path = new LearningPath(content, progress);
        if (path.FindPosition()?.Chapter is not { Passed: false } current) return false;
        var earlier = path.ListOpen().TakeWhile(chapter => !ReferenceEquals(chapter, current));
        return earlier.Any(chapter => portion.LeftOut.Any(step => step.Chapter == chapter.Chapter.Number));
    }

    /// <summary>The length of the shortest beginning that holds so many required steps.</summary>
    private static int CountUpToLast(IEnumerable<QueueItem> course, int requiredSteps) =>
        course.Index().Where(entry => entry.Item.IsRequired).Take(requiredSteps).Select(entry => entry.Index + 1).LastOrDefault();

    /// <summary>
    /// A second attempt at the same section or quiz would be wasted. An open quiz also keeps its questions from being practised, which may
    /// leave none for an idea, while a section has enough others.
    /// </summary>
    private static bool Overlaps(UnfinishedWork work, QueueItem item) => item.Step is { Kind: not NextKind.DoLab } step
        && (work.Scope == step.Scope || (item.Kind == QueueKind.Idea && work.Scope == step.Scope.Split('.')[0]));
}
