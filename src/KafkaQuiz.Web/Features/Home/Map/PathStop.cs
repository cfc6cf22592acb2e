using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Labs.Pages;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Home.Map;

/// <summary>A section, lab or quiz on the course map.</summary>
/// <param name="Href">Its page.</param>
/// <param name="Shape">The CSS class of its kind.</param>
/// <param name="Label">The short text inside it; null for a lab, which has an icon.</param>
/// <param name="Title">Its full name, after the label.</param>
/// <param name="State">How the learner stands in it.</param>
internal sealed record PathStop(string Href, string Shape, string? Label, string Title, SectionState State)
{
    public const string OptionalLab = "is-extra";

    private static SectionState NotStarted => new("new", "dot", T("시작 전", "Not started"));

    /// <summary>The map knows only which labs are passed, and not which are begun.</summary>
    private static SectionState NotDone => new("new", "dot", T("미완료", "Not done"));

    /// <summary>The stops of a chapter in the order in which the queue reaches them.</summary>
    public static IEnumerable<PathStop> List(
        CourseContent content, ChapterProgress chapter, LabDefinition? closingLab, IReadOnlyCollection<string> passedLabs)
    {
        var labs = content.Course.Completion.RequiredLabs.Select(content.Lab).OfType<LabDefinition>()
            .Where(lab => chapter.Chapter.Sections.Any(section => section.Id == lab.Section))
            .OrderBy(lab => lab.Id != content.Course.FirstLab)
            .ToLookup(lab => lab.Id == content.Course.FirstLab ? chapter.Chapter.Sections[0].Id : lab.Section);
        foreach (var section in chapter.Sections)
        {
            var (id, title, _) = section.Section;
            yield return new($"/sections/{id}", "is-section", id, title.Shown(), SectionState.Of(section, next: false));
            foreach (var lab in labs[id]) yield return ForLab(lab, "is-lab", passedLabs);
        }

        if (chapter.HasQuestions) yield return ForQuiz(chapter);

        var extras = chapter.Chapter.Labs.Select(content.Lab).Append(closingLab).OfType<LabDefinition>();
        foreach (var lab in extras) yield return ForLab(lab, OptionalLab, passedLabs);
    }

    private static PathStop ForLab(LabDefinition lab, string shape, IReadOnlyCollection<string> passedLabs)
    {
        string kind = LabKindNames.Get(lab.Kind).Shown() + (shape == OptionalLab ? T("(선택)", " (optional)") : "");
        var state = passedLabs.Contains(lab.Id) ? new("done", "check", T("완료", "Done")) : NotDone;
        return new(LabPages.Address(lab.Id), shape, null, $"{kind}: {lab.Title.Shown()}", state);
    }

    private static PathStop ForQuiz(ChapterProgress chapter)
    {
        int number = chapter.Chapter.Number;
        var state = chapter switch
        {
            { Passed: true } => new("done", "check", T("통과", "Passed")),
            { BestQuiz: not null } => new("weak", "redo", T("미통과", "Not passed yet")),
            _ => NotStarted,
        };
        return new($"/chapters/{number}#quiz-title", "is-quiz", T("퀴즈", "Quiz"), T($"({number}장)", $"of chapter {number}"), state);
    }
}
