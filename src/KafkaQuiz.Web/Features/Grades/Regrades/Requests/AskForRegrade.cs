using System.Security.Claims;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Grades.Appeals;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Requests;

/// <summary>A learner's regrade request.</summary>
/// <param name="Attempt">The learner's own submitted attempt at an assignment.</param>
/// <param name="Position">1 for the first question.</param>
/// <param name="Why">Why the learner disputes the grade.</param>
public sealed record RequestForm(Guid Attempt, int Position, string? Why);

/// <summary>A learner asks to have an answer looked at again. Only what they have been told can be asked about.</summary>
internal sealed class AskForRegrade(AttemptReader reader, ClassAccess access, IDurableWriter writer, TimeProvider time)
{
    /// <returns>The question, or null where the user cannot ask about it.</returns>
    public async Task<(RunAttempt Run, RunItem Item)?> FindAsync(ClaimsPrincipal user, Guid attempt, int position, CancellationToken cancellationToken)
    {
        if (!user.HasAccount() || await reader.FindAsync(user.UserId(), attempt, cancellationToken) is not { IsSubmitted: true, Assigned: { } place } run) return null;
        if (await access.FindAsync(user, place.ClassId, ClassAct.See, cancellationToken) is not { Member: not null }) return null;
        return run.Items.FirstOrDefault(item => item.Position == position) is { } item && run.MayShowPoints(item) ? (run, item) : null;
    }

    public async Task<ClassAnswer<RegradeRequest>> HandleAsync(ClaimsPrincipal user, RequestForm form, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, form.Attempt, form.Position, cancellationToken) is not { } found) return new Missing();
        var seat = await access.FindAsync(user, found.Run.Assigned!.ClassId, ClassAct.See, cancellationToken);
        if (seat?.Class.AppealsUntil <= time.GetUtcNow()) return OwnAppeals.Closed();
        var why = Remark.Read(form.Why);
        if (why.Length == 0) return new FormErrors("why", T("요청 사유를 입력해 주세요.", "Describe what is wrong."));
        if (Remark.Fault(why, RegradeRequest.TextMaxLength) is { } fault) return new FormErrors("why", fault);
        var now = time.GetUtcNow();
        var request = new RegradeRequest { Id = Guid.CreateVersion7(now), AttemptId = form.Attempt, Position = form.Position, AskedAt = now, Why = why };
        // A second click finds what the first one asked.
        return await writer.WriteAsync(state => WriteAsync(state, request), cancellationToken) is { } open && open.Why == why
            ? open
            : new FormErrors("", T("이 문제에는 답변 대기 중인 요청이 있습니다.", "You already have a pending request for this question."));
    }

    /// <returns>The request that waits for an answer then: this one or an earlier one.</returns>
    private static async ValueTask<RegradeRequest?> WriteAsync(IWriteTransaction state, RegradeRequest request)
    {
        if (await RegradeRows.Requests.InsertAsync(state, request)) return request;
        return await RegradeLookups.FindOpenRequestAsync(state, request.AttemptId, request.Position);
    }
}
