using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Lti.Classes;

/// <summary>Reports the grades that an LMS refused or that were changed there, and the courses whose synchronisation fails.</summary>
internal sealed class LmsOpenItems(KafkaQuizDbContext database) : IOpenItemSource
{
    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var courses = database.Set<LtiCourse>().Where(course => course.ClassId == seat.Class.Id);
        int failing = await courses.CountAsync(course => course.GradeProblem != "" || course.RosterProblem != "", cancellationToken);
        var states =
            from course in courses
            join column in database.Set<LtiLineItem>() on course.Id equals column.CourseId
            join score in database.Set<LtiScore>() on column.Id equals score.LineItemId
            select score.State;
        int refused = await states.CountAsync(state => state == LtiScoreState.Refused, cancellationToken);
        int changed = await states.CountAsync(state => state == LtiScoreState.ChangedInLms, cancellationToken);
        return
        [
            Item("lms-grades", refused, T($"LMS가 점수 {refused}개를 거부했습니다.", $"The LMS refused {Plural(refused, "grade")}.")),
            Item("lms-changed", changed, T($"LMS에서 수정된 점수가 {changed}개 있습니다.", $"{Plural(changed, "grade")} changed in the LMS.")),
            Item("lms-sync", failing, T("LMS와 동기화하지 못했습니다.", "Synchronisation with the LMS is failing.")),
        ];

        OpenItem Item(string kind, int count, string text) =>
            new(kind, count, text, T("원인 보기", "See why"), ClassLmsPages.Address(seat.Class.Id));
    }
}
