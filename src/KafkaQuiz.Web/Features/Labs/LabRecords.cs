using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Labs.Exams;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>What other features ask of labs: which are passed, a guest's hand-over, a user's export.</summary>
internal sealed class LabRecords(KafkaQuizDbContext database, ResultWriter results, LabExams exams, TimeProvider time)
    : IGuestWork, IPersonalData
{
    public string Name => "labs";

    public async Task<IReadOnlyCollection<string>> OfAsync(Guid learner, CancellationToken cancellationToken) =>
        await database.Set<LabCompletion>().Where(completion => completion.LearnerId == learner).Select(completion => completion.LabId).ToListAsync(cancellationToken);

    /// <summary>The lab's id for each session of the learner, the latest first.</summary>
    public Task<List<string>> ListStartedAsync(Guid learner, CancellationToken cancellationToken) => database.Set<LabSession>()
        .Where(session => session.LearnerId == learner && session.LabId != LabSession.PlaygroundId)
        .OrderByDescending(session => session.StartedAt).Select(session => session.LabId).ToListAsync(cancellationToken);

    /// <summary>Whether the learner completed the session's lab at some time. In an exam, only work during it counts.</summary>
    public async Task<bool> IsPassedAsync(LabRun run, CancellationToken cancellationToken)
    {
        var session = run.Session;
        if (run.Exam is null) return (await OfAsync(session.LearnerId, cancellationToken)).Contains(session.LabId);
        var end = run.Exam.CountsUntil;
        var counted = database.Set<LabEvaluation>().Where(evaluation => evaluation.SessionId == session.Id && evaluation.TakenAt <= end);
        return await counted.AnyAsync(
            evaluation => database.Set<LabRegrading>().Where(regrading => regrading.EvaluationId == evaluation.Id)
                .OrderByDescending(regrading => regrading.At).Select(regrading => (bool?)regrading.Complete).FirstOrDefault()
                ?? evaluation.Complete,
            cancellationToken);
    }

    public async Task MoveAsync(Guid guest, Guid account, CancellationToken cancellationToken)
    {
        var moving = database.Set<LabCompletion>().Where(completion => completion.LearnerId == guest);
        var known = database.Set<LabCompletion>().Where(completion => completion.LearnerId == account);
        // Of a lab that both completed the first time counts.
        await known.Where(completion => moving.Any(other => other.LabId == completion.LabId && other.CompletedAt < completion.CompletedAt)).ExecuteDeleteAsync(cancellationToken);
        await moving.Where(completion => !known.Any(other => other.LabId == completion.LabId))
            .ExecuteUpdateAsync(set => set.SetProperty(completion => completion.LearnerId, account), cancellationToken);
        await moving.ExecuteDeleteAsync(cancellationToken);
        int sessions = await database.Set<LabSession>().Where(session => session.LearnerId == guest)
            .ExecuteUpdateAsync(set => set.SetProperty(session => session.LearnerId, account), cancellationToken);
        // What the guest did may count in classes of the account.
        if (sessions > 0)
            await results.RecountLabsAsync(new ContextStatements(database), account, null, ResultCause.Enrolment, time.GetUtcNow());
    }

    public async Task<object> ExportAsync(Guid user, CancellationToken cancellationToken)
    {
        // What a practical exam withholds on the page is in no file either.
        var withheld = await exams.ListRestrictedAsync(user, cancellationToken);
        return await ExportAsync(user, withheld, cancellationToken);
    }

    private async Task<object> ExportAsync(Guid user, List<Guid> withheld, CancellationToken cancellationToken) => new
    {
        Completions = await database.Set<LabCompletion>().Where(c => c.LearnerId == user).Select(c => new { c.LabId, c.CompletedAt }).ToListAsync(cancellationToken),
        Sessions = await database.Set<LabSession>().Where(s => s.LearnerId == user && s.LabId != LabSession.PlaygroundId)
            .OrderBy(s => s.StartedAt)
            .Select(s => new { s.Id, s.LabId, s.StartedAt, s.EndedAt, s.Servers, s.Tls, s.SaslMechanism, s.SaslUser, s.Answers }).ToListAsync(cancellationToken),
        Playgrounds = await database.Set<LabSession>().Where(s => s.LearnerId == user && s.LabId == LabSession.PlaygroundId)
            .Select(s => new { Scene = s.LabHash, s.StartedAt, s.Answers }).ToListAsync(cancellationToken),
        Relays = await database.Set<LabRelay>().Where(relay => relay.LearnerId == user)
            .Select(relay => new { relay.LabId, relay.CodeExpiresAt, relay.DownloadedAt }).ToListAsync(cancellationToken),
        ProgramDrafts = await database.Set<ProgramDraft>().Where(draft => draft.Session!.LearnerId == user).OrderBy(draft => draft.SavedAt)
            .Select(draft => new { draft.SessionId, draft.SavedAt, draft.Source }).ToListAsync(cancellationToken),
        ProgramRuns = await database.Set<ProgramSource>().Where(run => run.Session!.LearnerId == user).OrderBy(run => run.StartedAt)
            .Select(run => new { run.SessionId, run.StartedAt, run.Source }).ToListAsync(cancellationToken),
        Evaluations = await database.Set<LabEvaluation>().Where(e => e.Session!.LearnerId == user && !withheld.Contains(e.SessionId))
            .OrderBy(e => e.TakenAt)
            .Select(e => new
            {
                e.Id,
                e.SessionId,
                e.TakenAt,
                e.Graded,
                Points = e.Points / 100m,
                MaxPoints = e.MaxPoints / 100m,
                e.Complete,
                Evidence = LearnerEvidence.IsShown(e.Evidence, e.Complete, e.Session!.EndedAt != null && !e.Session.IsSetAside)
                    ? e.Evidence
                    : null,
                e.Verdict,
            }).ToListAsync(cancellationToken),
    };
}
