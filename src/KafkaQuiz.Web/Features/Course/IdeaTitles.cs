using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Progress.Queue;
using KafkaQuiz.Content;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>What pages call an idea and its practice.</summary>
internal static class IdeaTitles
{
    /// <summary>Markdown without blocks.</summary>
    public static string GetMarkdown(CourseContent content, IdeaProgress idea) =>
        Find(content, idea.Section.Id, idea.Objective) ?? idea.Section.Title.Shown();

    public static string GetText(CourseContent content, IdeaProgress idea) => ToText(GetMarkdown(content, idea));

    /// <summary>The paragraph of the section's note that teaches it.</summary>
    public static string GetNoteAddress(CourseContent content, IdeaProgress idea) =>
        idea.Objective is { } id && content.Note(idea.Section.Id)?.In(ContentLanguage.Chosen).Paragraph(id) is { } paragraph
            ? $"/sections/{idea.Section.Id}#{paragraph.Anchor}"
            : $"/sections/{idea.Section.Id}";

    /// <summary>The title of a review that practises one idea, as <see cref="WeakSpots.Draw"/> does; null for any other.</summary>
    /// <param name="questionIds">In the order in which they are asked.</param>
    public static string? FindPracticeTitle(CourseContent content, IEnumerable<string> questionIds)
    {
        var ideas = questionIds.Select(content.Question).Select(question => (question?.Section, question?.Info.Objective)).ToList();
        if (ideas is not [({ } section, var objective), ..] || ideas.Exists(idea => idea.Section != section)) return null;

        var others = ideas.SkipWhile(idea => idea.Objective == objective).ToList();
        bool isAboutFirst = others.Count == 0 || (ideas.Count - others.Count > 1 && others.Distinct().Count() == others.Count);
        return isAboutFirst && Find(content, section, objective) is { } title ? T("연습: ", "Practice: ") + ToText(title) : null;
    }

    /// <summary>The heading of its paragraph in the note is shorter than the objective, and the learner has seen it.</summary>
    private static string? Find(CourseContent content, string section, string? objective) => objective is null
        ? content.FindSection(section)?.Title.Shown()
        : content.Note(section)?.In(ContentLanguage.Chosen).Paragraph(objective)?.Title
            ?? content.ObjectivesOf(section).FirstOrDefault(one => one.Id == objective)?.Text.Shown();

    public static string ToText(string markdown) => markdown.Replace("`", "", StringComparison.Ordinal);
}
