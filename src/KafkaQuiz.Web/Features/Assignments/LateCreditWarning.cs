namespace KafkaQuiz.Web.Features.Assignments;

/// <summary>Late credit that an assignment's dates keep from applying. It is saved, since a program may send the dates later.</summary>
internal static class LateCreditWarning
{
    /// <returns>The cause and the remedy; null if every step can apply.</returns>
    public static string? Describe(Assignment assignment)
    {
        var steps = LateCredit.Steps(assignment.LateCredit);
        if (steps.Count == 0) return null;
        if (assignment.DueAt is not { } dueAt)
        {
            return T(
                "마감이 없어 지각 제출 인정 비율이 적용되지 않습니다. 마감(dueAt)과 지각 제출 마감(closesAt)을 설정하세요.",
                "The late credit does not apply, because there is no due date. Set “Due” (dueAt) and “Late until” (closesAt).");
        }

        int lastStepStart = steps.Count > 1 ? steps[^2].Hours : 0;
        if (assignment.ClosesAt is not { } closesAt || closesAt > dueAt.AddHours(lastStepStart)) return null;

        string cause = closesAt <= dueAt
            ? T("마감과 함께 과제가 닫혀 지각 제출 인정 비율이 적용되지 않습니다.", "The late credit does not apply: the assignment closes when it is due.")
            : T("과제가 먼저 닫혀 지각 제출의 마지막 구간이 적용되지 않습니다.", "The last step of the late credit begins after the assignment closes.");
        int hours = steps[^1].Hours;
        return cause + T(
            $" 지각 제출 마감(closesAt)을 마감 {hours}시간 뒤로 설정하세요.",
            $" Set the late deadline (closesAt) to {Plural(hours, "hour")} after the due date.");
    }
}
