using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Quizzes.Pages;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>The beginning of a learner's queue.</summary>
/// <param name="Steps">Those for today, or the first of the next day if none is left. Empty if the course has no questions.</param>
/// <param name="Target">With the portion that belongs to these steps.</param>
/// <param name="Reviews">The schedule that they were made with.</param>
internal sealed record OwnQueue(IReadOnlyList<Recommendation> Steps, StudyTarget Target, ReviewSchedule Reviews);

/// <summary>Gathers what <see cref="StudyQueue"/> depends on, and puts its first items into words.</summary>
internal sealed class ReadQueue(
    ReadReviews reviews, ReadStudyTarget targets, IDatabaseReader database, CurrentCourse course, TimeProvider time) : IStudyQueue
{
    /// <param name="learner">Null for a visitor.</param>
    /// <param name="progress">The learner's.</param>
    /// <param name="classStep">The next step in the plans of their classes, if there is one.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<OwnQueue> HandleAsync(
        Guid? learner, LearnerProgress progress, PlanStep? classStep, CancellationToken cancellationToken)
    {
        var (target, days) = learner is { } id ? await targets.HandleAsync(id, progress, cancellationToken) : (StudyTarget.None, null);
        var schedule = await reviews.OfAsync(learner, cancellationToken);
        var queue = Create(progress, classStep, days, schedule.Due.Count);
        var steps = await DescribeAsync(queue, progress, classStep, schedule.Due.Count, cancellationToken);
        return new(steps, target with { Portion = queue.Portion }, schedule);
    }

    /// <summary>Class work is first whatever the target date is, and a whole class opens its home page just before an exam.</summary>
    public async Task<OwnQueue> ReadWithoutTargetAsync(
        Guid learner, LearnerProgress progress, PlanStep classStep, CancellationToken cancellationToken)
    {
        var schedule = await reviews.OfAsync(learner, cancellationToken);
        var queue = Create(progress, classStep, days: null, schedule.Due.Count);
        return new(await DescribeAsync(queue, progress, classStep, schedule.Due.Count, cancellationToken), StudyTarget.None, schedule);
    }

    public async Task<Recommendation?> FindFirstAsync(
        Guid learner, LearnerProgress progress, string scope, CancellationToken cancellationToken)
    {
        var (_, days) = await targets.HandleAsync(learner, progress, cancellationToken);

        // Only then can a review be first.
        int due = days is not null || progress.Course.Complete ? (await reviews.OfAsync(learner, cancellationToken)).Due.Count : 0;
        var steps = await DescribeAsync(Create(progress, null, days, due), progress, null, due, cancellationToken);
        var first = steps.Count > 0 ? steps[0] : null;
        if (first?.Item?.Kind == QueueKind.Unfinished) return first;

        var notAdded = progress.Course.OptionalChapters
            .FirstOrDefault(chapter => $"{chapter.Chapter.Number}" == scope.Split('.')[0] && !progress.Course.HasChosen(chapter));
        return notAdded is not null && CourseWalk.FindInChapter(course.Content, progress.Course, notAdded, progress.PassedLabs) is { } item
            ? QueueTexts.Describe(item, course.Content)
            : first;
    }

    public async Task<NextStep?> FindCourseStepAsync(Guid learner, LearnerProgress progress, CancellationToken cancellationToken)
    {
        var (_, days) = await targets.HandleAsync(learner, progress, cancellationToken);
        return Create(progress, null, days, due: 0).Items.FirstOrDefault(item => item.Step is not null)?.Step;
    }

    private StudyQueue Create(LearnerProgress progress, PlanStep? classStep, StudyDays? days, int due) =>
        StudyQueue.Create(course.Content, new(progress.Course, progress.PassedLabs)
        {
            HasClassWork = classStep is not null,
            Unfinished = FindUnfinished(progress),
            ReviewQuestions = Math.Min(due, StartReview.Most),
            Days = days,
        });

    public static UnfinishedWork? FindUnfinished(LearnerProgress progress)
    {
        if (progress.Open is not { } open) return null;
        var own = progress.Grades.Where(grade => grade.AttemptId == open.Id).Select(grade => grade.GradedAt).ToList();
        var lastWorked = own.Append(open.StartedAt).Max();
        bool hasMovedOn = progress.Grades.Select(grade => grade.GradedAt).Concat(progress.Course.LabTimes.Values)
            .Concat(progress.Course.StarterLevelTimes.Values).Any(at => at > lastWorked);
        bool cannotWait = open.Kind is AttemptKind.ClassQuiz or AttemptKind.MockExam;
        return new(open.Scope, open.ItemCount - own.Count, IsAbandoned: hasMovedOn && !cannotWait);
    }

    private async Task<List<Recommendation>> DescribeAsync(
        StudyQueue queue, LearnerProgress progress, PlanStep? classStep, int due, CancellationToken cancellationToken)
    {
        var steps = new List<Recommendation>();
        foreach (var item in queue.Items.Take(Math.Max(queue.TodayCount, 1)))
        {
            var step = item.Kind switch
            {
                QueueKind.ClassWork => QueueTexts.Describe(classStep!),
                QueueKind.Unfinished => await DescribeAsync(progress.Open!, cancellationToken),
                QueueKind.StarterLevel => QueueTexts.Describe(item.StarterLevel!),
                QueueKind.Review => QueueTexts.DescribeReview(due),
                _ => QueueTexts.Describe(item, course.Content),
            };

            // A class may ask for the very attempt or section that would follow.
            if (!steps.Exists(earlier => earlier.Href == step.Href)) steps.Add(step with { Item = step.Item ?? item });
        }

        return steps;
    }

    private async Task<Recommendation> DescribeAsync(Attempt open, CancellationToken cancellationToken)
    {
        if (open.Kind.GetOwnEnd(open.StartedAt) is { } end) return QueueTexts.DescribeTimed(open, end - time.GetUtcNow());
        var step = QueueTexts.Describe(open);
        if (open is not { Kind: AttemptKind.Review, RetryOf: null }) return step;
        var items = await database.ReadLatestAsync(state => AttemptReads.ItemsAsync(state, open.Id), cancellationToken);
        return step with { Title = IdeaTitles.FindPracticeTitle(course.Content, items.Select(item => item.QuestionId)) ?? step.Title };
    }
}
