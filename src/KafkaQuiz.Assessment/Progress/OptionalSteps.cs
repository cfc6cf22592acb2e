using KafkaQuiz.Assessment.Progress.Queue;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>Next steps in optional chapters: the sections, the quiz, and last the labs, which may need an installation.</summary>
public static class OptionalSteps
{
    /// <summary>
    /// The steps of chosen chapters that come before the required course's: that of the chapter in which the learner worked last, and
    /// once the course is complete, those of the others.
    /// </summary>
    internal static List<NextStep> ListDue(CourseContent content, CourseProgress progress, IReadOnlyCollection<string> passedLabs)
    {
        var chosen = progress.OptionalChapters.Where(progress.HasChosen).ToList();
        if (chosen.Count == 0) return [];
        var current = progress.Chapters.Concat(chosen).MaxBy(chapter => GetLastVisit(content, progress, chapter).At);
        return
        [
            .. from chapter in chosen
               let isCurrent = ReferenceEquals(chapter, current)
               where isCurrent || progress.Complete
               orderby !isCurrent, chapter.Passed
               let step = FindInChapter(content, progress, chapter, passedLabs)
               where step is not null
               select step,
        ];
    }

    /// <summary>The learner's latest work in a chapter: its time and, if it was a lab, that lab's section.</summary>
    private static (DateTimeOffset At, string? LabSection) GetLastVisit(
        CourseContent content, CourseProgress progress, ChapterProgress chapter)
    {
        var labs =
            from lab in progress.LabTimes
            let section = content.Lab(lab.Key)?.Section
            where chapter.Chapter.Sections.Any(own => own.Id == section)
            orderby lab.Key
            select (At: lab.Value, LabSection: section);
        return labs.Append((At: chapter.LastVisit ?? DateTimeOffset.MinValue, LabSection: null)).MaxBy(visit => visit.At);
    }

    internal static NextStep? FindInChapter(
        CourseContent content, CourseProgress progress, ChapterProgress chapter, IReadOnlyCollection<string> passedLabs)
    {
        // As in a required chapter, a lab leads on to the questions of its own section.
        if (chapter is { HasQuestions: true, Passed: false })
            return CourseOrder.Questions(content, chapter, GetLastVisit(content, progress, chapter).LabSection);

        var lab = chapter.Chapter.Labs.Except(passedLabs).Select(content.Lab).FirstOrDefault(found => found is not null);
        return lab is null ? null : new(NextKind.DoLab, lab.Id, new(
            $"{chapter.Chapter.Number}장에서 배운 것을 직접 해 보세요. {lab.Minutes}분쯤 걸립니다.",
            $"Put chapter {chapter.Chapter.Number} into practice. The lab takes about {lab.Minutes} minutes."));
    }
}
