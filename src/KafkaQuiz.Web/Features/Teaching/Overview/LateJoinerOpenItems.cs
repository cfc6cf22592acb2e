using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Exams.Live.Pages;

namespace KafkaQuiz.Web.Features.Teaching.Overview;

/// <summary>
/// Reports the learners who wait to be admitted to an open exam. An exam can be open for weeks with nobody at its live view.
/// </summary>
internal sealed class LateJoinerOpenItems(KafkaQuizDbContext database, ContextReader reader, CurrentCourse course, TimeProvider time)
    : IOpenItemSource
{
    public async Task<IReadOnlyList<OpenItem>> ListRecentAsync(ClassSeat seat, int learners, CancellationToken cancellationToken)
    {
        if (seat.Class.GradesLocked) return [];
        var classId = seat.Class.Id;
        var rule = await reader.ReadAsync(state => AdmissionRule.ReadAsync(state, classId), cancellationToken);
        if (rule.HasRoster) return [];

        var now = time.GetUtcNow();
        List<OpenItem> items = [];
        foreach (var exam in await reader.ReadAsync(state => ClassLookups.PublishedAsync(state, classId), cancellationToken))
        {
            if (rule.FindCutOff(exam) is not { } cutOff || cutOff > now || exam.GetLastClosingTime() <= now) continue;
            var late = await database.EnrolledLearners().AsNoTracking()
                .Where(member => member.ClassId == classId && member.IsUnverified && member.AddedAt > cutOff)
                .ToListAsync(cancellationToken);
            if (late.Count == 0) continue;

            var roll = await reader.ReadAsync(state => ExamRoll.ReadAsync(state, exam), cancellationToken);
            int waiting = late.Count(member => exam.IsFor(member) && roll.Get(member, now, rule).NeedsApproval);
            if (waiting > 0) items.Add(ToItem(exam, waiting));
        }

        return items;
    }

    private OpenItem ToItem(Assignment exam, int waiting)
    {
        string title = AssignmentTexts.Title(exam, course.Content);
        string text = T(
            $"{title}: 시험이 열린 뒤에 참여한 {waiting}명이 입장 허용을 기다립니다.",
            $"{title}: {Plural(waiting, "learner")} joined after it opened, and cannot start until admitted.");
        return new("late-joiners", waiting, text, T("입장 허용", "Admit"), LivePages.Address(exam.ClassId, exam.Id));
    }
}
