using KafkaQuiz.Web.Features.Accounts;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests;

/// <summary>A user's requests for help, with the stored terminal text and the replies, for the export of the account page.</summary>
internal sealed class HelpOfUser(KafkaQuizDbContext database) : IPersonalData
{
    public string Name => "helpRequests";

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var requests = await (
            from member in database.Set<ClassMember>()
            where member.UserId == user
            join request in database.Set<HelpRequest>() on member.Id equals request.MemberId
            join assignment in database.Set<Assignment>() on request.AssignmentId equals assignment.Id
            join classroom in database.Set<Classroom>() on member.ClassId equals classroom.Id
            orderby request.AskedAt
            select new { Class = classroom.Name, Lab = assignment.Scope, Request = request }).AsNoTracking().ToListAsync(cancellationToken);
        var ids = requests.ConvertAll(row => row.Request.Id);
        var replies = await database.Set<HelpReply>().AsNoTracking()
            .Where(reply => ids.Contains(reply.RequestId))
            .OrderBy(reply => reply.At)
            .ToListAsync(cancellationToken);
        return requests.ConvertAll(row => new
        {
            row.Class,
            row.Lab,
            Task = row.Request.TaskId,
            row.Request.Text,
            row.Request.Transcript,
            row.Request.AskedAt,
            row.Request.ClosedAt,
            Replies = replies.Where(reply => reply.RequestId == row.Request.Id).Select(reply => new { reply.At, reply.Text }),
        });
    }
}
