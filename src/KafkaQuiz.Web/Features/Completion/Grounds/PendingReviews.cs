using KafkaQuiz.Data.Completion;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Grades;
using KafkaQuiz.Web.Features.Teaching.Inbox;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Completion.Grounds;

/// <summary>Asks the instructors, in the inbox and on the overview, about completions that have lost their grounds.</summary>
internal sealed class PendingReviews(
    ReviewCompletions reviews, Gradebook gradebook, ClassMembers members, OverviewCache cache, KafkaQuizDbContext database)
    : IOpenItemSource
{
    private const string Kind = "completion-review";

    private static string Action => T("유지 또는 취소", "Keep or revoke");

    /// <summary>Every staff page counts the inbox's rows, so a large class shows what this node found last.</summary>
    public static void Remember(OverviewCache cache, Guid classId, int count) => cache.Set((Kind, classId), count, OverviewCache.ClassAge);

    public async Task RefreshAsync(ClassSeat seat, int learners, CancellationToken cancellationToken)
    {
        if (learners >= OverviewCache.MinLearners) await CountAsync(seat, cancellationToken);
    }

    public async Task<IReadOnlyList<InboxRow>> ListRowsAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        if (!seat.Manages) return [];

        bool isLarge = await members.CountAsync(seat.Class.Id, cancellationToken) >= OverviewCache.MinLearners;
        int count = isLarge ? cache.Find<int>((Kind, seat.Class.Id)) : await CountAsync(seat, cancellationToken);
        if (count == 0) return [];
        return [new(Kind, GroundsTexts.Title, GroundsEndpoints.Address(seat.Class.Id)) { Waiting = Describe(count), Action = Action }];
    }

    public async Task<IReadOnlyList<OpenItem>> ListRecentAsync(ClassSeat seat, int learners, CancellationToken cancellationToken)
    {
        int? known = learners >= OverviewCache.MinLearners ? cache.Find<int?>((Kind, seat.Class.Id)) : null;
        int count = known ?? await CountAsync(seat, cancellationToken);
        return [new(Kind, count, Describe(count), Action, GroundsEndpoints.Address(seat.Class.Id)) { NeedsInstructor = true }];
    }

    private static string Describe(int count) =>
        T($"수료자 {count}명이 더 이상 수료 조건을 충족하지 않습니다.", $"The grades no longer support {Plural(count, "completion")}.");

    private async Task<int> CountAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        var completions = await database.Set<CompletedCourse>().AsNoTracking()
            .Where(completion => completion.ClassId == seat.Class.Id && completion.RevokedAt == null)
            .ToListAsync(cancellationToken);
        int count = 0;
        if (completions.Count > 0)
        {
            var grades = await gradebook.ReadClassAsync(seat.Class, cancellationToken);
            var found = await reviews.ReadAsync(seat.Class, grades.Assignments, grades.Rows, completions, cancellationToken);
            count = found.Values.Count(review => review.IsPending);
        }

        Remember(cache, seat.Class.Id, count);
        return count;
    }
}
