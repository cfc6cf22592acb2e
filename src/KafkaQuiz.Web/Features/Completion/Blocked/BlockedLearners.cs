using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.OfClasses;
using KafkaQuiz.Web.Features.Completion.Plans;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Teaching.Inbox;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Completion.Blocked;

/// <summary>The inbox's row for learners who cannot complete the class unless the staff give them another chance.</summary>
internal sealed class BlockedLearners(ClassCompletionRows completions, JudgeClass judge, OverviewCache cache, CurrentCourse course)
    : IOpenItemSource
{
    /// <summary>Names them in the report's filter and in the inbox.</summary>
    public const string State = "blocked";

    public static string Title => T("응시 기회 없음", "No attempts left");

    /// <summary>Every staff page counts the inbox's rows, so the row shows what this node found when it last judged the class.</summary>
    public static void Remember(OverviewCache cache, Guid classId, int count) =>
        cache.Set((State, classId), count, OverviewCache.AssignmentAge);

    public async Task RefreshAsync(ClassSeat seat, int learners, CancellationToken cancellationToken)
    {
        var scope = new PlanScope(seat.Class, await judge.ReadRuleAsync(seat.Class.Id, cancellationToken), course.Content);
        if (scope.HasRequirements && !seat.Class.GradesLocked) await completions.ReadAsync(seat.Class, cancellationToken);
        else Remember(cache, seat.Class.Id, 0);
    }

    public Task<IReadOnlyList<InboxRow>> ListRowsAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        int count = seat.Class.GradesLocked ? 0 : cache.Find<int>((State, seat.Class.Id));
        var row = new InboxRow(State, Title, BlockedLearnerPages.Address(seat.Class.Id))
        {
            Waiting = T($"{count}명이 필수 과제에 더 응시할 수 없어 수료하지 못합니다.", $"{Plural(count, "learner")} cannot complete without another attempt."),
            Action = T("확인하기", "Review"),
        };
        return Task.FromResult<IReadOnlyList<InboxRow>>(count == 0 ? [] : [row]);
    }
}
