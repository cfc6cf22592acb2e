using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Web.Features.Accounts.Consent;
using KafkaQuiz.Web.Features.Labs.Exams;

namespace KafkaQuiz.Web.Features.Grades.WorkLogs;

/// <summary>A logged session that is a learner's work for an assignment.</summary>
/// <param name="Id">Of the session.</param>
/// <param name="Member">Whose it is.</param>
/// <param name="Until">Later steps are private practice; null while the assignment has no end.</param>
internal sealed record AssignedSession(Guid Id, string LabId, Guid Member, DateTimeOffset? Until)
{
    public LabExam? Exam { get; init; }

    /// <summary>It is an exam, and the privacy notice that its learner had agreed to did not say that the staff see its commands.</summary>
    public bool IsHidden { get; init; }
}

/// <summary>
/// Decides which work logs the staff of a class may read: every page, list and API asks here. Private practice, the work for another
/// class, and the work of learners who have left are never among them.
/// </summary>
internal sealed class AssignedSessions(KafkaQuizDbContext database, LabExams exams)
{
    /// <summary>A member's sessions, oldest first.</summary>
    public Task<List<AssignedSession>> ListAsync(Assignment assignment, Guid member, CancellationToken cancellationToken) => ListAsync(
        assignment, database.EnrolledLearners().Where(row => row.Id == member), database.Set<WorkLog>(), cancellationToken);

    /// <summary>The sessions of the whole class that have a harmful step and are not hidden.</summary>
    public async Task<List<AssignedSession>> ListWithHarmAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        var harmful = database.Set<WorkLogStep>().Where(step => step.IsKey && step.IsHarmful);
        var labs = assignment.GetLabs().ToList();
        var logs = database.Set<WorkLog>().Where(log => labs.Contains(log.Session!.LabId))
            .Where(log => harmful.Any(step => step.SessionId == log.SessionId));
        return (await ListAsync(assignment, database.EnrolledLearners(), logs, cancellationToken)).FindAll(session => !session.IsHidden);
    }

    /// <summary>The members who have any log of the assignment's labs. It may be private, so this only narrows a search.</summary>
    public Task<HashSet<Guid>> ListCandidatesAsync(Assignment assignment, CancellationToken cancellationToken)
    {
        var labs = assignment.GetLabs().ToList();
        var logs = database.Set<WorkLog>().Where(log => labs.Contains(log.Session!.LabId));
        return database.EnrolledLearners()
            .Where(member => member.ClassId == assignment.ClassId && logs.Any(log => log.Session!.LearnerId == member.UserId))
            .Select(member => member.Id).ToHashSetAsync(cancellationToken);
    }

    private static DateTimeOffset? FindEnd(LearnerLab lab)
    {
        // A closing time may include its whole minute.
        DateTimeOffset? end = lab.Times.ClosesAt is { } closes ? closes.AddMinutes(lab.Times.IsOver(closes) ? 0 : 1) : null;
        return end is null || lab.Class.ArchivedAt < end ? lab.Class.ArchivedAt : end.Value.AddMilliseconds(-1);
    }

    private async Task<List<AssignedSession>> ListAsync(
        Assignment assignment, IQueryable<ClassMember> members, IQueryable<WorkLog> logs, CancellationToken cancellationToken)
    {
        if (assignment.Kind != AssignmentKind.Lab || assignment.IsDraft) return [];
        bool isExam = assignment.IsPracticalExam();
        logs = isExam
            ? logs.Where(log => log.Session!.StartedAt >= assignment.CreatedAt && !log.Session.StartedAsAssigned)
            : logs.Where(log => log.Session!.LabId == assignment.Scope);
        var rows = await (
            from member in members.AsNoTracking()
            where member.ClassId == assignment.ClassId
            join session in database.Set<LabSession>() on member.UserId equals session.LearnerId
            join log in logs on session.Id equals log.SessionId
            orderby session.StartedAt, session.Id
            select new Row(
                member,
                new LabSession
                {
                    Id = session.Id,
                    LabId = session.LabId,
                    StartedAt = session.StartedAt,
                    StartedAsAssigned = session.StartedAsAssigned,
                    ExamId = session.ExamId,
                    CountsUntil = session.CountsUntil,
                },
                log.ConsentVersion,
                database.Set<HelpRequest>().Any(request => request.MemberId == member.Id && request.SessionId == session.Id)))
            .ToListAsync(cancellationToken);
        if (rows.Count == 0) return [];
        if (isExam) return await KeepExamAsync(assignment, rows, cancellationToken);
        return await KeepHomeworkAsync(assignment, rows, cancellationToken);
    }

    private async Task<List<AssignedSession>> KeepExamAsync(Assignment assignment, List<Row> rows, CancellationToken cancellationToken)
    {
        List<AssignedSession> kept = [];
        foreach (var (member, session, consent, _) in rows)
        {
            // An attempt that a retake replaced may still be the one that counts.
            bool isEarlierAttempt = session.IsEarlierAttemptAt(assignment.Id);
            var exam = await exams.FindAsync(member.UserId!.Value, session.Id, cancellationToken);
            if (!isEarlierAttempt && exam?.AssignmentId != assignment.Id) continue;
            bool wasTold = Math.Max(consent, member.ConsentVersion) >= PrivacyNotice.FirstWithExamLogs;
            kept.Add(new(session.Id, session.LabId, member.Id, exam?.CountsUntil ?? session.CountsUntil)
            {
                Exam = exam,
                IsHidden = !wasTold,
            });
        }

        return kept;
    }

    /// <summary>A session that began as private practice is shared by asking for help in it, as its workspace is.</summary>
    private async Task<List<AssignedSession>> KeepHomeworkAsync(Assignment assignment, List<Row> rows, CancellationToken cancellationToken)
    {
        var classroom = await database.Set<Classroom>().AsNoTracking().SingleAsync(row => row.Id == assignment.ClassId, cancellationToken);
        var ids = rows.Select(row => row.Member.Id).Distinct().ToList();
        var standings = await database.Set<AssignmentStanding>().AsNoTracking()
            .Where(standing => standing.AssignmentId == assignment.Id && ids.Contains(standing.MemberId))
            .ToDictionaryAsync(standing => standing.MemberId, cancellationToken);
        List<AssignedSession> kept = [];
        foreach (var (member, session, _, hasAskedForHelp) in rows)
        {
            var times = AssignmentTimes.Of(assignment, standings.GetValueOrDefault(member.Id));
            var lab = new LearnerLab(classroom, member, assignment, times);
            var end = FindEnd(lab);
            bool isShared = lab.IsStartOf(session) || hasAskedForHelp;
            bool beganInTime = end is null || session.StartedAt <= end;
            if (isShared && beganInTime && assignment.IsFor(member)) kept.Add(new(session.Id, session.LabId, member.Id, end));
        }

        return kept;
    }

    private sealed record Row(ClassMember Member, LabSession Session, int ConsentVersion, bool HasAskedForHelp);
}
