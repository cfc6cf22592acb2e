using KafkaQuiz.Data.Labs;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests;

/// <summary>A reply of the staff to a request for help.</summary>
/// <param name="Text">As it was typed.</param>
/// <param name="Author">The name of whoever wrote it; null if that account was deleted.</param>
/// <param name="At">When it was sent.</param>
public sealed record StaffReply(string Text, string? Author, DateTimeOffset At);

/// <summary>A learner's request for help with a lab, and its replies.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Session">The lab session in which it was made.</param>
/// <param name="Task">Id of the task that it is about.</param>
/// <param name="Text">The question, with credentials masked; may be empty.</param>
/// <param name="AskedAt">When it was made.</param>
/// <param name="IsOpen">Whether it is still in the staff's queue.</param>
/// <param name="Replies">Oldest first.</param>
public sealed record AskedQuestion(
    Guid Id, Guid Session, string Task, string Text, DateTimeOffset AskedAt, bool IsOpen, IReadOnlyList<StaffReply> Replies);

/// <summary>What a learner and the staff of one class have written to each other about one lab.</summary>
internal sealed class HelpThreads(KafkaQuizDbContext database)
{
    /// <summary>
    /// The rule for what the staff may watch: an open assignment, in a session that began for it or that the learner offered.
    /// </summary>
    /// <param name="labs">The learner's assignments of the lab in one class.</param>
    /// <param name="session">The learner's session.</param>
    /// <param name="questions">Their requests to that class.</param>
    /// <param name="now">The present time.</param>
    public static bool IsShared(List<LearnerLab> labs, LabSession session, List<AskedQuestion> questions, DateTimeOffset now)
    {
        bool wasOffered = questions.Exists(question => question.Session == session.Id);
        return labs.Exists(lab => lab.IsOpen(now) && (wasOffered || lab.IsStartOf(session)));
    }

    /// <summary>Whether a session was shared until its assignment closed, and would be again after an extension.</summary>
    public static bool IsPaused(List<LearnerLab> labs, LabSession session, List<AskedQuestion> questions, DateTimeOffset now) =>
        !labs.Exists(lab => lab.IsOpen(now))
        && (questions.Exists(question => question.Session == session.Id) || labs.Exists(lab => lab.IsStartOf(session)));

    public IQueryable<HelpRequest> Find(Guid member, string labId)
    {
        var assignments = database.Set<Assignment>().Where(assignment => assignment.Scope == labId);
        return database.Set<HelpRequest>()
            .Where(request => request.MemberId == member && assignments.Any(assignment => assignment.Id == request.AssignmentId));
    }

    /// <summary>Oldest first.</summary>
    public async Task<List<AskedQuestion>> ReadAsync(Guid member, string labId, CancellationToken cancellationToken)
    {
        var requests = await Find(member, labId)
            .OrderBy(request => request.AskedAt).ThenBy(request => request.Id)
            .Select(request => new { request.Id, request.SessionId, request.TaskId, request.Text, request.AskedAt, request.ClosedAt })
            .ToListAsync(cancellationToken);
        if (requests.Count == 0) return [];

        var ids = requests.ConvertAll(request => request.Id);
        var rows = await database.Set<HelpReply>()
            .Where(reply => ids.Contains(reply.RequestId))
            .OrderBy(reply => reply.At)
            .Select(reply => new
            {
                reply.RequestId,
                reply.Text,
                reply.At,
                Author = database.Users.Where(user => user.Id == reply.By).Select(user => user.DisplayName).FirstOrDefault(),
            })
            .ToListAsync(cancellationToken);
        var replies = rows.ToLookup(row => row.RequestId, row => new StaffReply(row.Text, row.Author, row.At));
        return requests.ConvertAll(request => new AskedQuestion(
            request.Id, request.SessionId, request.TaskId, request.Text, request.AskedAt,
            request.ClosedAt is null, [.. replies[request.Id]]));
    }

    /// <summary>Takes requests out of the queue.</summary>
    public static Task<int> CloseAsync(IQueryable<HelpRequest> requests, DateTimeOffset now, CancellationToken cancellationToken) =>
        requests.Where(request => request.ClosedAt == null)
            .ExecuteUpdateAsync(set => set.SetProperty(request => request.ClosedAt, now), cancellationToken);
}
