using System.Globalization;
using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>The states of the pace in words, in addresses and as colours.</summary>
internal static class PaceTexts
{
    /// <summary>Without a deadline nobody can be overdue. In a finished class, all who have not completed are behind.</summary>
    public static PaceState[] ListStates(Classroom classroom) => classroom switch
    {
        { FinishedAt: not null } => [PaceState.Behind, PaceState.Complete],
        { HasDeadline: false } => [PaceState.NotStarted, PaceState.Behind, PaceState.OnTrack, PaceState.Complete],
        _ => Enum.GetValues<PaceState>(),
    };

    public static string Name(PaceState state, Classroom classroom) => state switch
    {
        PaceState.Behind or PaceState.OnTrack when classroom.FinishedAt is not null => T("미수료", "Not completed"),
        PaceState.NotStarted => T("시작 전", "Not started"),
        PaceState.Behind => T("뒤처짐", "Behind"),
        PaceState.OnTrack => !classroom.HasDeadline ? T("진행 중", "In progress") : T("정상 진행", "On track"),
        PaceState.Complete => T("수료", "Completed"),
        _ => T("기한 지남", "Overdue"),
    };

    public static string Key(PaceState state) => state switch
    {
        PaceState.NotStarted => "not-started",
        PaceState.Behind => "behind",
        PaceState.OnTrack => "on-track",
        PaceState.Complete => "complete",
        _ => "overdue",
    };

    /// <summary>The class of a badge.</summary>
    public static string Tone(PaceState state) => state switch
    {
        PaceState.NotStarted => "",
        PaceState.Behind => "weak",
        PaceState.OnTrack => "accent",
        PaceState.Complete => "good",
        _ => "bad",
    };

    /// <summary>A day in the class's time zone, with its year.</summary>
    public static string Day(DateTimeOffset at, Classroom classroom, string? language = null)
    {
        const string Korean = "yyyy년 M월 d일";
        const string English = "d MMMM yyyy";
        string format = language is null ? T(Korean, English) : In(language, Korean, English);
        return new ClassCalendar(classroom).GetDay(at).ToString(format, CultureInfo.InvariantCulture);
    }
}
