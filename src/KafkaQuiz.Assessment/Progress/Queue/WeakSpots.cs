using KafkaQuiz.Assessment.Drawing;

namespace KafkaQuiz.Assessment.Progress.Queue;

/// <summary>
/// The weak ideas of the <see cref="StudyQueue"/>: the weakest of each weak section. A slip in a section that is known is left to the
/// reviews.
/// </summary>
internal static class WeakSpots
{
    /// <summary>All of them: those of the chapter in which the learner worked last come first, and within a chapter the weakest.</summary>
    public static IEnumerable<IdeaProgress> ListAll(CourseProgress progress) =>
        progress.AllChapters.OrderByDescending(chapter => chapter.LastVisit).SelectMany(ListSections)
            .Select(section => section.WeakestIdea!);

    public static IEnumerable<QueueItem> ListIn(CourseContent content, ChapterProgress chapter) =>
        ListSections(chapter).Select(section => Describe(content, section));

    /// <summary>
    /// The practice of a weak idea: a few of its questions, then one for each other weak idea of its section. Putting the weakest right
    /// usually makes the section known, and the others would then never be asked again.
    /// </summary>
    /// <param name="idea">What to practise.</param>
    /// <param name="grades">The learner's.</param>
    /// <param name="withheld">Ids of the questions that may not be asked now.</param>
    /// <param name="seed">The attempt's.</param>
    public static List<Question> Draw(
        CourseContent content, IdeaProgress idea, IReadOnlyCollection<GradeEntry> grades, IReadOnlySet<string> withheld, ulong seed)
    {
        var bank = content.Bank(idea.Section.Id).Where(question => !withheld.Contains(question.Id));
        var ordered = PracticeDraw.OrderForIdea(bank, grades, seed).ToList();
        var others = IdeaProgress.ListInSection(idea.Section, content, GradeEntry.LastByQuestion(grades))
            .Where(other => other.IsWeak && other.Objective != idea.Objective);
        return
        [
            .. ordered.Where(idea.Covers).Take(CountOwnQuestions(content, idea)),
            .. others.SelectMany(other => ordered.Where(other.Covers).Take(1)),
        ];
    }

    /// <summary>
    /// The idea to practise before a step of the course, or null. Those of chapters that lie ahead wait for their turn, so that a look at
    /// one does not keep drawing the learner back. Those of passed chapters wait while a failed quiz is to be taken again.
    /// </summary>
    public static QueueItem? FindBefore(CourseContent content, CourseProgress progress, NextStep step)
    {
        var weak = progress.AllChapters.Where(chapter => chapter.Sections.Any(section => section.WeakestIdea is not null)).ToList();
        if (weak.Count == 0 || YieldsTo(content, progress, step)) return null;

        int? next = CourseWalk.FindChapterNumber(content, step.Otherwise ?? step);
        bool isInOptionalChapter = progress.OptionalChapters.Any(chapter => chapter.Chapter.Number == next);
        bool isRetaking = new LearningPath(content, progress).FindRetake() is not null;
        var due = weak.Where(IsDue).MaxBy(chapter => chapter.LastVisit);
        return due is null ? null : ListIn(content, due).First();

        bool IsDue(ChapterProgress chapter)
        {
            if (chapter.Chapter.Number == next) return true;
            return chapter is { Passed: true, Chapter.IsOptional: false } && !isInOptionalChapter && !isRetaking;
        }
    }

    /// <summary>A beginner gets to the first lab however the first practice went.</summary>
    public static bool YieldsTo(CourseContent content, CourseProgress progress, NextStep? step) =>
        step?.Kind == NextKind.DoLab && step.Scope == content.Course.FirstLab && progress.Chapters.All(chapter => chapter.LastQuiz is null);

    private static IEnumerable<SectionProgress> ListSections(ChapterProgress chapter) =>
        chapter.Sections.Where(section => section.WeakestIdea is not null).OrderBy(section => section.WeakestIdea!.Rank);

    /// <summary>Enough to judge the idea again. After a single miss, that question and a new one show whether it was a slip.</summary>
    private static int CountOwnQuestions(CourseContent content, IdeaProgress idea) =>
        Math.Min(Math.Min(idea.Answered + 1, SectionProgress.EnoughToJudge), content.Bank(idea.Section.Id).Count(idea.Covers));

    public static QueueItem Describe(CourseContent content, SectionProgress weak)
    {
        var idea = weak.WeakestIdea!;
        string section = idea.Section.Id;
        string score = MasteryText.Format(idea.Score);
        LocalizedText reason = idea.Answered == 1
            ? new($"{section}절에서 이 내용을 묻는 문제를 놓쳤습니다.", $"You missed a question on this idea of section {section}.")
            : new(
                $"{section}절에서 가장 약한 내용입니다. 지금까지 {idea.Answered}문제를 풀었고 정답률은 {score}입니다.",
                $"Your weakest idea in section {section}: {score} correct in {idea.Answered} questions.");
        int questions = CountOwnQuestions(content, idea) + weak.WeakIdeaCount - 1;
        return new(QueueKind.Idea, questions * StudyMinutes.PerQuestion)
        {
            Step = new(NextKind.PractiseSection, section, reason),
            Idea = idea,
            Questions = questions,
            Chapter = idea.Section.Chapter,
        };
    }
}
