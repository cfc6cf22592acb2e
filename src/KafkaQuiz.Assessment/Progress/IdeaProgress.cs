using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content.Courses;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>
/// How a learner did on the questions of one objective, by the measure of <see cref="SectionProgress.AnsweredShare"/>. Lab tasks do not
/// count: they are retried with hints until they pass, and would hide wrong answers.
/// </summary>
/// <param name="Section">The section.</param>
/// <param name="Objective">The objective's id within it; null for the section's questions that name none.</param>
/// <param name="Answered">The number of distinct questions that were graded, 1 or more. Retired ones are left out.</param>
/// <param name="Score">The share of their points, 0 to 1, that the latest answers earned.</param>
/// <param name="IsWeak">Whether the score is below the share that the course asks of a section.</param>
public sealed record IdeaProgress(Section Section, string? Objective, int Answered, Fraction Score, bool IsWeak)
{
    /// <summary>Whether it is missed so clearly that right answers on other ideas must not make its section known.</summary>
    internal bool IsFailed => IsWeak && Answered >= SectionProgress.EnoughToJudge && Score < new Fraction(1, 2);

    /// <summary>
    /// The score as if the learner had also given three answers of 70 %; the lowest is the weakest. A single slip says little, so three
    /// misses of four, and even two of three, rank below it.
    /// </summary>
    internal decimal Rank => ((Score.ToDecimal() * Answered) + (3 * 0.7m)) / (Answered + 3);

    /// <summary>Whether a question tests this idea.</summary>
    public bool Covers(Question question) => question.Section == Section.Id && question.Info.Objective == Objective;

    /// <summary>Every idea on which the learner was graded, the weakest first; ties are in the order of the course.</summary>
    /// <param name="grades">The learner's grades in force, in any order.</param>
    public static IReadOnlyList<IdeaProgress> List(CourseContent content, IEnumerable<GradeEntry> grades)
    {
        var latest = GradeEntry.LastByQuestion(grades);
        var ideas = content.Full.Course.Sections.SelectMany(section => ListInSection(section, content, latest));
        return [.. ideas.OrderBy(idea => (!idea.IsWeak, idea.Rank))];
    }

    internal static IEnumerable<IdeaProgress> ListInSection(Section section, CourseContent content, Dictionary<string, GradeEntry> latest)
    {
        var threshold = Fraction.Of(content.Course.Completion.SectionMastery);
        var answered = content.Bank(section.Id).Where(question => latest.ContainsKey(question.Id));
        foreach (var questions in answered.GroupBy(question => question.Info.Objective))
        {
            var score = SectionProgress.SumEarned(questions, latest) / Fraction.Of(questions.Sum(question => question.Points));
            yield return new(section, questions.Key, questions.Count(), score, !GradeRounding.Reaches(score, threshold));
        }
    }
}
