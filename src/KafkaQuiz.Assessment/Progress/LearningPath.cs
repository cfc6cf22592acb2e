using KafkaQuiz.Content.Courses;
using KafkaQuiz.Content.Labs;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>The course in the order of a learner's goal, and where the learner is in it.</summary>
/// <param name="progress">The learner's, over the same content.</param>
public sealed class LearningPath(CourseContent content, CourseProgress progress)
{
    /// <summary>The chosen goal, or else the course's first; null if the course has none.</summary>
    public LearningGoal? Goal => progress.ChosenGoal ?? (content.Course.Goals is [var first, ..] ? first : null);

    /// <summary>All chapters, in the order in which they are recommended.</summary>
    public IReadOnlyList<ChapterProgress> Chapters => Goal is { } goal
        ? [.. goal.Chapters.Join(progress.Chapters, number => number, chapter => chapter.Chapter.Number, (_, chapter) => chapter)]
        : progress.Chapters;

    /// <summary>The incident or programming lab with which a chapter ends; null if it has none.</summary>
    public LabDefinition? FindClosingLab(int chapter) => Goal?.ClosingLabs.GetValueOrDefault(chapter) is { } id ? content.Lab(id) : null;

    /// <summary>Whether the learner has covered every section that a lab needs. They may have left the goal's order.</summary>
    internal bool IsReadyFor(LabDefinition lab) => !progress.Chapters
        .Where(chapter => chapter is { HasQuestions: true, Passed: false, IsKnown: false })
        .SelectMany(chapter => chapter.Sections)
        .Any(section => !section.IsKnown && (section.Section.Id == lab.Section || lab.Needs.Contains(section.Section.Id)));

    /// <summary>Where the learner last answered or skipped a question, or completed a lab of the course; null if nowhere.</summary>
    internal PathPosition? FindPosition()
    {
        var questions = progress.Chapters.Select(chapter => (Position: new PathPosition(chapter, null), At: chapter.LastVisit));
        return ListLabVisits().Concat(questions).Where(visit => visit.At is not null)
            .OrderByDescending(visit => visit.At).FirstOrDefault().Position;
    }

    /// <summary>
    /// The chapter whose quiz the learner has failed and not turned away from; null if none. Reviews, mock exams and work in chapters
    /// that are passed are no turn.
    /// </summary>
    internal ChapterProgress? FindRetake()
    {
        if (!progress.Chapters.Any(chapter => chapter.IsFailed)) return null;

        var turns = progress.Chapters.Select(chapter => (Chapter: chapter, At: chapter.LastQuizAt))
            .Concat(progress.Chapters.Where(chapter => !chapter.Passed)
                .Select(chapter => (Chapter: chapter, At: chapter.Sections.Max(section => section.LastChosen))))
            .Concat(ListLabVisits().Where(lab => !lab.Position.Chapter.Passed).Select(lab => (lab.Position.Chapter, lab.At)));
        if (turns.MaxBy(turn => turn.At).Chapter is { IsFailed: true } failed) return failed;

        // Practising one of its ideas is a way back to it.
        return FindPosition()?.Chapter is { IsFailed: true } here ? here : null;
    }

    /// <summary>The chapters that are not passed. Those that a level check found known are left out until no other remains.</summary>
    internal List<ChapterProgress> ListOpen()
    {
        var open = Chapters.Where(chapter => chapter is { HasQuestions: true, Passed: false }).ToList();
        if (open.Exists(chapter => !chapter.IsKnown)) open.RemoveAll(chapter => chapter.IsKnown);
        return open;
    }

    private IEnumerable<(PathPosition Position, DateTimeOffset? At)> ListLabVisits() =>
        from completed in progress.LabTimes
        let position = content.Lab(completed.Key) is { } lab ? FindPosition(lab) : null
        where position is not null
        orderby completed.Key
        select (position, (DateTimeOffset?)completed.Value);

    private PathPosition? FindPosition(LabDefinition lab)
    {
        var own = progress.Chapters.FirstOrDefault(chapter => chapter.Sections.Any(section => section.Section.Id == lab.Section));
        if (own is null) return null;

        // A lab may close an earlier chapter than its own, and must not make the learner jump over those in between.
        var closed = progress.Chapters.FirstOrDefault(chapter => FindClosingLab(chapter.Chapter.Number)?.Id == lab.Id);
        return closed is not null && (!own.Started || own.Passed) ? new(closed, lab) : new(own, lab);
    }
}

/// <summary>Where a learner worked last.</summary>
/// <param name="Chapter">The chapter.</param>
/// <param name="Lab">The lab that they completed; null if they worked on questions.</param>
internal sealed record PathPosition(ChapterProgress Chapter, LabDefinition? Lab);
