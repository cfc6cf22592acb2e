using System.Security.Claims;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests;

/// <summary>The staff's answer to a request for help.</summary>
/// <param name="Request">Id of the request. It and the learner's earlier ones about the lab leave the queue.</param>
/// <param name="Text">The reply, up to 2000 characters.</param>
/// <param name="WithoutReply">True closes the request without a text, for example after helping in person.</param>
public sealed record HelpReplyForm(Guid? Request, string? Text, bool? WithoutReply);

/// <summary>Replies to a request for help, or closes it. A question that the learner added meanwhile stays in the queue.</summary>
internal sealed class ReplyToHelp(ClassAccess access, HelpThreads threads, KafkaQuizDbContext database, TimeProvider time)
{
    /// <returns>The learner's present session of the lab, which is another one if they restarted it meanwhile.</returns>
    public async Task<ClassAnswer<Guid>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid member, HelpReplyForm form, CancellationToken cancellationToken)
    {
        if (await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is null) return new Missing();
        return await database.InOneTransactionAsync(
            () => ReplyAsync(user.UserId(), classId, member, form, cancellationToken), cancellationToken);
    }

    private async Task<ClassAnswer<Guid>> ReplyAsync(
        Guid by, Guid classId, Guid member, HelpReplyForm form, CancellationToken cancellationToken)
    {
        var answered = await (
            from request in database.Set<HelpRequest>()
            where request.Id == form.Request && request.MemberId == member
            join learner in database.EnrolledLearners() on request.MemberId equals learner.Id
            where learner.ClassId == classId
            join assignment in database.Set<Assignment>() on request.AssignmentId equals assignment.Id
            select new { request.Id, request.AskedAt, request.SessionId, learner.UserId, Lab = assignment.Scope })
            .SingleOrDefaultAsync(cancellationToken);
        if (answered is null) return new Missing();

        string text = Remark.Read(form.Text);
        if (text.Length == 0 && form.WithoutReply != true) return new FormErrors("text", T("답변을 입력해 주세요.", "Write a reply."));
        if (Remark.Fault(text, HelpReply.TextMaxLength) is { } fault) return new FormErrors("text", fault);

        var now = time.GetUtcNow();
        var upToAnswered = threads.Find(member, answered.Lab).Where(request => request.AskedAt <= answered.AskedAt);
        await HelpThreads.CloseAsync(upToAnswered, now, cancellationToken);
        if (text.Length > 0)
        {
            database.Add(new HelpReply { Id = Guid.CreateVersion7(now), RequestId = answered.Id, Text = text, By = by, At = now });
            await database.SaveChangesAsync(cancellationToken);
        }

        var current = await database.Set<LabSession>()
            .Where(session => session.LearnerId == answered.UserId && session.LabId == answered.Lab && session.EndedAt == null)
            .Select(session => (Guid?)session.Id)
            .FirstOrDefaultAsync(cancellationToken);
        return current ?? answered.SessionId;
    }
}
