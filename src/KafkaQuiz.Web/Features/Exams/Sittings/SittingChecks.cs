using KafkaQuiz.Web.Features.Assignments;

namespace KafkaQuiz.Web.Features.Exams.Sittings;

/// <summary>What makes a sitting invalid.</summary>
internal static class SittingChecks
{
    private const int MaxSittings = 50;

    /// <summary>Whether its times can apply. They may stop doing so when the exam itself is moved.</summary>
    public static bool FollowsExam(ExamSitting sitting, Assignment exam) =>
        !(sitting.OpensAt < exam.OpensAt) && !(sitting.EndsAt < exam.DueAt) && !LacksDueDate(sitting, exam);

    /// <param name="list">The exam as it is.</param>
    /// <param name="sitting">The sitting as it is to be.</param>
    /// <param name="stored">The same before the change; null for a new one.</param>
    /// <param name="now">The server's time.</param>
    public static FormErrors Check(SittingList list, ExamSitting sitting, ExamSitting? stored, DateTimeOffset now)
    {
        if (!list.Exam.IsExam())
            return new("", T("회차를 추가하려면 시험에 제한 시간이나 응시 코드가 있어야 합니다.", "To have sittings, the exam needs a time limit or an access code."));
        if (LacksDueDate(sitting, list.Exam))
            return new("", T("분반별 회차를 추가하려면 시험에 마감이 있어야 합니다.", "To have sittings for sections, the exam needs a due date."));

        var others = list.Exam.GetSittings().FindAll(other => other.Id != sitting.Id);
        if (others.Count >= MaxSittings)
            return new("", T($"회차는 {MaxSittings}개까지 추가할 수 있습니다.", $"You can add up to {MaxSittings} sittings."));

        var errors = new FormErrors();
        if (CheckOpening(list, sitting, stored) is { } opening) errors["opensAt"] = opening;
        if (sitting.EndsAt <= now && sitting.EndsAt != stored?.EndsAt)
        {
            errors["closesAt"] = T("이미 지난 시각입니다.", "This time has passed.");
        }
        else if (sitting.EndsAt < list.Exam.DueAt)
        {
            string firstEnd = ClassTime.Write(list.Exam.DueAt, new ClassCalendar(list.Seat.Class).Zone).Replace('T', ' ');
            errors["closesAt"] = T(
                $"1회차보다 먼저 끝날 수 없습니다. 종료를 {firstEnd} 이후로 정하세요. 더 일찍 끝내려면 강사가 시험의 마감을 앞당겨야 합니다.",
                $"A sitting cannot close before the first. Choose {firstEnd} or later. "
                + "For an earlier end, an instructor has to change the exam's due time.");
        }

        if (CheckGroups(list, sitting.Groups.Except(stored?.Groups ?? []), others) is { } groups) errors["groups"] = groups;
        if (sitting.Members.Except(stored?.Members ?? []).Except(list.Learners.Select(learner => learner.Entry.Member.Id)).Any())
            errors["members"] = T("선택한 사람 중 이 시험의 대상이 아닌 사람이 있습니다.", "One of the selected people does not have this exam.");
        if (sitting.Groups.Count + sitting.Members.Count == 0)
            errors["members"] = T("이 회차에 응시할 분반이나 학습자를 선택해 주세요.", "Select the sections or learners who take this sitting.");
        return errors;
    }

    /// <summary>No sitting closes before the exam. One that never closes can serve for a make-up, but cannot separate sections.</summary>
    private static bool LacksDueDate(ExamSitting sitting, Assignment exam) => exam.DueAt is null && sitting.Groups.Count > 0;

    private static string? CheckOpening(SittingList list, ExamSitting sitting, ExamSitting? stored)
    {
        if (sitting.OpensAt >= sitting.EndsAt) return T("시작은 마감보다 빨라야 합니다.", "The sitting must open before it is due.");
        if (sitting.OpensAt < list.Exam.OpensAt)
        {
            return T(
                "1회차보다 먼저 시작할 수 없습니다. 가장 이른 일정을 시험의 시작과 마감으로 설정하세요.",
                "A sitting cannot open before the first. Give the exam itself the earliest times.");
        }

        return list.In(sitting.Id).Any(learner => learner.StartedAt >= stored?.OpensAt && learner.StartedAt < sitting.OpensAt)
            ? T("이미 응시한 학습자가 있어 시작을 늦출 수 없습니다. 회차를 추가하세요.", "Learners have started, so it cannot open later. Add another sitting.")
            : null;
    }

    private static string? CheckGroups(SittingList list, IEnumerable<string> added, List<ExamSitting> others)
    {
        var known = list.Learners.Select(learner => learner.Entry.Member.GroupName).ToHashSet(StringComparer.OrdinalIgnoreCase);
        var taken = others.SelectMany(other => other.Groups).ToHashSet(StringComparer.OrdinalIgnoreCase);
        foreach (string group in added)
        {
            if (!known.Contains(group)) return T($"이 시험의 대상이 아닌 분반입니다: {group}", $"Nobody in this section has the exam: {group}");
            if (taken.Contains(group)) return T($"이미 다른 회차에 배정된 분반입니다: {group}", $"This section already has another sitting: {group}");
        }

        return null;
    }
}
