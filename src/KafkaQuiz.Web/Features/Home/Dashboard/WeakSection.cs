using KafkaQuiz.Content;
using KafkaQuiz.Data.Analysis;
using KafkaQuiz.Web.Languages;

namespace KafkaQuiz.Web.Features.Home.Dashboard;

/// <summary>A section of the course in which a class scores below the mastery threshold.</summary>
/// <param name="Section">Such as <c>4.3</c>.</param>
/// <param name="Title">In the reader's language.</param>
/// <param name="Percent">The share of the points earned in first attempts at the class's quizzes, 0 to 100.</param>
/// <param name="Answers">The number of answers behind it.</param>
public sealed record WeakSection(string Section, string Title, decimal Percent, int Answers)
{
    /// <summary>Fewer answers say little about a class.</summary>
    internal const int MinAnswers = 10;

    /// <summary>The weakest first. Instructors' own questions belong to no section, and are left out.</summary>
    internal static List<WeakSection> Find(IEnumerable<EarnedMark> marks, CourseContent content)
    {
        var bySection = marks
            .GroupBy(mark => mark.Asked.QuestionId)
            .ToLookup(question => content.Question(question.Key)?.Section);
        var found =
            from section in content.Course.Sections
            let answers = bySection[section.Id].SelectMany(question => question).ToList()
            where answers.Count >= MinAnswers
            let share = answers.Sum(mark => mark.Points) / answers.Sum(mark => mark.Asked.MaxPoints)
            where share < (double)content.Course.Completion.SectionMastery
            orderby share
            select new WeakSection(section.Id, section.Title.Shown(), Math.Round((decimal)share * 100, 2), answers.Count);
        return [.. found];
    }
}
