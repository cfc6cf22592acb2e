using System.Security.Claims;
using KafkaQuiz.Data.Completion;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Completion.Grounds;
using KafkaQuiz.Web.Features.Completion.Issuing;
using KafkaQuiz.Web.Features.Grades.Totals;

namespace KafkaQuiz.Web.Features.Completion.OfClasses;

/// <summary>
/// Takes the completion of a class back, with its certificate, or gives it again. Each is a row of its own, so that what was decided before stays readable; a
/// certificate that was revoked never counts again.
/// </summary>
internal sealed class RevokeClassCompletion(
    ClassAccess access, KafkaQuizDbContext database, OwnCertificate certificates, RevokeCertificate revoke, ReviewCompletions reviews,
    TimeProvider time, ILogger<RevokeClassCompletion> log)
{
    /// <param name="user">An instructor.</param>
    /// <param name="classId">The class.</param>
    /// <param name="memberId">Whose.</param>
    /// <param name="reason">For the learner, who reads it.</param>
    /// <param name="cancellationToken">Ends the work.</param>
    public async Task<ClassAnswer<ClassMember>> HandleAsync(ClaimsPrincipal user, Guid classId, Guid memberId, string? reason, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, memberId, cancellationToken) is not ({ } member, { } completion)) return new Missing();
        var why = Remark.Read(reason);
        if (why.Length == 0) return new FormErrors("reason", T("취소하는 사유를 입력해 주세요. 학습자에게도 보입니다.", "Enter a reason. The learner will see it."));
        if (Remark.Fault(why, CompletedCourse.ReasonMaxLength) is { } fault) return new FormErrors("reason", fault);
        if (completion.RevokedAt is not null) return member;

        // The certificate first: whatever fails after it, the next try does both.
        if (await certificates.OfAsync(completion, cancellationToken) is { RevokedAt: null } certificate)
            await revoke.HandleAsync(user.UserId(), certificate.Number, why, mayBeReplaced: false, cancellationToken);
        var (now, by) = (time.GetUtcNow(), user.UserId());
        await database.Set<CompletedCourse>().Where(one => one.Id == completion.Id && one.RevokedAt == null).ExecuteUpdateAsync(
            set => set.SetProperty(one => one.RevokedAt, now).SetProperty(one => one.RevokedBy, by).SetProperty(one => one.RevokedReason, why), cancellationToken);
        log.LogWarning("{Instructor} revoked the completion of the class {Class} by {Learner}", by, classId, completion.LearnerId);
        return member;
    }

    /// <summary>Keeps a completion that the grades no longer support. It does nothing if there is nothing to decide.</summary>
    public async Task<ClassAnswer<ClassMember>> KeepAsync(
        ClaimsPrincipal user, Guid classId, Guid memberId, string? reason, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, memberId, cancellationToken) is not ({ } member, { } completion)) return new Missing();
        if (completion.RevokedAt is not null)
            return new FormErrors("", T("이미 취소된 수료입니다. 학습자의 수료 화면에서 다시 인정하세요.", "It was revoked. Restore it on the learner's page."));

        string why = Remark.Read(reason);
        if (why.Length == 0) return new FormErrors("reason", T("수료를 유지하는 사유를 입력해 주세요.", "Enter a reason for keeping it."));
        if (Remark.Fault(why, CompletedCourse.ReasonMaxLength) is { } error) return new FormErrors("reason", error);

        string? decisions = await AcceptUnmetAsync(user, completion, why, cancellationToken);
        await database.Set<CompletedCourse>()
            .Where(row => row.Id == completion.Id && row.KeepDecisions == completion.KeepDecisions)
            .ExecuteUpdateAsync(
                set => set.SetProperty(row => row.KeepDecisions, decisions).SetProperty(row => row.IsUnderReview, false),
                cancellationToken);
        return member;
    }

    /// <summary>Gives back a completion that was taken back, as it was written. The learner can then have a new certificate.</summary>
    public async Task<ClassAnswer<ClassMember>> RestoreAsync(ClaimsPrincipal user, Guid classId, Guid memberId, CancellationToken cancellationToken)
    {
        if (await FindAsync(user, classId, memberId, cancellationToken) is not ({ } member, { } completion)) return new Missing();
        if (completion.RevokedAt is null) return member;
        var now = time.GetUtcNow();
        (completion.Id, completion.RecordedAt) = (Guid.CreateVersion7(now), now);
        (completion.RevokedAt, completion.RevokedBy, completion.RevokedReason) = (null, null, null);
        completion.IsUnderReview = false;
        completion.KeepDecisions = await AcceptUnmetAsync(user, completion, reason: "", cancellationToken);
        if (await database.InsertIfAbsentAsync(completion, cancellationToken))
            log.LogWarning("{Instructor} restored the completion of the class {Class} by {Learner}", user.UserId(), classId, completion.LearnerId);

        // Work that was done while it was revoked may renew it.
        await database.MarkClassDueAsync(classId);
        return member;
    }

    /// <returns>The completion's decisions, with a new one if it needs a review.</returns>
    private async Task<string?> AcceptUnmetAsync(
        ClaimsPrincipal user, CompletedCourse completion, string reason, CancellationToken cancellationToken)
    {
        var classroom = await database.ReadClassroomAsync(completion.ClassId!.Value, cancellationToken);
        return await reviews.FindAsync(classroom, completion, cancellationToken) is { IsPending: true } review
            ? new KeepDecision(time.GetUtcNow(), user.UserId(), reason, review.Unmet).AppendTo(completion)
            : completion.KeepDecisions;
    }

    private async Task<(ClassMember? Member, CompletedCourse? Newest)> FindAsync(ClaimsPrincipal user, Guid classId, Guid memberId, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Manage, cancellationToken) is null) return default;
        var member = await database.Set<ClassMember>().AsNoTracking().SingleOrDefaultAsync(one => one.Id == memberId && one.ClassId == classId, cancellationToken);
        var newest = member is null ? null : await database.Set<CompletedCourse>().AsNoTracking().Where(one => one.ClassId == classId && one.LearnerId == member.UserId)
            .OrderBy(one => one.RevokedAt != null).ThenByDescending(one => one.RecordedAt).FirstOrDefaultAsync(cancellationToken);
        return (member, newest);
    }
}
