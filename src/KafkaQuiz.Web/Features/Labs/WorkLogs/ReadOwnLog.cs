using KafkaQuiz.Content.Labs.Incidents;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.WorkLogs;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Workbench.WorkLogs;

namespace KafkaQuiz.Web.Features.Labs.WorkLogs;

/// <summary>A learner's own work log.</summary>
/// <param name="LabId">The session's lab.</param>
/// <param name="Log">Null while an exam withholds it.</param>
/// <param name="Attempts">Her sessions of the lab that have steps, oldest first.</param>
public sealed record OwnLog(string LabId, WorkLogView? Log, IReadOnlyList<Guid> Attempts);

/// <summary>Gives learners their own logs, on the page and in their export.</summary>
internal sealed class ReadOwnLog(
    KafkaQuizDbContext database, WorkLogReader reader, LabVersions versions, LabExams exams, TimeProvider time) : IPersonalData
{
    public string Name => "workLogs";

    /// <returns>Null if the learner has no such session. One that has ended is found too.</returns>
    public async Task<OwnLog?> HandleAsync(Guid learner, Guid sessionId, LogPosition position, CancellationToken cancellationToken)
    {
        var session = await database.Set<LabSession>().AsNoTracking()
            .SingleOrDefaultAsync(row => row.Id == sessionId && row.LearnerId == learner, cancellationToken);
        if (session is null or { LabId: LabSession.PlaygroundId }) return null;

        var exam = await exams.FindAsync(learner, sessionId, cancellationToken);
        if (await IsWithheldAsync(session, cancellationToken)) return new(session.LabId, null, []);

        var run = new LabRun(session, await versions.OfAsync(database, session, cancellationToken)) { Exam = exam };
        var logs = database.Set<WorkLog>().AsNoTracking();
        string? state = await logs.Where(log => log.SessionId == sessionId).Select(log => log.State)
            .SingleOrDefaultAsync(cancellationToken);
        var standing = await FindStandingAsync(session, cancellationToken);
        var scope = new LogScope
        {
            IsVeiled = IsVeiled(session, WorkLogState.Parse(state ?? "")),
            Counted = standing?.WorkId,
            Given = standing is null ? null : LogScope.FindGiven(standing),
        };
        var attempts = await logs.Where(log => log.Session!.LearnerId == learner && log.Session.LabId == session.LabId)
            .Where(log => log.Steps > 0 || log.SessionId == sessionId)
            .OrderBy(log => log.Session!.StartedAt).ThenBy(log => log.SessionId)
            .Select(log => log.SessionId).ToListAsync(cancellationToken);
        return new(session.LabId, await reader.ReadAsync(run, scope, position, cancellationToken), attempts);
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        var logs = await database.Set<WorkLog>().AsNoTracking().Include(log => log.Session)
            .Where(log => log.Session!.LearnerId == user).OrderBy(log => log.Session!.StartedAt).ToListAsync(cancellationToken);
        List<object> exported = [];
        foreach (var log in logs)
        {
            var session = log.Session!;
            if (await IsWithheldAsync(session, cancellationToken)) continue;

            var state = WorkLogState.Parse(log.State);
            bool isVeiled = IsVeiled(session, state);
            var stored = await database.Set<WorkLogStep>().Where(step => step.SessionId == session.Id)
                .OrderBy(step => step.Number).Select(step => step.Content).ToListAsync(cancellationToken);
            var steps = stored.Select(WorkStep.Parse).Select(step => isVeiled ? WorkLogReader.Veil(step, state.IsIncident) : step);
            exported.Add(new
            {
                log.SessionId,
                session.LabId,
                log.UsedHints,
                log.UsedOfferedCommands,
                Steps = steps.Select(step => WorkStepJson.From(step, lab: null)).ToList(),
                Comments = await reader.ListCommentsAsync(session.Id, classId: null, cancellationToken),
            });
        }

        return exported;
    }

    /// <summary>A restart draws new values, but may keep an incident's cause. So only solving it or giving up opens its log.</summary>
    private static bool IsVeiled(LabSession session, WorkLogState state)
    {
        if (session.ExamId is not null || state.Standing?.IsPassed == true) return false;
        return state.IsIncident ? !VerdictJson.ReadAnswers(session.Answers).ContainsKey(IncidentTasks.GaveUp) : session.EndedAt is null;
    }

    /// <summary>The released result that rests on this session; of several, that of the newest assignment.</summary>
    private async Task<AssignmentStanding?> FindStandingAsync(LabSession session, CancellationToken cancellationToken)
    {
        var found = await (
            from member in database.EnrolledLearners()
            where member.UserId == session.LearnerId
            join standing in database.Set<AssignmentStanding>() on member.Id equals standing.MemberId
            where database.Set<LabEvaluation>().Any(row => row.Id == standing.WorkId && row.SessionId == session.Id)
            join assignment in database.Set<Assignment>() on standing.AssignmentId equals assignment.Id
            orderby assignment.CreatedAt descending
            select new { Standing = standing, Assignment = assignment }).AsNoTracking().ToListAsync(cancellationToken);
        return found.Find(row => !row.Assignment.HoldsResults(time.GetUtcNow()))?.Standing;
    }

    /// <summary>
    /// Besides an exam's own logs, that of her homework is withheld while she sits an exam on the same lab: it is a solution.
    /// </summary>
    private async Task<bool> IsWithheldAsync(LabSession session, CancellationToken cancellationToken)
    {
        if (await exams.IsRestrictedAsync(session, cancellationToken)) return true;
        var open = await database.Set<LabSession>()
            .Where(row => row.LearnerId == session.LearnerId && row.LabId == session.LabId && row.EndedAt == null && row.Id != session.Id)
            .Select(row => row.Id).ToListAsync(cancellationToken);
        foreach (var other in open)
        {
            if (await exams.FindAsync(session.LearnerId, other, cancellationToken) is { IsRunning: true }) return true;
        }

        return false;
    }
}
