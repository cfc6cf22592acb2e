using KafkaQuiz.Data.Labs;
using KafkaQuiz.Web.Features.Assignments;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Classes.Enrolment;
using KafkaQuiz.Web.Features.Course;
using KafkaQuiz.Web.Features.Teaching.HelpRequests.Pages;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Teaching.HelpRequests;

/// <summary>A learner who is waiting for help with a lab.</summary>
/// <param name="Member">Id of the member.</param>
/// <param name="Name">The learner's name.</param>
/// <param name="Assignment">Id of the assignment.</param>
/// <param name="Title">Its title.</param>
/// <param name="Session">The lab session whose workspace shows the request.</param>
/// <param name="Text">The latest question that has a text; may be empty.</param>
/// <param name="Since">When the learner began to wait.</param>
public sealed record WaitingLearner(
    Guid Member, string Name, Guid Assignment, string Title, Guid Session, string Text, DateTimeOffset Since);

/// <summary>The open help requests of a class. The caller has checked that the user is staff.</summary>
internal sealed class HelpQueue(KafkaQuizDbContext database, ClassMembers members, CurrentCourse course) : IOpenItemSource
{
    public const string Kind = "help-requests";

    public static string Describe(int waiting) =>
        T($"실습에서 도움을 기다리는 학습자 {waiting}명", $"{Plural(waiting, "learner")} waiting for help in a lab");

    public async Task<IReadOnlyList<OpenItem>> ListAsync(ClassSeat seat, CancellationToken cancellationToken)
    {
        int count = await CountWaitingAsync(seat.Class, cancellationToken);
        return [new(Kind, count, Describe(count), T("돕기", "Help"), HelpPages.QueueAddress(seat.Class.Id))];
    }

    public Task<int> CountWaitingAsync(Classroom classroom, CancellationToken cancellationToken) =>
        FindOpen(classroom).Select(request => request.MemberId).Distinct().CountAsync(cancellationToken);

    /// <summary>The ids of the members who are waiting for help with one assignment.</summary>
    public Task<HashSet<Guid>> FindAskingAsync(Assignment assignment, CancellationToken cancellationToken) => database.Set<HelpRequest>()
        .Where(request => request.AssignmentId == assignment.Id && request.ClosedAt == null)
        .Select(request => request.MemberId)
        .ToHashSetAsync(cancellationToken);

    /// <summary>One entry for each learner and lab, the longest wait first.</summary>
    public async Task<List<WaitingLearner>> ReadAsync(Classroom classroom, CancellationToken cancellationToken)
    {
        var open = FindOpen(classroom);
        var sessions = database.Set<LabSession>();
        var requests = await (
            from request in open
            join assignment in database.Set<Assignment>() on request.AssignmentId equals assignment.Id
            join member in database.Set<ClassMember>() on request.MemberId equals member.Id
            orderby request.AskedAt, request.Id
            select new
            {
                request.MemberId,
                request.Text,
                request.AskedAt,
                request.SessionId,
                Assignment = assignment,
                // The learner may have restarted the lab since.
                Current = sessions
                    .Where(session => session.LearnerId == member.UserId && session.LabId == assignment.Scope && session.EndedAt == null)
                    .Select(session => (Guid?)session.Id)
                    .FirstOrDefault(),
            }).AsNoTracking().ToListAsync(cancellationToken);
        if (requests.Count == 0) return [];

        var asking = database.Set<ClassMember>().Where(member => open.Any(request => request.MemberId == member.Id));
        var names = (await members.ReadAsync(asking, cancellationToken)).ToDictionary(entry => entry.Member.Id, entry => entry.Name);
        return
        [
            .. from request in requests
               group request by (request.MemberId, request.Assignment.Scope) into own
               let first = own.First()
               select new WaitingLearner(
                   first.MemberId,
                   names.GetValueOrDefault(first.MemberId, ""),
                   first.Assignment.Id,
                   AssignmentTexts.Title(first.Assignment, course.Content),
                   first.Current ?? first.SessionId,
                   own.LastOrDefault(request => request.Text.Length > 0)?.Text ?? "",
                   first.AskedAt),
        ];
    }

    /// <summary>Nobody waits in a class that is finished or archived.</summary>
    private IQueryable<HelpRequest> FindOpen(Classroom classroom)
    {
        var classId = classroom.Id;
        bool isRunning = classroom is { ArchivedAt: null, FinishedAt: null };
        return from assignment in database.Set<Assignment>()
               where assignment.ClassId == classId && isRunning
               join request in database.Set<HelpRequest>() on assignment.Id equals request.AssignmentId
               where request.ClosedAt == null
               join member in database.EnrolledLearners() on request.MemberId equals member.Id
               where member.UserId != null
               select request;
    }
}
