using KafkaQuiz.Content;
using KafkaQuiz.Web.Features.Quizzes;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Classes.Live.Pages;

/// <summary>The live table in signs, words and classes of its styles: a colour never says something alone.</summary>
internal static class LiveTexts
{
    /// <summary>What the signs of a quiz's table mean, for the legend.</summary>
    public static readonly IReadOnlyList<LiveCell> OfQuizzes = [LiveCell.Answered, LiveCell.Now, LiveCell.Stuck, LiveCell.Skipped, LiveCell.Right, LiveCell.Partly, LiveCell.Wrong];

    /// <summary>The same of a lab's.</summary>
    public static readonly IReadOnlyList<LiveCell> OfLabs = [LiveCell.Done, LiveCell.Now, LiveCell.Stuck, LiveCell.Skipped, LiveCell.Holding, LiveCell.Broken, LiveCell.NotGradable];

    public static string Of(LiveCell cell) => cell switch
    {
        LiveCell.Skipped => T("건너뜀", "Skipped"),
        LiveCell.Now => T("푸는 중", "Working on it"),
        LiveCell.Stuck => T("막힘", "Stuck"),
        LiveCell.Answered => T("응답함", "Answered"),
        LiveCell.Right => T("정답", "Correct"),
        LiveCell.Partly => T("부분 정답", "Partly correct"),
        LiveCell.Wrong => T("오답", "Incorrect"),
        LiveCell.Done => T("완료", "Done"),
        LiveCell.Holding => T("조건 유지 중", "Condition met so far"),
        LiveCell.Broken => T("조건 위반", "Condition violated"),
        LiveCell.NotGradable => T("채점 불가", "Not gradable"),
        _ => T("미완료", "Not yet"),
    };

    public static string Sign(LiveCell cell) => cell switch
    {
        LiveCell.Skipped => "–",
        LiveCell.Now => "▸",
        LiveCell.Stuck => "!",
        LiveCell.Answered or LiveCell.Done => "✓",
        LiveCell.Right => "○",
        LiveCell.Partly => "△",
        LiveCell.Wrong or LiveCell.Broken => "✕",
        LiveCell.Holding => "…",
        LiveCell.NotGradable => "?",
        _ => "·",
    };

    /// <summary>Null for an open one: most are, and then each costs nothing.</summary>
    public static string? Tone(LiveCell cell) => cell switch
    {
        LiveCell.Now => "now",
        LiveCell.Stuck => "stuck",
        LiveCell.Answered => "answered",
        LiveCell.Right or LiveCell.Done => "good",
        LiveCell.Wrong or LiveCell.Broken => "bad",
        LiveCell.Partly or LiveCell.Skipped or LiveCell.NotGradable => "weak",
        _ => null,
    };

    public static string Of(LiveState state, bool isLab) => state switch
    {
        LiveState.Stuck => T("막힘", "Stuck"),
        LiveState.Working => T("진행 중", "Working"),
        LiveState.Away => T("자리 비움", "Away"),
        LiveState.NotBegun => T("시작 전", "Not started"),
        _ => isLab ? T("모두 완료", "All done") : T("제출함", "Submitted"),
    };

    public static string Tone(LiveState state) => state switch
    {
        LiveState.Stuck => "bad",
        LiveState.Working => "accent",
        LiveState.Away => "weak",
        LiveState.Finished => "good",
        _ => "",
    };

    /// <summary>How much a column stops, of those who have come to it; null where each learner is asked another question there.</summary>
    public static string? Heat(LiveColumn column) =>
        column.Key is null || column.Stopped == 0 ? null : column.Stopped * 2 >= column.Reached ? "hot" : column.Stopped * 4 >= column.Reached ? "warm" : null;

    /// <summary>The first paragraph of a question or task, as Markdown; its id if the course no longer has it.</summary>
    public static string Ask(LiveBoard board, string? key, CourseContent content)
    {
        if (key is null) return "";
        content = board.OwnContent ?? content;

        // The names in a task's text are those of an arbitrary learner.
        var ask = board.IsLab
            ? content.Lab(board.Assignment.Scope)?.For(0).Tasks.FirstOrDefault(task => task.Id == key)?.Ask
            : content.Question(key)?.SampleAsk;
        return ask is null ? key : Words.FirstParagraph(ask);
    }
}
