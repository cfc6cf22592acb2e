using System.Text.RegularExpressions;
using KafkaQuiz.Assessment;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Content;
using KafkaQuiz.Content.Courses;
using KafkaQuiz.Web.Platform.Languages;

namespace KafkaQuiz.Web.Features.Course;

/// <summary>The course's words as pages show them.</summary>
internal static partial class CourseTexts
{
    /// <summary>A score or a pass mark, rounded as in the gradebook.</summary>
    public static string Percent(Fraction share) => GradeRounding.Format(share);

    /// <summary>The one measure of what a learner knows: the share of the points that their latest answers earned.</summary>
    public static string ScoreLabel => T("정답률", "Correct");

    /// <summary>A section's score or, while a percentage would mislead, how many more answers it needs.</summary>
    public static string Score(SectionProgress section)
    {
        if (!section.Started) return "–";
        int missing = SectionState.CountMissingAnswers(section);
        return missing > 0 ? T($"{missing}문제 더", $"{missing} to go") : MasteryText.Format(section.AnsweredShare);
    }

    /// <summary>A chapter's title without the number that the course prints before it.</summary>
    public static string ChapterTitle(Chapter chapter) => LeadingNumber().Replace(chapter.Title.Shown(), "");

    /// <summary>The summary of the fold that holds the optional chapters.</summary>
    public static string OptionalChapters(int count) => T($"선택 장 {count}개", Plural(count, "optional chapter"));

    /// <summary>What a folded chapter says of its sections: how many there are, and once it is begun how many are known.</summary>
    public static string Sections(ChapterProgress chapter)
    {
        var (known, all) = (chapter.Sections.Count(section => section.IsKnown), chapter.Sections.Count);
        return chapter.Started ? T($"익힌 절 {known} / {all}", $"Sections known: {known} / {all}") : T($"절 {all}개", $"{all} sections");
    }

    /// <summary>Where a next step leads, and what its button says.</summary>
    public static (string Href, string Action, string Title) Of(NextStep step, CourseContent content) => step.Kind switch
    {
        NextKind.DoLab => ($"/labs/{step.Scope}", T("실습하기", "Do the lab"), content.Lab(step.Scope)?.Title.Shown() ?? step.Scope),
        NextKind.TakeChapterQuiz => ($"/chapters/{step.Scope}", T("장 퀴즈 보기", "Go to the quiz"), T($"{step.Scope}장 퀴즈", $"Chapter {step.Scope} quiz")),
        _ => ($"/sections/{step.Scope}", T("공부하기", "Study"),
            step.Scope + " " + content.FindSection(step.Scope)!.Title.Shown()),
    };

    [GeneratedRegex(@"^\s*(\d+장\.|Chapter \d+[.:])\s*")]
    private static partial Regex LeadingNumber();

    /// <summary>The state of a lab that is not completed, with its score if it has one.</summary>
    public static string StartedLab(Fraction? score) => T("시작함", "Started") + (score is { } share ? " · " + MasteryText.Format(share) : "");
}
