using KafkaQuiz.Content;
using KafkaQuiz.Content.Questions;
using KafkaQuiz.Data.Reviews;
using KafkaQuiz.Statistics.Reviews;
using KafkaQuiz.Web.Platform.TimeZones;

namespace KafkaQuiz.Web.Features.Home.Reviews;

/// <summary>A question that a learner was asked before.</summary>
/// <param name="Question">As the course has it today.</param>
/// <param name="Chance">To know it today, 0 to 1.</param>
/// <param name="In">Days until its next review; 0 is today.</param>
public sealed record RememberedQuestion(Question Question, double Chance, int In);

/// <summary>What a learner is to review when. Days are those of the reader's calendar.</summary>
/// <param name="Questions">All that were ever asked and that the course still asks.</param>
/// <param name="Today">The reader's day.</param>
/// <param name="Exam">The day of the exam that is prepared for; null where there is none ahead.</param>
public sealed record ReviewSchedule(IReadOnlyList<RememberedQuestion> Questions, DateOnly Today, DateOnly? Exam)
{
    /// <summary>Days that are shown ahead, today among them.</summary>
    public const int DaysAhead = 14;

    private static readonly ReviewPlan plan = new(Fsrs.Standard);

    /// <summary>What is due today, first what is most likely forgotten.</summary>
    public IReadOnlyList<RememberedQuestion> Due { get; } =
        [.. Questions.Where(question => question.In == 0).OrderBy(question => question.Chance).ThenBy(question => question.Question.Id, StringComparer.Ordinal)];

    /// <summary>How many questions fall on each of the next days.</summary>
    public IReadOnlyList<(DateOnly Day, int Questions)> Ahead { get; } =
        [.. Enumerable.Range(0, DaysAhead).Select(day => (Today.AddDays(day), Questions.Count(question => question.In == day)))];

    /// <summary>The next day on which something is due; null where nothing ever is.</summary>
    public DateOnly? Next => Questions.Count == 0 ? null : Today.AddDays(Questions.Min(question => question.In));

    /// <param name="content">The course: questions that were retired or left it are not asked any more.</param>
    /// <param name="memories">The learner's.</param>
    /// <param name="zone">The reader's.</param>
    /// <param name="exam">The day of an exam; one that is over does not matter.</param>
    public static ReviewSchedule Of(CourseContent content, IEnumerable<QuestionMemory> memories, DateTimeOffset now, TimeZoneInfo zone, DateOnly? exam)
    {
        var today = CalendarDay.At(now, zone);
        if (exam < today) exam = null;
        int? left = exam?.DayNumber - today.DayNumber;
        return new(
            [.. from memory in memories
                let question = content.FindForPractice(memory.QuestionId)
                where question is not null
                let state = new MemoryState(memory.Stability, memory.Difficulty)
                let since = Math.Max(0, today.DayNumber - CalendarDay.At(memory.ReviewedAt, zone).DayNumber)
                select new RememberedQuestion(question, Fsrs.Standard.Retrievability(state, since), In(state, since, left))],
            today, exam);
    }

    // Nothing is asked twice a day, however near the exam is: what was answered on its day comes no more before it.
    private static int In(MemoryState memory, int since, int? exam) =>
        Math.Max(since == 0 ? 1 : 0, (exam is { } days && days + since > 0 ? plan.NextReviewBefore(memory, since, days) : null) ?? plan.NextReview(memory, since));
}
