using System.ComponentModel.DataAnnotations;
using System.Security.Claims;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Labs.WorkLogs;

namespace KafkaQuiz.Web.Features.Grades.WorkLogs;

/// <param name="Session">The lab session.</param>
/// <param name="Step">The step's number.</param>
/// <param name="Text">Plain text of up to 1,000 characters. It replaces your earlier comment on the step; an empty one deletes it.</param>
internal sealed record StepCommentForm(Guid Session, int Step, [property: Required(AllowEmptyStrings = true)] string? Text);

/// <summary>Sets what a member of the staff tells a learner about one step. She reads it once the assignment's results are out.</summary>
internal sealed class CommentOnStep(ReadAssignedLog logs, KafkaQuizDbContext database, TimeProvider time)
{
    public async Task<ClassAnswer<bool>> HandleAsync(
        ClaimsPrincipal user, LogAddress address, StepCommentForm form, CancellationToken cancellationToken)
    {
        var found = await logs.HandleAsync(user, address, form.Session, new LogPosition(form.Step, null), cancellationToken);
        if (found?.Log is not { } log || log.Run.Session.Id != form.Session || log.Selected?.Number != form.Step) return new Missing();

        string text = Remark.Read(form.Text);
        if (Remark.Fault(text, WorkLogComment.MaxLength) is { } fault) return new FormErrors("text", fault);

        var author = user.UserId();
        var now = time.GetUtcNow();
        return await database.InOneTransactionAsync(
            async () =>
            {
                await database.Set<WorkLogComment>()
                    .Where(row => row.SessionId == form.Session && row.Step == form.Step)
                    .Where(row => row.ClassId == address.Class && row.ById == author)
                    .ExecuteDeleteAsync(cancellationToken);
                if (text.Length == 0) return true;

                database.Add(new WorkLogComment
                {
                    Id = Guid.CreateVersion7(now),
                    SessionId = form.Session,
                    Step = form.Step,
                    ClassId = address.Class,
                    AssignmentId = address.Assignment,
                    ById = author,
                    At = now,
                    Text = text,
                });
                await database.SaveChangesAsync(cancellationToken);
                return true;
            },
            cancellationToken);
    }
}
