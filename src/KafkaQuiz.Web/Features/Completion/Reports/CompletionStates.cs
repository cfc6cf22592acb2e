using KafkaQuiz.Web.Features.Completion.Deadlines;

namespace KafkaQuiz.Web.Features.Completion.Reports;

/// <summary>How far people are, as queries and answers say it.</summary>
public static class CompletionStates
{
    public const string Done = "done";

    /// <summary>Has begun a quiz, a practice or a lab, and not completed it.</summary>
    public const string OnTheWay = "on-the-way";

    public const string NotBegun = "not-begun";

    /// <summary>In a query: behind in a class with a deadline.</summary>
    public const string Behind = "behind";

    /// <summary>In a query: past their deadline without having completed.</summary>
    public const string Overdue = "overdue";

    /// <summary>In a query: completed after their deadline.</summary>
    public const string Late = "late";

    /// <summary>In a query: whatever the state.</summary>
    public const string Any = "all";

    /// <summary>Those that can be asked for; <see cref="Done"/> is what is shown to whoever asks for none.</summary>
    public static readonly IReadOnlyList<string> Known = [Done, OnTheWay, NotBegun, Behind, Overdue, Late, Any];

    /// <summary>Whether only learners of a class with a deadline can be in that state.</summary>
    internal static bool NeedsDeadline(string? state) => state is Behind or Overdue or Late;

    internal static string Text(string state) => state switch
    {
        Done => T("수료함", "Completed"),
        OnTheWay => T("학습 중", "In progress"),
        NotBegun => T("시작 전", "Not started"),
        Behind => T("뒤처짐", "Behind"),
        Overdue => T("기한 지남", "Overdue"),
        Late => DeadlineTexts.CompletedLate,
        _ => T("모두", "All"),
    };

    /// <summary>The value in an exported report. Scripts filter on it, so it does not follow the wording of the page.</summary>
    internal static string FileValue(string state) => state switch
    {
        Done => T("수료함", "Completed"),
        OnTheWay => T("배우는 중", "On the way"),
        _ => T("시작하지 않음", "Not begun"),
    };
}
