using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Content;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Web.Features.Quizzes;
using KafkaQuiz.Web.Platform.Languages;
using KafkaQuiz.Web.Platform.Messages;

namespace KafkaQuiz.Web.Features.Exams.Live.Pages;

/// <summary>The live table in signs, words and classes of its styles: a colour never says something alone.</summary>
internal static class LiveTexts
{
    /// <summary>What the signs of a quiz's table mean, for the legend.</summary>
    public static readonly IReadOnlyList<LiveCell> OfQuizzes = [LiveCell.Answered, LiveCell.Now, LiveCell.Stuck, LiveCell.Skipped, LiveCell.Right, LiveCell.Partly, LiveCell.Wrong];

    /// <summary>The same of a lab's.</summary>
    public static readonly IReadOnlyList<LiveCell> OfLabs =
    [
        LiveCell.Done, LiveCell.Open, LiveCell.Now, LiveCell.Stuck, LiveCell.Skipped, LiveCell.Holding, LiveCell.Broken,
        LiveCell.NotGradable,
    ];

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
        _ => T("미완료", "Not done"),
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

    public static string LockedOut => T("입장 불가", "Locked out");

    public static string Name(ScheduledSitting sitting)
    {
        string number = T($"{sitting.Number}회차", $"Sitting {sitting.Number}");
        if (sitting.Id is null) return number;
        return $"{number} · {(sitting.IsMakeUp ? T("추가 시험", "make-up") : string.Join(", ", sitting.Groups))}";
    }

    public static string Of(WorkState status) => status switch
    {
        WorkState.InProgress => T("진행 중", "Working"),
        WorkState.Done => T("종료", "Ended"),
        WorkState.Missing => T("미응시", "Missing"),
        WorkState.Absent => T("결시", "Absent"),
        WorkState.Excused => T("면제", "Excused"),
        _ => T("시작 전", "Not started"),
    };

    public static string Of(LiveRow row, LiveBoard board) => row.EndedBy switch
    {
        _ when row.Candidate is { IsLockedOut: true } => LockedOut,
        _ when row.Candidate is { Status: WorkState.Missing or WorkState.Absent or WorkState.Excused } =>
            Of(row.Candidate.Status),
        null when row.Candidate is { HasTimedOut: true } => DescribeEnd(row, board),
        _ when row is { Candidate.Status: WorkState.Done, State: not LiveState.Finished } => Of(WorkState.Done),
        PracticalExamEnd.HandIn => T("제출함", "Handed in"),
        PracticalExamEnd.TimeUp => DescribeEnd(row, board),
        _ when row.IsWaiting => T("대기 중", "Waiting"),
        _ => Of(row.State, board.IsLab),
    };

    private static string DescribeEnd(LiveRow row, LiveBoard board) =>
        AttemptEndTexts.WasClosedByStaff(board.Assignment, row.Candidate?.AttemptEndsAt)
            ? T("조기 마감", "Closed early")
            : T("시간 종료", "Time is up");

    public static string Of(LiveState state, bool isLab) => state switch
    {
        LiveState.Stuck => T("막힘", "Stuck"),
        LiveState.Working => T("진행 중", "Working"),
        LiveState.Away => T("자리 비움", "Away"),
        LiveState.NotBegun => T("시작 전", "Not started"),
        _ => isLab ? T("모두 완료", "All done") : T("제출함", "Submitted"),
    };

    public static string Tone(LiveRow row) => row.State switch
    {
        _ when row.AsksForHelp || row.Candidate is { IsLockedOut: true } => "bad",
        _ when row.Candidate?.Status is WorkState.Missing or WorkState.Absent => "weak",
        LiveState.Stuck => "bad",
        LiveState.Working => "accent",
        LiveState.NotBegun when row.IsWaiting => "good",
        LiveState.Away => "weak",
        LiveState.Finished when row.EndedBy is null || row.Done == row.Cells.Count => "good",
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

        if (!board.IsLab) return content.Question(key)?.SampleAsk is { } question ? Words.FirstParagraph(question) : key;

        // The names in a task's text are those of an arbitrary learner.
        var (labId, taskId) = LiveTaskKeys.Parse(board.Assignment, key);
        if (content.Lab(labId) is not { } lab || lab.For(0).Tasks.FirstOrDefault(task => task.Id == taskId) is not { } found) return key;
        string ask = Words.FirstParagraph(found.Ask);
        return board.Assignment.HasSeveralParts() ? $"{lab.Title.Shown()}: {ask}" : ask;
    }
}
