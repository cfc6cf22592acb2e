using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content.Courses;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>How far a learner is in a section.</summary>
/// <param name="Section">Which.</param>
/// <param name="Questions">Questions that it asks today.</param>
/// <param name="Answered">How many of them the learner ever had graded.</param>
/// <param name="Mastery">
/// 0 to 1. A question's mark is what its most recent response earned. Mastery is the marks' points over the points of the questions answered,
/// or, as long as fewer than <see cref="EnoughToMaster"/> were answered (or all, where there are fewer), over the points that so many
/// questions have on average: right answers to three of twelve questions are 3/10, not 3/3.
/// </param>
/// <param name="AnsweredShare">The marks' points over the points of the questions answered alone; 0 where none was.</param>
/// <param name="Mastered">Whether mastery reached the rule's share.</param>
/// <param name="IsWeak">Whether enough were answered to judge, and <paramref name="AnsweredShare"/> is under the rule's share.</param>
/// <param name="LastActivity">The most recent grade; null before the first.</param>
public sealed record SectionProgress(
    Section Section,
    int Questions,
    int Answered,
    Fraction Mastery,
    Fraction AnsweredShare,
    bool Mastered,
    bool IsWeak,
    DateTimeOffset? LastActivity)
{
    /// <summary>Distinct questions that mastery wants answered: 10.</summary>
    public const int EnoughToMaster = 10;

    /// <summary>Distinct questions from which a section can be called weak: 3.</summary>
    public const int EnoughToJudge = 3;

    /// <summary>Distinct questions from which a section can be called known: 5.</summary>
    public const int EnoughToKnow = 5;

    /// <summary>
    /// Whether it needs no more practice before the chapter's quiz: it is mastered, or <see cref="EnoughToKnow"/> questions are answered
    /// and the rule's share is reached with the skipped ones counted as wrong. Once the chapter is passed, fewer answers are enough.
    /// A section with a failed idea is weak instead.
    /// </summary>
    public bool IsKnown { get; init; }

    /// <summary>Whether its score would make it known, but one of its ideas is failed.</summary>
    internal bool IsWeakOnlyInPart { get; private init; }

    /// <summary>What to practise first in a weak section; null in any other, and if only retired questions were missed.</summary>
    internal IdeaProgress? WeakestIdea { get; init; }

    /// <summary>How many ideas of a weak section are weak.</summary>
    internal int WeakIdeaCount { get; private init; }

    /// <summary>Questions that were left unanswered in a practice, and never graded.</summary>
    public int Skipped { get; private init; }

    /// <summary>How many more distinct questions must be answered before it can be called known.</summary>
    public int StillToKnow => Math.Max(Math.Min(EnoughToKnow, Questions + Retired) - Answered - Retired, 0);

    /// <summary>When a question was last graded or skipped outside a mock exam; null before the first.</summary>
    internal DateTimeOffset? LastVisit { get; init; }

    /// <summary>When a question was last graded outside a mock exam and a review; null before the first.</summary>
    internal DateTimeOffset? LastChosen { get; init; }

    /// <summary>Questions that are asked no more and that the learner had graded. Their marks count like those of the others.</summary>
    public int Retired { get; private init; }

    /// <summary>Whether anything was ever graded in it.</summary>
    public bool Started => Answered + Retired > 0;

    /// <summary>How many more distinct questions mastery wants answered.</summary>
    public int StillToAnswer => Math.Max(Math.Min(EnoughToMaster, Questions + Retired) - Answered - Retired, 0);

    internal static SectionProgress Of(
        Section section, CourseContent content, Dictionary<string, GradeEntry> last,
        IReadOnlyDictionary<string, DateTimeOffset>? skips = null, bool? hasPassedQuiz = null)
    {
        var (asked, rule) = (content.Bank(section.Id), content.Course.Completion);
        Question[] retired = [.. content.RetiredOf(section.Id).Where(question => last.ContainsKey(question.Id))];
        Question[] skipped = [.. asked.Where(question => skips?.ContainsKey(question.Id) == true && !last.ContainsKey(question.Id))];
        var whole = Of(section, asked, retired, skipped, last, rule);
        if (retired.Length > 0 && !whole.Mastered)
        {
            // What went wrong in a question that is asked no more cannot be made good: to master the others is enough.
            var others = Of(section, asked, [], skipped, last, rule);
            if (others.Mastered) whole = others;
            else if (others.IsKnown && !whole.IsKnown)
                whole = whole with { IsKnown = true, IsWeak = false, AnsweredShare = others.AnsweredShare };
        }

        if (whole is { Started: true, IsKnown: false, IsWeak: false } && hasPassedQuiz is { } isPassed)
        {
            // A quiz asks too few questions of each section to judge it alone, so it is judged by those that agree with the whole result.
            bool isEnough = GradeRounding.Reaches(whole.AnsweredShare, Fraction.Of(rule.SectionMastery));
            whole = whole with { IsKnown = isPassed && isEnough, IsWeak = !isPassed && !isEnough };
        }

        if (whole.IsKnown || whole.IsWeak)
        {
            var weak = IdeaProgress.ListInSection(section, content, last).Where(idea => idea.IsWeak).ToList();
            if (whole.IsKnown && weak.Exists(idea => idea.IsFailed))
                whole = whole with { IsKnown = false, IsWeak = true, IsWeakOnlyInPart = true };
            if (whole.IsWeak) whole = whole with { WeakestIdea = weak.MinBy(idea => idea.Rank), WeakIdeaCount = weak.Count };
        }

        var studied = asked.Concat(retired).Select(question => last.GetValueOrDefault(question.Id))
            .Where(grade => grade is { IsFromMockExam: false }).ToList();
        var visits = skipped.Select(question => (DateTimeOffset?)skips![question.Id]).Concat(studied.Select(grade => grade?.GradedAt));
        var chosen = studied.Where(grade => grade is { IsFromReview: false }).Max(grade => grade?.GradedAt);
        return whole with { Skipped = skipped.Length, LastVisit = visits.Max(), LastChosen = chosen };
    }

    private static SectionProgress Of(
        Section section, IReadOnlyList<Question> asked, Question[] retired, Question[] skipped, Dictionary<string, GradeEntry> last,
        CompletionRule rule)
    {
        Question[] bank = [.. asked, .. retired];
        var answered = bank.Where(question => last.ContainsKey(question.Id)).ToList();
        if (asked.Count == 0 || answered.Count == 0) return new(section, asked.Count, 0, Fraction.Zero, Fraction.Zero, false, false, null);
        var earned = SumEarned(answered, last);
        var points = Sum(answered, question => Fraction.Of(question.Points));
        var wanted = Sum(bank, question => Fraction.Of(question.Points)) * new Fraction(Math.Min(EnoughToMaster, bank.Length), bank.Length);
        var share = earned / points;
        var mastery = answered.Count >= EnoughToMaster || points >= wanted ? share : earned / wanted;
        var enough = Fraction.Of(rule.SectionMastery);
        bool isMastered = GradeRounding.Reaches(mastery, enough);
        var shareOfShown = earned / (points + Sum(skipped, question => Fraction.Of(question.Points)));
        return new(
            section, asked.Count, answered.Count - retired.Length, mastery, share, isMastered,
            answered.Count >= EnoughToJudge && !GradeRounding.Reaches(share, enough),
            answered.Max(question => last[question.Id].GradedAt))
        {
            Retired = retired.Length,
            IsKnown = isMastered || (answered.Count >= Math.Min(EnoughToKnow, bank.Length) && GradeRounding.Reaches(shareOfShown, enough)),
        };
    }

    internal static Fraction SumEarned(IEnumerable<Question> answered, Dictionary<string, GradeEntry> last) =>
        Sum(answered, question => last[question.Id].Fraction * Fraction.Of(question.Points));

    private static Fraction Sum(IEnumerable<Question> questions, Func<Question, Fraction> value) =>
        questions.Aggregate(Fraction.Zero, (sum, question) => sum + value(question));
}
