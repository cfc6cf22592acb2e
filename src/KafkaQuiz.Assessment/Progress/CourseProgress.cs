using System.Collections.ObjectModel;
using KafkaQuiz.Assessment.Levels;
using KafkaQuiz.Content.Courses;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>How far a learner is, as docs/reference/progress.md defines it. A value computed from the ledger of grades.</summary>
/// <param name="Chapters">In the order of the course.</param>
/// <param name="RequiredLabs">Labs that completion asks for, and whether each is passed.</param>
/// <param name="Complete">Whether the course is complete, as <see cref="CompletionRecord"/> judges it.</param>
public sealed record CourseProgress(IReadOnlyList<ChapterProgress> Chapters, IReadOnlyDictionary<string, bool> RequiredLabs, bool Complete)
{
    /// <summary>The goal that the learner chose; null if none.</summary>
    public LearningGoal? ChosenGoal { get; init; }

    /// <summary>Every optional chapter, chosen or not. None of them counts towards <see cref="Complete"/>.</summary>
    public IReadOnlyList<ChapterProgress> OptionalChapters { get; init; } = [];

    /// <summary>The numbers of the optional chapters that the learner chose.</summary>
    public IReadOnlyCollection<int> ChosenChapters { get; init; } = [];

    /// <summary>The required chapters, and then the optional ones.</summary>
    public IEnumerable<ChapterProgress> AllChapters => Chapters.Concat(OptionalChapters);

    /// <summary>When the learner completed each lab.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> LabTimes { get; init; } = ReadOnlyDictionary<string, DateTimeOffset>.Empty;

    /// <summary>When the learner last finished each starter level, by the id of its scene.</summary>
    public IReadOnlyDictionary<string, DateTimeOffset> StarterLevelTimes { get; init; } = ReadOnlyDictionary<string, DateTimeOffset>.Empty;

    /// <summary>Where the mock exam lost most, if the learner has answered nothing since; else null.</summary>
    internal MockExamLoss? MockExamLoss { get; private init; }

    /// <summary>When the learner last answered or skipped a question, or completed a lab; null if never.</summary>
    internal DateTimeOffset? LastWork => AllChapters.SelectMany(chapter => new[] { chapter.LastActivity, chapter.LastVisit })
        .Concat(LabTimes.Values.Select(at => (DateTimeOffset?)at)).Max();

    /// <summary>Whether the learner has answered or skipped a question, taken a quiz or completed a lab.</summary>
    public bool HasBegun =>
        LabTimes.Count > 0 || AllChapters.Any(chapter => chapter.Started || chapter.Sections.Any(section => section.Skipped > 0));

    /// <summary>Computes it for the content of today: grades of retired questions count, those of questions that are no longer there do not.</summary>
    /// <param name="grades">The learner's grades in force, in any order.</param>
    /// <param name="quizzes">The learner's submitted chapter quizzes, in any order.</param>
    /// <param name="passedLabs">Ids of the labs that the learner passed.</param>
    public static CourseProgress Of(
        CourseContent content, IEnumerable<GradeEntry> grades, IEnumerable<QuizResult> quizzes, IReadOnlyCollection<string> passedLabs) =>
        Of(content, grades, quizzes, passedLabs, ReadOnlyDictionary<string, DateTimeOffset>.Empty);

    /// <summary>The same for a learner who has skipped questions. They keep a section from being known, and change no mastery.</summary>
    /// <param name="grades">The learner's grades in force, in any order.</param>
    /// <param name="quizzes">The learner's submitted chapter quizzes, in any order.</param>
    /// <param name="passedLabs">Ids of the labs that the learner passed.</param>
    /// <param name="skipped">When each question was skipped. One that has a grade is ignored.</param>
    public static CourseProgress Of(
        CourseContent content,
        IEnumerable<GradeEntry> grades,
        IEnumerable<QuizResult> quizzes,
        IReadOnlyCollection<string> passedLabs,
        IReadOnlyDictionary<string, DateTimeOffset> skipped)
    {
        var rule = content.Course.Completion;
        var last = GradeEntry.LastByQuestion(grades);
        var byChapter = quizzes.ToLookup(quiz => quiz.Chapter);
        ChapterProgress Measure(Chapter chapter)
        {
            var taken = byChapter[chapter.Number];
            bool? hasPassedQuiz = taken.Any() ? taken.Any(quiz => ChapterProgress.Passes(quiz.Share, rule)) : null;
            var sections = chapter.Sections.Select(section => SectionProgress.Of(section, content, last, skipped, hasPassedQuiz));
            return ChapterProgress.Of(chapter, rule, [.. sections], taken);
        }

        ChapterProgress[] chapters = [.. content.Course.Chapters.Where(chapter => !chapter.IsOptional).Select(Measure)];
        var labs = rule.RequiredLabs.ToDictionary(lab => lab, passedLabs.Contains, StringComparer.Ordinal);
        return new(chapters, labs, CompletionRecord.IsDue(content, byChapter.SelectMany(taken => taken), passedLabs))
        {
            OptionalChapters = [.. content.Course.OptionalChapters.Select(Measure)],
            MockExamLoss = MockExamLoss.FindInLatestWork(content, last.Values, skipped),
        };
    }

    /// <summary>Whether the learner chose this optional chapter.</summary>
    public bool HasChosen(ChapterProgress chapter) => ChosenChapters.Contains(chapter.Chapter.Number);

    /// <summary>The same, just after a lab was completed, for the first time or again.</summary>
    public CourseProgress AfterLab(CourseContent content, string lab, DateTimeOffset now)
    {
        var after = this with
        {
            RequiredLabs = RequiredLabs.ToDictionary(one => one.Key, one => one.Value || one.Key == lab, StringComparer.Ordinal),
            LabTimes = new Dictionary<string, DateTimeOffset>(LabTimes, StringComparer.Ordinal) { [lab] = now },
        };
        return after with { Complete = Complete || (Chapters.Count > 0 && CertificateSteps.From(content, after).Left == 0) };
    }

    /// <summary>Marks the chapters that a level check found known. That shortens the way to their quizzes, and passes nothing.</summary>
    public CourseProgress WithLevels(LevelMap levels)
    {
        return this with { Chapters = [.. Chapters.Select(chapter => chapter with { IsKnown = IsKnown(chapter) })] };

        bool IsKnown(ChapterProgress chapter) => levels.GetLevel(chapter.Chapter.Number) == ChapterLevel.Known
            && (chapter.Passed || chapter.LastQuiz is null)
            && !chapter.Sections.Any(section => section.IsWeak);
    }

    /// <summary>
    /// Sections that need work: at least <see cref="SectionProgress.EnoughToJudge"/> questions answered, and of those less than the
    /// rule's share right. The one of least mastery first.
    /// </summary>
    public IEnumerable<SectionProgress> Weak => Chapters.SelectMany(chapter => chapter.Sections).Where(section => section.IsWeak).OrderBy(section => section.Mastery);
}

/// <summary>A submitted chapter quiz.</summary>
/// <param name="Chapter">Number of the chapter.</param>
/// <param name="Share">Share of the points, 0 to 1.</param>
/// <param name="SubmittedAt">When.</param>
public sealed record QuizResult(int Chapter, Fraction Share, DateTimeOffset SubmittedAt);
