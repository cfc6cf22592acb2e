using System.Security.Claims;
using KafkaQuiz.Data.Attempts;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Quizzes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Requests;

/// <summary>A request with what it is about.</summary>
/// <param name="Request">The request.</param>
/// <param name="Assignment">That the attempt was begun for.</param>
/// <param name="LearnerId">Who asks.</param>
/// <param name="Learner">Their name on the roster, else that of the account.</param>
public sealed record RequestEntry(RegradeRequest Request, Assignment Assignment, Guid LearnerId, string Learner);

/// <summary>Requests of a class for its staff, or one's own.</summary>
/// <param name="Seat">Who looks; null where they look at their own.</param>
/// <param name="Entries">Open ones first, then the newest.</param>
public sealed record RequestList(ClassSeat? Seat, IReadOnlyList<RequestEntry> Entries);

/// <summary>A request with the answer that it is about, for the class's staff.</summary>
public sealed record RequestView(ClassSeat Seat, RequestEntry Entry, AssignedAttempt Assigned, RunItem Item);

/// <summary>Reads what learners asked to have looked at again.</summary>
internal sealed class ReadRequests(ClassAccess access, MemberWork works, KafkaQuizDbContext database, IDatabaseReader reader, TimeProvider time)
{
    /// <summary>Requests that are listed at most.</summary>
    private const int Most = 200;

    /// <returns>Null where the user may not see them.</returns>
    public async Task<RequestList?> OfClassAsync(ClaimsPrincipal user, Guid classId, CancellationToken cancellationToken) =>
        await access.FindAsync(user, classId, ClassAct.Oversee, cancellationToken) is { } seat
            ? new(seat, await Entries(database.Set<RegradeRequest>(), classId, null).Take(Most).ToListAsync(cancellationToken))
            : null;

    /// <summary>What the user asked, as far as they may know now what came of it.</summary>
    public async Task<RequestList> OwnAsync(ClaimsPrincipal user, CancellationToken cancellationToken)
    {
        var withheld = await WithheldAsync(database, reader, user.UserId(), time.GetUtcNow(), cancellationToken);
        var own = await Entries(database.Set<RegradeRequest>(), null, user.UserId()).Take(Most).ToListAsync(cancellationToken);
        return new(null, own.FindAll(entry => !withheld.Contains(entry.Request.Id)));
    }

    /// <returns>Null where there is none of that id, or the user may not answer it.</returns>
    public async Task<RequestView?> FindAsync(ClaimsPrincipal user, Guid id, CancellationToken cancellationToken)
    {
        if (await Entries(database.Set<RegradeRequest>().Where(request => request.Id == id), null, null).SingleOrDefaultAsync(cancellationToken) is not { } entry) return null;
        return await works.AnswersAsync(user, entry.Assignment.ClassId, entry.Request.AttemptId, cancellationToken) is (var seat, var assigned, var run)
            ? new(seat, entry, assigned, run.Items[entry.Request.Position - 1])
            : null;
    }

    /// <summary>Ids of a learner's requests about questions that are in an exam of theirs now: what the staff answered may tell what is right.</summary>
    internal static async Task<List<Guid>> WithheldAsync(KafkaQuizDbContext database, IDatabaseReader reader, Guid learner, DateTimeOffset now, CancellationToken cancellationToken)
    {
        var requests = await (
            from request in database.Set<RegradeRequest>()
            join item in database.Set<AttemptItem>() on new { request.AttemptId, request.Position } equals new { item.AttemptId, item.Position }
            join attempt in database.Set<Attempt>() on request.AttemptId equals attempt.Id
            where attempt.LearnerId == learner
            select new { request.Id, item.AttemptId, item.QuestionId }).ToListAsync(cancellationToken);
        if (requests.Count == 0) return [];
        var isHidden = await reader.ReadAsync(state => QuestionAvailability.HiddenInAttemptsAsync(state, learner, now), cancellationToken);
        return [.. requests.Where(request => isHidden(request.AttemptId, request.QuestionId)).Select(request => request.Id)];
    }

    /// <summary>How many requests of a class wait for an answer; the caller has access to it.</summary>
    internal static Task<int> CountOpenAsync(KafkaQuizDbContext database, Guid classId, CancellationToken cancellationToken) => (
        from request in database.Set<RegradeRequest>()
        where request.AnsweredAt == null
        join assigned in database.Set<AssignedAttempt>() on request.AttemptId equals assigned.AttemptId
        join assignment in database.Set<Assignment>() on assigned.AssignmentId equals assignment.Id
        where assignment.ClassId == classId
        select request.Id).CountAsync(cancellationToken);

    private IQueryable<RequestEntry> Entries(IQueryable<RegradeRequest> requests, Guid? classId, Guid? learner) =>
        from request in requests.AsNoTracking()
        join assigned in database.Set<AssignedAttempt>() on request.AttemptId equals assigned.AttemptId
        join assignment in database.Set<Assignment>() on assigned.AssignmentId equals assignment.Id
        join attempt in database.Set<Attempt>() on request.AttemptId equals attempt.Id
        join member in database.Set<ClassMember>() on assigned.MemberId equals member.Id
        join account in database.Users on attempt.LearnerId equals account.Id
        where (classId == null || assignment.ClassId == classId) && (learner == null || attempt.LearnerId == learner)
        orderby request.AnsweredAt != null, request.AskedAt descending
        select new RequestEntry(request, assignment, attempt.LearnerId, member.Name != "" ? member.Name : account.DisplayName);
}
