using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Overview;
using static KafkaQuiz.Web.Languages.Language;

namespace KafkaQuiz.Web.Features.Regrades.Checks;

/// <summary>Reports outdated grades to the instructors, on the overview of a class and before finalising.</summary>
internal sealed class GradeCheckOpenItems(CheckGrades checks) : IOpenItemSource
{
    public static string Action => T("점수 점검", "Open the grade check");

    public static string Describe(int count) => T(
        $"현재 정답, 배점, 재채점 내역과 맞지 않는 점수가 {count}건 있습니다.",
        $"Found {Plural(count, "grade")} that the current keys, points or regrades would change.");

    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (!seat.Manages || seat.Class.GradesLocked) return [];
        int count = (await checks.FindAsync(seat, assignmentId: null, cancellationToken)).Count;
        return [new OpenItem("outdated-grades", count, Describe(count), Action, GradeCheckPages.Address(seat.Class.Id))];
    }
}
