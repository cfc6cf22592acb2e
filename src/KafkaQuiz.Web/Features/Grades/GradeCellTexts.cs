using KafkaQuiz.Assessment.Progress;
using KafkaQuiz.Web.Features.Grades.Totals;

namespace KafkaQuiz.Web.Features.Grades;

/// <summary>What is special about a grade, the most important first.</summary>
[Flags]
internal enum GradeNotes
{
    None = 0,
    Dropped = 1,
    Manual = 2,
    SelfReported = 4,
    Late = 8,
    OwnCluster = 16,
}

/// <summary>A cell of the gradebook in words.</summary>
internal static class GradeCellTexts
{
    private static readonly GradeNotes[] AllNotes = Enum.GetValues<GradeNotes>()[1..];

    /// <summary>The points, or the state that stands in their place.</summary>
    public static string Value(GradeCell cell, Assignment assignment) => cell switch
    {
        { IsExcused: true } => T("면제", "excused"),
        { Result: { } result } => GradeTexts.PointsCell(result, assignment),
        { IsWaiting: true } => T("채점 대기", "to mark"),
        { IsMissing: true } => T("미제출", "missing"),
        _ => "–",
    };

    public static GradeNotes GetNotes(GradeCell cell, Assignment assignment)
    {
        var notes = cell.IsDropped ? GradeNotes.Dropped : GradeNotes.None;
        if (cell.Result is null) return notes;

        // Every grade of offline work is entered by hand.
        if (cell.IsGiven && assignment.Kind != AssignmentKind.Offline) notes |= GradeNotes.Manual;
        if (cell.IsLate) notes |= GradeNotes.Late;
        if (cell.VerifiedBy == LabEvidence.SelfReported) notes |= GradeNotes.SelfReported;
        if (cell.VerifiedBy == LabEvidence.OwnCluster) notes |= GradeNotes.OwnCluster;
        return notes;
    }

    public static GradeNotes[] Split(GradeNotes notes) => Array.FindAll(AllNotes, note => (notes & note) != 0);

    /// <summary>One note in a word that fits beside the points.</summary>
    public static string Word(GradeNotes note) => note switch
    {
        GradeNotes.Dropped => T("제외", "dropped"),
        GradeNotes.Manual => T("수동", "manual"),
        GradeNotes.SelfReported => T("미검증", "self"),
        GradeNotes.Late => T("지각", "late"),
        _ => T("자체", "own"),
    };

    public static string Explain(GradeNotes note) => note switch
    {
        GradeNotes.Dropped => T("최저 점수여서 총점에서 제외", "one of the lowest grades, left out of the total"),
        GradeNotes.Manual => T("직접 입력한 점수", "entered by the staff"),
        GradeNotes.SelfReported => T("학습자가 제출한 채점 근거로 채점", "graded from evidence that the learner submitted"),
        GradeNotes.Late => T("마감 뒤에 제출", "submitted after the due date"),
        _ => T("학습자의 클러스터를 서버가 조회하여 채점", "graded on the learner's own cluster, read by the server"),
    };

    /// <summary>The CSS class that colours the cell; null for an ordinary grade.</summary>
    public static string? Tone(GradeCell cell) => cell switch
    {
        { IsDropped: true } => "dropped",
        { IsMissing: true } => "missing",
        { IsWaiting: true } => "waiting",
        { Result: null } => "none",
        { IsLate: true } => "late",
        _ => null,
    };
}
