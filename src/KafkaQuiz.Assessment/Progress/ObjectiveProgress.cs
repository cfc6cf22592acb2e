using KafkaQuiz.Assessment.Totals;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>How well a learner masters an objective of a section, from its questions and its lab tasks together.</summary>
/// <param name="Objective">Which.</param>
/// <param name="Parts">Questions and lab tasks that measure it today, and retired questions that the learner was graded in.</param>
/// <param name="Tried">How many of them the learner was graded in.</param>
/// <param name="Mastery">
/// 0 to 1: what the newest grades earned of the points of what was tried; as long as fewer than <see cref="EnoughToJudge"/> parts were tried (or all, where there are
/// fewer), of the points that so many parts have on average.
/// </param>
/// <param name="Mastered">Whether mastery reached the share that the course asks of a section.</param>
/// <param name="Lab">Id of the lab to do next; null where questions are the next thing.</param>
public sealed record ObjectiveProgress(Objective Objective, int Parts, int Tried, Fraction Mastery, bool Mastered, string? Lab)
{
    /// <summary>Parts that mastery wants tried: 3.</summary>
    public const int EnoughToJudge = 3;

    private readonly record struct Part(decimal Points, Fraction? Share);

    /// <summary>Every objective that a question or a lab task measures, in course order; an optional one only once it was tried.</summary>
    /// <param name="grades">The learner's grades in force, in any order.</param>
    /// <param name="tasks">What the learner's work at lab tasks earned, 0 to 1, by lab and task; a task that was never graded is not there.</param>
    public static IReadOnlyList<ObjectiveProgress> Of(
        CourseContent content, IEnumerable<GradeEntry> grades, IReadOnlyDictionary<(string Lab, string Task), Fraction> tasks)
    {
        var last = GradeEntry.LastByQuestion(grades);
        var enough = Fraction.Of(content.Course.Completion.SectionMastery);
        return [.. from objective in content.Full.Objectives
                   let progress = Of(objective, content, last, tasks, enough)
                   where progress.Parts > 0 && (progress.Tried > 0 || !content.IsOptional(objective.Section))
                   select progress];
    }

    private static ObjectiveProgress Of(
        Objective objective, CourseContent content, Dictionary<string, GradeEntry> last, IReadOnlyDictionary<(string Lab, string Task), Fraction> tasks, Fraction enough)
    {
        Part[] questions =
        [
            .. content.Bank(objective.Section).Where(question => question.Info.Objective == objective.Id)
                .Select(question => new Part(question.Points, last.TryGetValue(question.Id, out var grade) ? grade.Fraction : null)),
        ];
        Part[] retired =
        [
            .. content.RetiredOf(objective.Section).Where(question => question.Info.Objective == objective.Id && last.ContainsKey(question.Id))
                .Select(question => new Part(question.Points, last[question.Id].Fraction)),
        ];
        var labs = (
            from lab in content.LabsOf(objective.Section)
            from task in lab.Tasks
            where task.Objective == objective.Id
            select (Lab: lab.Id, Part: new Part(task.Points, tasks.TryGetValue((lab.Id, task.Id), out var share) ? share : null))).ToList();
        Part[] asked = [.. questions, .. labs.Select(task => task.Part)];
        if (asked.Length == 0) return new(objective, 0, 0, Fraction.Zero, false, null);
        var mastery = MasteryOf(asked, retired, enough);
        // What was read comes before what is done: a lab is next once its questions are known, or where there are none.
        var open = labs.Find(task => task.Part.Share != Fraction.One).Lab;
        return new(
            objective, asked.Length + retired.Length, asked.Count(part => part.Share is not null) + retired.Length, mastery,
            GradeRounding.Reaches(mastery, enough),
            questions.Length == 0 || GradeRounding.Reaches(MasteryOf(questions, retired, enough), enough) ? open : null);
    }

    // As in a section, what went wrong in a question that is asked no more does not stand in the way of who masters the others.
    private static Fraction MasteryOf(Part[] asked, Part[] retired, Fraction enough)
    {
        var whole = MasteryOf([.. asked, .. retired]);
        if (retired.Length == 0 || GradeRounding.Reaches(whole, enough)) return whole;
        var others = MasteryOf(asked);
        return GradeRounding.Reaches(others, enough) ? others : whole;
    }

    private static Fraction MasteryOf(Part[] parts)
    {
        var tried = parts.Where(part => part.Share is not null).ToList();
        if (tried.Count == 0) return Fraction.Zero;
        var earned = Sum(tried, part => part.Share!.Value * Fraction.Of(part.Points));
        var points = Sum(tried, part => Fraction.Of(part.Points));
        var wanted = Sum(parts, part => Fraction.Of(part.Points)) * new Fraction(Math.Min(EnoughToJudge, parts.Length), parts.Length);
        return tried.Count >= EnoughToJudge || points >= wanted ? earned / points : earned / wanted;
    }

    private static Fraction Sum(IEnumerable<Part> parts, Func<Part, Fraction> value) => parts.Aggregate(Fraction.Zero, (sum, part) => sum + value(part));
}
