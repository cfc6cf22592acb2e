using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <summary>A lab session that is a learner's attempt at a practical exam.</summary>
/// <param name="EndsAt">Work from this time on does not count.</param>
/// <param name="IsRunning">That time has not come yet, and the learner has not handed in.</param>
/// <param name="IsRestricted">The exam is running or its results are withheld: there are no hints, no review and no restart.</param>
public sealed record LabExam(DateTimeOffset EndsAt, bool IsRunning, bool IsRestricted)
{
    /// <summary>When the learner handed in early; null if they have not.</summary>
    public DateTimeOffset? HandedInAt { get; init; }

    internal Guid AssignmentId { get; init; }

    internal Guid MemberId { get; init; }
}

/// <summary>Finds out whether a session belongs to a practical exam.</summary>
internal sealed class LabExams(KafkaQuizDbContext database, ContextReader reader, TimeProvider time)
{
    /// <summary>
    /// The lab as an exam shows it. The grader then has no hint to put into a verdict, so no page, API or export has one.
    /// </summary>
    public static Lab WithoutHelp(Lab lab) => lab with { Tasks = [.. lab.Tasks.Select(task => task with { Hints = [], Shows = null })] };

    /// <summary>The exam of one of the learner's sessions. Pages ask every few seconds, so it reads neither lab nor evidence.</summary>
    /// <returns>Null if the learner has no such session, or it is no exam.</returns>
    public async Task<(string Lab, LabExam Exam)?> FindAsync(Guid learner, Guid sessionId, CancellationToken cancellationToken)
    {
        var session = await database.Set<LabSession>().Where(row => row.Id == sessionId && row.LearnerId == learner)
            .Select(row => new LabSession { Id = row.Id, LearnerId = row.LearnerId, LabId = row.LabId, StartedAt = row.StartedAt })
            .SingleOrDefaultAsync(cancellationToken);
        return session is not null && await FindAsync(session, cancellationToken) is { } exam ? (session.LabId, exam) : null;
    }

    /// <returns>Null for an ordinary session, and if the assignment no longer is an exam.</returns>
    public async Task<LabExam?> FindAsync(LabSession session, CancellationToken cancellationToken)
    {
        if (!PracticalExams.MayBeSessionId(session.Id))
            return null;

        var assigned = await (
            from member in database.Set<ClassMember>()
            where member.UserId == session.LearnerId
            join assignment in database.Set<Assignment>().AsNoTracking() on member.ClassId equals assignment.ClassId
            where assignment.Kind == AssignmentKind.Lab && assignment.Scope == session.LabId && assignment.Minutes > 0
            select new { MemberId = member.Id, member.Role, Assignment = assignment }).AsNoTracking().ToListAsync(cancellationToken);
        if (assigned.Find(row => PracticalExams.SessionId(row.Assignment.Id, row.MemberId) == session.Id) is not { } exam)
            return null;

        var standing = await database.Set<AssignmentStanding>().AsNoTracking()
            .SingleOrDefaultAsync(row => row.AssignmentId == exam.Assignment.Id && row.MemberId == exam.MemberId, cancellationToken);
        var handedInAt = await reader.ReadAsync(
            state => PracticalExams.FindHandInAsync(state, exam.Assignment.Id, exam.MemberId), cancellationToken);
        var now = time.GetUtcNow();
        var endsAt = PracticalExams.EndOf(exam.Assignment, standing, session.StartedAt);
        var isWithheld = exam.Role == ClassRole.Learner && exam.Assignment.HoldsResults(now);
        var isRunning = handedInAt is null && now < endsAt;
        return new LabExam(endsAt, isRunning, isRunning || isWithheld)
        {
            HandedInAt = handedInAt,
            AssignmentId = exam.Assignment.Id,
            MemberId = exam.MemberId,
        };
    }
}
