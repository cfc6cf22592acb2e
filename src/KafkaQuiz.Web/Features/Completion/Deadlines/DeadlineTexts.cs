using KafkaQuiz.Assessment.Progress;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>A class's deadline in the same words on pages and in files.</summary>
internal static class DeadlineTexts
{
    public static string ColumnTitle => T("수료 기한", "Complete by");

    public static string CompletedLate => T("기한 후 수료", "Completed late");

    /// <returns>Null if the class has no deadline.</returns>
    public static string? Describe(Classroom classroom) => classroom switch
    {
        { CompleteWithinDays: { } days } => T($"등록 후 {days}일 이내 수료", $"Complete within {Plural(days, "day")} of enrolment"),
        { CompleteBy: { } date } => $"{ColumnTitle} {PaceTexts.Day(date, classroom)}",
        _ => null,
    };

    /// <summary>A learner's state, with the class of its badge.</summary>
    public static (string Text, string Tone) DescribeState(PaceState state, bool isLate, Classroom classroom) =>
        isLate ? (CompletedLate, "weak") : (PaceTexts.Name(state, classroom), PaceTexts.Tone(state));
}
