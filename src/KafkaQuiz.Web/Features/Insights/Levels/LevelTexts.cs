using KafkaQuiz.Assessment.Levels;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Levels;
using KafkaQuiz.Web.Features.Course;

namespace KafkaQuiz.Web.Features.Insights.Levels;

/// <summary>The levels and phases in words, as keys of the API and as colours.</summary>
internal static class LevelTexts
{
    /// <summary>In the order in which pages list them.</summary>
    public static IReadOnlyList<ChapterLevel> Levels { get; } =
        [ChapterLevel.Known, ChapterLevel.Shaky, ChapterLevel.New, ChapterLevel.TooFewAnswers];

    public static string Title => T("내 수준 진단", "Check my level");

    public static string Name(ChapterLevel level) => level switch
    {
        ChapterLevel.Known => T("잘 알고 있음", "Known"),
        ChapterLevel.Shaky => T("보완 필요", "Shaky"),
        ChapterLevel.New => T("처음 배움", "New"),
        _ => T("푼 문제 부족", "Too few answers"),
    };

    public static string Key(ChapterLevel level) => level switch
    {
        ChapterLevel.Known => "known",
        ChapterLevel.Shaky => "shaky",
        ChapterLevel.New => "new",
        _ => "too-few-answers",
    };

    /// <summary>The class of a badge.</summary>
    public static string Tone(ChapterLevel level) => level switch
    {
        ChapterLevel.Known => "good",
        ChapterLevel.Shaky => "weak",
        ChapterLevel.New => "accent",
        _ => "",
    };

    public static string Name(LevelPhase phase) =>
        phase == LevelPhase.Before ? T("사전 진단", "Level check before the course") : T("사후 진단", "Level check after the course");

    public static string Key(LevelPhase phase) => phase == LevelPhase.Before ? "before" : "after";

    public static string ChapterTitle(CourseContent content, int number)
    {
        string title = CourseTexts.ChapterTitle(content.Course.Chapters.First(chapter => chapter.Number == number));
        return T($"{number}장 {title}", $"{number}. {title}");
    }
}
