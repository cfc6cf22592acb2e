using KafkaQuiz.Assessment.Drawing;

namespace KafkaQuiz.Assessment.Progress;

/// <summary>How long studying is assumed to take. <c>docs/reference/progress.md</c> states the assumptions.</summary>
public static class StudyMinutes
{
    /// <summary>To read a section's note.</summary>
    public const double PerNote = 5;

    /// <summary>To answer a question and read its explanation.</summary>
    public const double PerQuestion = 1.5;

    /// <summary>To get to know the sections that the chapter still needs, and to take its quiz.</summary>
    public static double ToPass(CourseContent content, ChapterProgress chapter)
    {
        double quiz = ToTakeQuiz(content, chapter);
        if (chapter.IsKnown || chapter.Passed) return quiz;
        return chapter.Sections.Where(section => !section.IsKnown).Sum(section => ToKnow(content, section)) + quiz;
    }

    internal static double ToTakeQuiz(CourseContent content, ChapterProgress chapter) =>
        Math.Min(Blueprint.GetLength(content, chapter.Chapter), chapter.Sections.Sum(section => section.Questions)) * PerQuestion;

    /// <summary>The time that the work of one day stands for: its answers, the notes of sections begun that day, and its labs.</summary>
    public static double SpentOn(
        CourseContent content, CourseProgress progress, IReadOnlyList<GradeEntry> grades, Func<DateTimeOffset, bool> isThatDay)
    {
        int answers = grades.Count(grade => isThatDay(grade.GradedAt));
        int notes = grades.GroupBy(grade => grade.QuestionId.Split('/')[0], grade => grade.GradedAt)
            .Count(times => times.Count() >= SectionProgress.EnoughToKnow && times.All(isThatDay) && content.Note(times.Key) is not null);
        int labs = progress.LabTimes.Where(lab => isThatDay(lab.Value)).Sum(lab => content.Lab(lab.Key)?.Minutes ?? 0);
        return (answers * PerQuestion) + (notes * PerNote) + labs;
    }

    internal static double ToKnow(CourseContent content, SectionProgress section)
    {
        int questions = section is { IsWeak: false, Skipped: 0, StillToKnow: > 0 }
            ? section.StillToKnow
            : Math.Min(SectionProgress.EnoughToKnow, section.Questions);

        // A weak section's note counts too, or failing a quiz would shorten the time that is left.
        bool needsNote = (!section.Started || section.IsWeak) && content.Note(section.Section.Id) is not null;
        return (needsNote ? PerNote : 0) + (questions * PerQuestion);
    }
}
