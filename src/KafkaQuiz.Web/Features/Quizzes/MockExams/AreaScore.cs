using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;
using KafkaQuiz.Content.MockExams;

namespace KafkaQuiz.Web.Features.Quizzes.MockExams;

/// <summary>How an area of a submitted mock exam went.</summary>
/// <param name="Area">As the content defines it today.</param>
/// <param name="Questions">How many of its questions count, each with one point; 1 or more.</param>
/// <param name="Points">What they earned.</param>
/// <param name="WeakestSection">The section in which most points were lost; null if none was.</param>
internal sealed record AreaScore(MockExamArea Area, int Questions, Fraction Points, string? WeakestSection)
{
    public Fraction Share => Points / new Fraction(Questions, 1);

    public bool NeedsWork(decimal pass) => !GradeRounding.Reaches(Share, Fraction.Of(pass));

    /// <summary>The section in which the whole exam lost most, as the queue names it; null while it runs, or if none did.</summary>
    public static string? FindStudyFirst(RunAttempt run) => run.IsSubmitted ? FindLargestLoss(run.Items.Where(run.MayShow)) : null;

    /// <summary>None while the exam runs. A question whose key is withheld is left out, or a small area's score would reveal it.</summary>
    public static List<AreaScore> List(RunAttempt run, CourseContent content)
    {
        if (!run.IsSubmitted || content.FindMockExam(run.Attempt.Scope) is not { } exam) return [];
        var bySection = run.Items.Where(run.MayShow).ToLookup(item => item.Variant.QuestionId.Split('/')[0]);
        return
        [
            .. from area in exam.Areas
               let items = area.Sections.SelectMany(section => bySection[section]).ToList()
               where items.Count > 0
               let weakest = FindLargestLoss(items)
               select new AreaScore(area, items.Count, items.Aggregate(Fraction.Zero, (sum, item) => sum + item.Points), weakest),
        ];
    }

    private static string? FindLargestLoss(IEnumerable<RunItem> items) => MockExamLoss.FindLargest(
        items.Select(item => (item.Variant.QuestionId, item.Points / Fraction.Of(item.Variant.Points))))?.Section;
}
