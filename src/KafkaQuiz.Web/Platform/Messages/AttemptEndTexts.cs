using KafkaQuiz.Data.Classes.Exams;

namespace KafkaQuiz.Web.Platform.Messages;

/// <summary>Tells learners and staff why an attempt ends when it does.</summary>
internal static class AttemptEndTexts
{
    /// <summary>Whether an attempt that ended at this time was cut short by "Close now", rather than by its clock.</summary>
    public static bool WasClosedByStaff(Assignment exam, DateTimeOffset? endedAt) =>
        endedAt is not null && (exam.ClosedEarlyAt == endedAt || exam.GetSittings().Exists(sitting => sitting.ClosedEarlyAt == endedAt));

    /// <summary>Why the server submitted an attempt at this time.</summary>
    public static string DescribeAutomaticSubmission(Assignment exam, DateTimeOffset? submittedAt) =>
        WasClosedByStaff(exam, submittedAt)
            ? T("조기 마감으로 자동 제출", "Submitted when the staff closed it")
            : T("시간 종료로 자동 제출", "Submitted when time ran out");

    /// <summary>For example "Time limit 60 min + accommodation 30 min + server outage 4 min".</summary>
    public static string Explain(AttemptEnd end)
    {
        (int Minutes, string Cause)[] grants =
        [
            (end.AccommodationMinutes, T("개인별 시험 시간", "accommodation")),
            (end.OutageMinutes, T("서버 장애 보상", "server outage")),
            (end.ReopeningMinutes, T("다시 열기", "reopening")),
            (end.StaffMinutes, end.StaffMinutes < 0 ? T("강사 조정", "staff adjustment") : T("추가 시간", "extra time")),
        ];
        var terms = grants
            .Where(grant => grant.Minutes != 0)
            .Select(grant => $" {(grant.Minutes < 0 ? '−' : '+')} {grant.Cause} {FormatMinutes(Math.Abs(grant.Minutes))}");
        return DescribeBasis(end) + string.Concat(terms);
    }

    /// <summary>For the exam's own page, where space is short: null if the learner has just the time that was announced.</summary>
    public static string? ExplainIfUnusual(AttemptEnd? end)
    {
        if (end is null) return null;
        var usual = new AttemptEnd(end.At, end.LimitMinutes > 0 ? EndBasis.TimeLimit : EndBasis.ClosingTime, end.LimitMinutes);
        return end == usual ? null : Explain(end);
    }

    /// <summary>How many attempts a change affects, and the time that they keep.</summary>
    public static string Describe(TimeCut cut)
    {
        string least = FormatTimeLeft(cut.Left[0]);
        string most = FormatTimeLeft(cut.Left[^1]);
        string left = least == most ? least : T($"{least} ~ {most}", $"{least} to {most}");
        string who = T($"응시 중인 {cut.Left.Count}명", $"{Plural(cut.Left.Count, "attempt")} in progress");
        return cut.IsUntilLate
            ? T($"{who}, 지각 처리까지 남는 시간: {left}", $"{who}, time left before the work is late: {left}")
            : T($"{who}, 남는 시간: {left}", $"{who}, time left afterwards: {left}");
    }

    private static string FormatTimeLeft(TimeSpan left) => left switch
    {
        { Ticks: 0 } => T("없음", "none"),
        { TotalMinutes: < 1 } => T("1분 미만", "under a minute"),
        { TotalHours: < 3 } => FormatMinutes((int)left.TotalMinutes),
        { TotalDays: < 3 } => T($"{(int)left.TotalHours}시간", $"{(int)left.TotalHours} hours"),
        _ => T($"{left.Days}일", $"{left.Days} days"),
    };

    private static string DescribeBasis(AttemptEnd end) => end.Basis switch
    {
        EndBasis.TimeLimit => T("제한 시간 ", "Time limit ") + FormatMinutes(end.LimitMinutes),
        EndBasis.Sitting => T("회차 종료 시각", "End of the sitting"),
        EndBasis.Extension => T("연장된 마감", "Extended deadline"),
        EndBasis.Postponed => T("중단된 시간만큼 늦춘 마감", "Closing time, postponed by an interruption"),
        _ => T("마감 시각", "Closing time"),
    };

    private static string FormatMinutes(int minutes) => T($"{minutes}분", $"{minutes} min");
}
