using System.Globalization;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>How the evidence for a lab came to the server.</summary>
public enum LabEvidence
{
    /// <summary>From a practice cluster of the server's own.</summary>
    PracticeCluster,

    /// <summary>From the learner's cluster, which the server read.</summary>
    OwnCluster,

    /// <summary>From the learner's machine, which sent it: nobody saw that it is true.</summary>
    SelfReported,
}

/// <summary>A lab that a learner completed.</summary>
/// <param name="Id">Of the lab.</param>
/// <param name="Evidence">What it rests on.</param>
/// <param name="At">When.</param>
public sealed record CompletedLab(string Id, LabEvidence Evidence, DateTimeOffset At);

/// <summary>A chapter that a learner passed.</summary>
/// <param name="Number">Of the chapter.</param>
/// <param name="Share">Share of the points in the first quiz that passed it, an exact fraction.</param>
/// <param name="At">When that was submitted.</param>
public sealed record PassedChapter(int Number, string Share, DateTimeOffset At);

/// <summary>The rule that the course was completed by, as it stood that day.</summary>
/// <param name="Chapters">Numbers of all chapters.</param>
/// <param name="ChaptersToPass">How many of them had to be passed.</param>
/// <param name="ChapterPass">Share of a quiz's points that passes, 0 to 1.</param>
/// <param name="Labs">Ids of the labs that had to be completed.</param>
/// <param name="Evidence">Kinds of evidence that counted for them.</param>
public sealed record RuleInForce(
    IReadOnlyList<int> Chapters, int ChaptersToPass, decimal ChapterPass, IReadOnlyList<string> Labs, IReadOnlyList<LabEvidence> Evidence);

/// <summary>How and when a learner completed the course. It is kept as it is, so that later content does not take a completion back.</summary>
/// <param name="At">When the last thing that the rule asked for was done.</param>
/// <param name="Chapters">What was passed until then, by number.</param>
/// <param name="Labs">The required labs, in the order of the rule.</param>
public sealed record CompletionRecord(DateTimeOffset At, RuleInForce Rule, IReadOnlyList<PassedChapter> Chapters, IReadOnlyList<CompletedLab> Labs)
{
    /// <summary>Judges a learner with <see cref="ClassStanding"/> by the course's rule, and describes the outcome.</summary>
    /// <param name="quizzes">The learner's submitted chapter quizzes, in any order.</param>
    /// <param name="labs">The labs that the learner completed, in any order; others than the required ones do not matter.</param>
    /// <returns>Null where the course is not complete.</returns>
    public static CompletionRecord? Of(CourseContent content, IEnumerable<QuizResult> quizzes, IEnumerable<CompletedLab> labs)
    {
        var asked = content.Course.Completion;
        int[] chapters = [.. content.Course.Chapters.Where(chapter => !chapter.IsOptional).Select(chapter => chapter.Number)];
        if (chapters.Length == 0) return null;
        int least = Enumerable.Range(0, chapters.Length + 1).First(count => new Fraction(count, chapters.Length) >= Fraction.Of(asked.CoursePass));
        List<QuizResult> taken = [.. quizzes];
        var work = new ClassWork(taken, [.. labs], new Dictionary<string, decimal?>(), null);
        var requirements = ClassStanding.Of(ClassRule.Of(content), work, now: default).Requirements;

        // Where the course asks for only a share of its chapters, it asks for those that were passed first.
        var byChapter = requirements
            .Where(requirement => requirement.Kind == RequirementKind.Chapter)
            .Where(chapter => chapters.Contains(int.Parse(chapter.Of, CultureInfo.InvariantCulture)))
            .ToList();
        var byLab = requirements.Where(requirement => requirement.Kind == RequirementKind.Lab).ToList();
        var needed = byChapter.OrderBy(chapter => chapter.MetAt ?? DateTimeOffset.MaxValue).Take(least);
        if (new ClassStanding([.. needed, .. byLab]).CompletedAt is not { } at) return null;

        var passed =
            from chapter in byChapter
            where chapter.MetAt <= at
            let number = int.Parse(chapter.Of, CultureInfo.InvariantCulture)
            let share = taken.Where(quiz => quiz.Chapter == number && quiz.SubmittedAt == chapter.MetAt).Max(quiz => quiz.Share)
            orderby number
            select new PassedChapter(number, share.ToString(), chapter.MetAt!.Value);
        return new(
            at,
            new RuleInForce(chapters, least, asked.ChapterPass, asked.RequiredLabs, Enum.GetValues<LabEvidence>()),
            [.. passed],
            [.. byLab.Select(lab => new CompletedLab(lab.Of, lab.Evidence!.Value, lab.MetAt!.Value))]);
    }

    /// <summary>Whether <see cref="Of"/> finds the course complete. When and how the labs were passed does not change that.</summary>
    internal static bool IsDue(CourseContent content, IEnumerable<QuizResult> quizzes, IReadOnlyCollection<string> passedLabs)
    {
        // Most pages ask this, and most learners still lack a lab.
        var required = content.Course.Completion.RequiredLabs;
        if (!required.All(passedLabs.Contains)) return false;
        return Of(content, quizzes, required.Select(lab => new CompletedLab(lab, LabEvidence.PracticeCluster, At: default))) is not null;
    }
}
