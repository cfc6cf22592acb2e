using KafkaQuiz.Data;
using KafkaQuiz.Data.Lti;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Overview;
using Microsoft.EntityFrameworkCore;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Lti.Classes;

/// <summary>Reports the grades that an LMS refused, and the courses whose synchronisation fails.</summary>
internal sealed class LmsOpenItems(KafkaQuizDbContext database) : IOpenItemSource
{
    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var courses = database.Set<LtiCourse>().Where(course => course.ClassId == seat.Class.Id);
        int failing = await courses.CountAsync(course => course.GradeProblem != "" || course.RosterProblem != "", cancellationToken);
        int refused = await (
            from course in courses
            join column in database.Set<LtiLineItem>() on course.Id equals column.CourseId
            join score in database.Set<LtiScore>() on column.Id equals score.LineItemId
            where score.State == LtiScoreState.Refused
            select score).CountAsync(cancellationToken);
        return
        [
            Item("lms-grades", refused, T($"LMS가 점수 {refused}개를 거부했습니다.", $"The LMS refused {Plural(refused, "grade")}.")),
            Item("lms-sync", failing, T("LMS와 동기화하지 못했습니다.", "Synchronisation with the LMS is failing.")),
        ];

        OpenItem Item(string kind, int count, string text) =>
            new(kind, count, text, T("원인 보기", "See why"), ClassLmsPages.Address(seat.Class.Id));
    }
}
