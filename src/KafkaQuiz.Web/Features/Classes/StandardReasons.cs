using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Web.Features.Labs.Exams;

namespace KafkaQuiz.Web.Features.Classes;

/// <summary>
/// The reasons that the server writes into a grade's history. They are stored in both languages, since the learner and the staff
/// may read different ones, and pages show the reader's half. Stored entries are recognised by these texts, so do not reword them.
/// </summary>
internal static class StandardReasons
{
    public const string Closed = "과제를 닫았습니다. · The assignment was closed.";
    public const string HandedInByStaff = "강사가 제출했습니다. · Submitted by the instructor.";
    public const string Accommodation = "모든 시험에 적용되는 추가 시간입니다. · Extra time in every exam.";
    public const string SettingsChanged = "과제 설정이 바뀌어 다시 계산했습니다. · Recalculated because the assignment was changed.";
    public const string RulesChanged = "과제의 회사 규칙이 바뀌어 다시 계산했습니다. · Recalculated because the company rules were changed.";
    public const string RosterCorrected = "명단을 바로잡았습니다. · The roster was corrected.";
    public const string Imported = "파일에서 가져온 점수입니다. · Imported from a file.";
    public const string JoinedLate = "참여하기 전에 마감된 과제입니다. · The assignment closed before the learner joined.";
    public const string DatesShifted = "수업 일정에 맞춰 연장 기한을 옮겼습니다. · The extension moved with the schedule.";
    public const string Admitted = "다른 네트워크에서의 응시를 허용했습니다. · Admitted from any network.";
    public const string AdmissionWithdrawn = "다른 네트워크에서의 응시 허용을 취소했습니다. · No longer admitted from other networks.";
    public const string TimeUndone = "추가 시간을 취소했습니다. · Extra time was undone.";
    public const string Retake = "재시험을 허용했습니다. · A retake was granted.";
    public const string RetakeStarted = "대기 기간이 지나 재응시했습니다. · The learner retook the exam after the waiting period.";
    public const string RetakeWithdrawn = "재시험 허용을 취소했습니다. · The retake was withdrawn.";
    public const string Absent = "결시 처리했습니다. · Marked absent.";
    public const string AbsenceWithdrawn = "결시 처리를 취소했습니다. · No longer marked absent.";
    public const string CameLate = "시험을 시작해 결시 처리를 취소했습니다. · The absence was cleared because the learner started.";
    public const string Graded = "채점했습니다. · Graded.";
    public const string MaximumChanged = "만점이 바뀌었고 받은 점수는 그대로입니다. · The maximum was changed; the points stay the same.";
    public const string Unlocked = "성적 잠금이 풀려 다시 계산했습니다. · Recalculated after the grades were unlocked.";
    public const string KeptAtUnlock =
        "성적이 잠긴 동안의 실습 채점은 강사가 확인한 뒤에 반영됩니다. · Lab gradings made while the grades were locked await the instructor's review.";

    public const string Recounted = "점수 점검에서 다시 계산했습니다. · Recalculated in the grade check.";
    public const string WorkCounted = "반영되지 않았던 결과를 인정했습니다. · Work that had not counted was accepted.";
    public const string WorkCarriedOver = "다른 분반이나 조에서 받은 결과로 대신합니다. · The result from another section or team counts instead.";
    public const string WorkDeclined = "반영되지 않은 결과를 확인했고 점수는 그대로 둡니다. · Uncounted work was reviewed; the grade stays as it is.";

    private const string Separator = " · ";

    private static readonly HashSet<string> Fixed = new(StringComparer.Ordinal)
    {
        Closed, HandedInByStaff, Accommodation, SettingsChanged, RosterCorrected, Imported, JoinedLate, Graded, MaximumChanged, Unlocked,
        HandInExam.Reason, TimeUndone, DatesShifted, KeptAtUnlock, Recounted, WorkCounted, WorkCarriedOver, WorkDeclined,
        Admitted, AdmissionWithdrawn, Retake, RetakeWithdrawn, Absent, AbsenceWithdrawn, CameLate, ResultWriter.AbsenceLiftedReason,
        RetakeStarted, RulesChanged,
    };

    /// <summary>The reason of an entry in the reader's language. What a person typed stays as it is.</summary>
    public static string Show(GradeChange change)
    {
        // The reasons of these two kinds contain a number of minutes, and nobody types them.
        bool isStandard = change.Kind is GradeChangeKind.Reopened or GradeChangeKind.Downtime || Fixed.Contains(change.Why);
        if (isStandard && change.Why.Split(Separator) is [var korean, var english]) return T(korean, english);
        return change.Why;
    }
}
