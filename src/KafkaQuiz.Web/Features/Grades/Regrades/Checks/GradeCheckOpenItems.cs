using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Checks;

/// <summary>Reports outdated grades and uncounted work to the instructors, on the overview of a class and before finalising.</summary>
internal sealed class GradeCheckOpenItems(CheckGrades checks, OverviewCache cache) : IOpenItemSource
{
    public static string Action => T("점수 점검", "Open the grade check");

    public static string Describe(int count) => T(
        $"현재 정답, 배점, 재채점 내역과 맞지 않는 점수가 {count}건 있습니다.",
        $"Found {Plural(count, "grade")} that the current keys, points or regrades would change.");

    public static string DescribeUncounted(int count) => T(
        $"학습자가 했지만 성적에 반영되지 않은 결과가 {count}건 있습니다.",
        $"Found {Plural(count, "result")} that learners earned but that the gradebook does not count.");

    /// <summary>Whoever opens the grade check may resolve what it found, so the overview has to look again.</summary>
    public static void Forget(OverviewCache cache, Guid classId)
    {
        foreach (string language in All) cache.Forget(CacheKey(classId, language));
    }

    public async Task<IReadOnlyList<OpenItem>> ListRecentAsync(ClassSeat seat, int learners, CancellationToken cancellationToken)
    {
        if (!seat.Manages || seat.Class.GradesLocked) return [];
        var key = CacheKey(seat.Class.Id, Current);
        return await cache.GetAsync(key, version: 0, learners, OverviewCache.ClassAge, () => ListAsync(seat, cancellationToken));
    }

    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (!seat.Manages || seat.Class.GradesLocked) return [];
        var check = await checks.FindAsync(seat, assignmentId: null, cancellationToken);
        string address = GradeCheckPages.Address(seat.Class.Id);
        return
        [
            new OpenItem("outdated-grades", check.Count, Describe(check.Count), Action, address),
            new OpenItem("uncounted-work", check.UndecidedCount, DescribeUncounted(check.UndecidedCount), Action, address),
        ];
    }

    private static (string, Guid) CacheKey(Guid classId, string language) => ("grade-check:" + language, classId);
}
