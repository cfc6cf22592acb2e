using System.Text.Json;
using KafkaQuiz.Assessment.Plans;
using KafkaQuiz.Assessment.Totals;

namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>The states and reasons of a plan in words, the same for learners and staff.</summary>
internal static class PlanTexts
{
    private static readonly BehindReasons[] AllReasons = Enum.GetValues<BehindReasons>()[1..];

    public static string Name(WorkState state) => state switch
    {
        WorkState.NotOpen => T("예정", "Not open"),
        WorkState.ToDo => T("할 일", "To do"),
        WorkState.InProgress => T("진행 중", "In progress"),
        WorkState.AwaitingResult => T("결과 대기", "Awaiting result"),
        WorkState.Done => T("완료", "Done"),
        WorkState.NotPassed => T("기준 미달", "Not passed"),
        WorkState.Missing => T("미제출", "Missing"),
        WorkState.Absent => T("결시", "Absent"),
        _ => T("면제", "Excused"),
    };

    /// <summary>The class of a badge.</summary>
    public static string Tone(WorkState state) => state switch
    {
        WorkState.Done => "good",
        WorkState.InProgress or WorkState.NotPassed => "weak",
        WorkState.Missing or WorkState.Absent => "bad",
        _ => "",
    };

    /// <summary>The name in the API: <c>in-progress</c>.</summary>
    public static string Key(Enum value) => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    public static List<string> ListKeys(BehindReasons reasons) => [.. Split(reasons).Select(reason => Key(reason))];

    public static IEnumerable<BehindReasons> Split(BehindReasons reasons) => AllReasons.Where(reason => (reasons & reason) != 0);

    public static string Name(BehindReasons reason, int missed) => reason switch
    {
        BehindReasons.NotJoined => T("참여 전", "Not joined yet"),
        BehindReasons.NotStarted => T("시작 전", "Not started"),
        BehindReasons.MissedWork => T($"미제출 {missed}개", $"{missed} missing"),
        BehindReasons.LowTotal => T($"현재 총점 {LearnerPlan.LowTotal}점 미만", $"Current total below {LearnerPlan.LowTotal}"),
        BehindReasons.Pace => T("계획보다 늦음", "Behind the plan"),
        BehindReasons.Overdue => T("기한 지남", "Overdue"),
        _ => T("수료 취소", "Completion revoked"),
    };

    /// <summary>Tells a learner why they are behind or blocked; empty if they are not, or have only not started.</summary>
    public static string Explain(LearnerPlan plan, string language)
    {
        bool isBlocked = plan.Blocked.Any();
        var sentences = Split(plan.Reasons).Select(reason => reason switch
        {
            BehindReasons.MissedWork => In(language, $"제출하지 않은 과제가 {plan.Missed}개 있습니다.", $"You have missed {plan.Missed} assignments."),
            BehindReasons.LowTotal => In(
                language, $"현재 총점이 {LearnerPlan.LowTotal}점 미만입니다.", $"Your current total is below {LearnerPlan.LowTotal}."),
            BehindReasons.Pace => In(
                language,
                $"계획대로라면 지금까지 조건 {plan.Expected}개를 충족해야 합니다.",
                $"The plan expects {Plural(plan.Expected, "requirement")} by now."),
            BehindReasons.Overdue when !plan.Facts.IsRevoked && !isBlocked => In(
                language, "남은 조건을 충족하면 수료할 수 있습니다.", "Meet the remaining requirements to complete the class."),
            BehindReasons.Revoked => In(language, "수료가 취소되었습니다.", "Your completion was revoked."),
            _ => null,
        });
        if (isBlocked)
        {
            sentences = sentences.Append(In(
                language,
                "수료에 필요한 과제 중 더 이상 응시할 수 없는 것이 있습니다. 강사에게 문의하세요.",
                "You can no longer attempt an assignment that completion requires. Ask your instructor."));
        }

        return string.Join(' ', sentences.OfType<string>());
    }

    /// <summary>What completion still needs of an item; null if nothing.</summary>
    public static string? DescribeMinimum(PlanItem item, Assignment? assignment) => item.Requirement switch
    {
        { IsMet: false, IsRequiredExam: true } => T("수료 필수 시험", "required for completion"),
        // The result beside it is in the assignment's own points.
        { IsMet: false, Least: { } least } when assignment is { FullMarks: not 100 } =>
            T($"수료 기준 {GradeRounding.Round(least):0.##}점(100점 환산)", $"needs {GradeRounding.Round(least):0.##}%"),
        { IsMet: false, Least: { } least } => T($"수료 기준 {GradeRounding.Round(least):0.##}점", $"needs {GradeRounding.Round(least):0.##}%"),
        { IsMet: false } when item.Assignment is not null => T("수료하려면 실습 완료 필요", "needs every task"),
        _ => null,
    };
}
