using System.Security.Claims;
using KafkaQuiz.Data.Classes.Exams;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Exams.Live;

namespace KafkaQuiz.Web.Features.Exams.ExtraTime;

/// <summary>Which extra minutes to undo.</summary>
/// <param name="Grant">The grant's id.</param>
/// <param name="Members">Member ids; null for everybody who got it.</param>
/// <param name="EndAttempts">Confirms that attempts which the grant had reopened end at once. Otherwise such an undo is refused.</param>
internal sealed record UndoTimeForm(Guid Grant, IReadOnlyList<Guid>? Members, bool? EndAttempts)
{
    /// <summary>Limits it to the sitting with this key.</summary>
    internal string? Sitting { get; init; }
}

/// <summary>The outcome of undoing a grant.</summary>
/// <param name="Members">For how many members it was undone; 0 if nobody has it any more.</param>
/// <param name="KeepingMinutes">How many of them keep some minutes, because they were already using them.</param>
internal sealed record UndoneTime(int Members, int KeepingMinutes);

/// <summary>Takes back one grant of extra minutes and leaves all other time. Repeating it changes nothing.</summary>
internal sealed class UndoTimeGrant(
    ClassAccess access, KafkaQuizDbContext database, ResultWriter results, LiveBoards boards, TimeProvider time)
{
    public async Task<ClassAnswer<UndoneTime>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, UndoTimeForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync(() => UndoAsync(user.UserId(), classId, assignmentId, form), cancellationToken);
    }

    private async Task<ClassAnswer<UndoneTime>> UndoAsync(Guid by, Guid classId, Guid assignmentId, UndoTimeForm form)
    {
        var statements = new ContextStatements(database);
        if (await ClassLookups.FindAssignmentAsync(statements, classId, assignmentId) is not { } exam) return new Missing();
        if (form.Grant == Guid.Empty) return new FormErrors("grant", T("취소할 추가 시간의 ID가 필요합니다.", "Name the grant to undo."));

        var now = time.GetUtcNow();
        var plans = Plan(await ExamRoll.ReadAsync(statements, exam), form, now);
        int ended = plans.Values.Count(plan => plan.EndsAttempt);
        if (ended > 0 && form.EndAttempts != true)
        {
            return new FormErrors("endAttempts", T(
                $"취소하면 응시 중인 {ended}명의 시험이 바로 끝납니다. 그래도 취소하려면 endAttempts를 true로 보내세요.",
                $"This would end {Plural(ended, "attempt")} at once. To undo it anyway, set endAttempts to true."));
        }

        await results.ApplyAsync(
            statements,
            exam,
            plans.Keys,
            standing => standing.Grant(grants => plans[standing.MemberId].ApplyTo(grants, form.Grant)),
            new ResultEdit(GradeChangeKind.Decision, by, StandardReasons.TimeUndone, now));
        await database.AfterCommitAsync(() =>
        {
            boards.Forget(classId, assignmentId);
            return Task.CompletedTask;
        });
        return new UndoneTime(plans.Count, plans.Values.Count(plan => plan.KeptMinutes > 0));
    }

    private static Dictionary<Guid, GrantUndo> Plan(ExamRoll roll, UndoTimeForm form, DateTimeOffset now)
    {
        var chosen = form.Members?.ToHashSet();
        var plans =
            from standing in roll.Standings.Values
            where chosen is null || chosen.Contains(standing.MemberId)
            from grant in standing.GetGrants().ListStaffGrants()
            where grant.Id == form.Grant && !grant.IsUndone
            where form.Sitting is null || form.Sitting == LiveSittings.GetKey(grant.FollowsMember ? standing.SittingId : grant.SittingId)
            select (standing.MemberId, GrantUndo.Plan(roll.Exam, standing, grant, roll.FindAttempt(standing.MemberId), now));
        return plans.ToDictionary();
    }
}
