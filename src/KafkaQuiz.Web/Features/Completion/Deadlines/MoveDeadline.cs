using System.Security.Claims;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Completion.OfClasses;

namespace KafkaQuiz.Web.Features.Completion.Deadlines;

/// <summary>Moves one learner's completion deadline, for the staff and education managers. It changes no due date or grade.</summary>
internal sealed class MoveDeadline(
    ClassAccess access, ClassMembers members, JudgeClass judge, KafkaQuizDbContext database, TimeProvider time)
{
    public const string Field = "completeBy";

    /// <summary>Why the user cannot move this deadline; null if they can.</summary>
    public static string? FindObstacle(ClaimsPrincipal user, Classroom classroom, ClassMember member)
    {
        if (!classroom.HasDeadline)
            return T("이 수업에는 수료 기한이 없습니다. 강사가 ‘과제’ 탭에서 먼저 정해야 합니다.", "This class has no complete-by date. An instructor sets one under Work.");
        if (classroom.ArchivedAt is not null) return T("보관한 수업의 기한은 바꿀 수 없습니다.", "Complete-by dates of an archived class cannot be changed.");
        if (member.UserId == user.UserId())
            return T("본인의 기한은 바꿀 수 없습니다. 강사에게 요청하세요.", "You cannot move your own complete-by date. Ask the instructor.");
        if (!member.IsNamedLearner()) return T("이 학습자는 더 이상 수업에 참여하지 않습니다.", "This learner is no longer in the class.");
        return null;
    }

    /// <returns>Null if there is no such learner, or the user may not see them.</returns>
    public async Task<(ClassSeat Seat, MemberEntry Entry)?> FindAsync(
        ClaimsPrincipal user, Guid classId, Guid memberId, CancellationToken cancellationToken)
    {
        if (await access.FindForFollowUpAsync(user, classId, cancellationToken) is not { } seat) return null;
        // A class that does not track completion gives a manager no reason to see its learners.
        if (!seat.IsStaff && !await judge.HasCompletionAsync(classId, cancellationToken)) return null;
        var learner = database.ReportedLearners().Where(member => member.ClassId == classId && member.Id == memberId);
        return await members.ReadAsync(learner, cancellationToken) is [var entry] ? (seat, entry) : null;
    }

    /// <summary>The name of whoever last moved it; null if nobody did, or their account is gone.</summary>
    public Task<string?> FindMoverAsync(ClassMember member, CancellationToken cancellationToken) => database.Users
        .Where(account => account.Id == member.CompleteByChangedBy)
        .Select(account => (string?)account.DisplayName)
        .SingleOrDefaultAsync(cancellationToken);

    /// <summary>Sets the last day. An empty text returns the learner to the class's deadline.</summary>
    public async Task<ClassAnswer<ClassMember>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid memberId, string? lastDay, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, memberId, cancellationToken) is not ({ Class: var classroom }, { Member: var member }))
            return new Missing();

        var errors = new FormErrors();
        var day = lastDay?.Trim() is "" ? null : ClassCalendar.ParseDay(Field, lastDay, errors);
        if (errors.Count > 0) return errors;
        DateTimeOffset? completeBy = day is { } last ? new ClassCalendar(classroom).GetEnd(last) : null;
        if (completeBy == member.CompleteBy) return member;
        if (FindObstacle(user, classroom, member) is { } obstacle) return new FormErrors("", obstacle);

        var start = CompletionDeadline.GetDefault(classroom, member).Start;
        if (completeBy < start)
        {
            string firstDay = PaceTexts.Day(start, classroom);
            return new FormErrors(Field, T($"시작일({firstDay})보다 빠를 수 없습니다.", $"The date cannot be before the start, {firstDay}."));
        }

        var (now, by) = (time.GetUtcNow(), user.UserId());
        await database.Set<ClassMember>().Where(row => row.Id == memberId).ExecuteUpdateAsync(
            set => set
                .SetProperty(row => row.CompleteBy, completeBy)
                .SetProperty(row => row.CompleteByChangedAt, now)
                .SetProperty(row => row.CompleteByChangedBy, by),
            cancellationToken);
        return member;
    }
}
