using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Engines;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Labs.Clusters;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Incidents;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs;

/// <param name="Run">The session in use.</param>
/// <param name="Refusal">Why a restart got no practice cluster. The earlier session then goes on.</param>
internal sealed record StartedLab(LabRun Run, StartPractice.Result? Refusal = null);

/// <summary>Starts a lab, or goes on with the session in use; with restart, ends that one and draws fresh variables.</summary>
internal sealed class StartLab(
    KafkaQuizDbContext database, LabSessions sessions, PracticeBenches benches, StartPractice practice, LabCatalog catalog,
    SetAsideSessions setAside, AssignedRules rules, LabWatches watches, IDurableWriter writer, IDatabaseEngine engine, TimeProvider time)
{
    /// <param name="learner">Who.</param>
    /// <param name="labId">The lab.</param>
    /// <param name="restart">Ends the session in use.</param>
    /// <param name="id">Of a new session; sent twice, it starts one. Null where nobody chose one.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    /// <returns>Null where there is no such lab.</returns>
    public async Task<StartedLab?> HandleAsync(Guid learner, string labId, bool restart, Guid? id, CancellationToken cancellationToken)
    {
        var current = await sessions.CurrentAsync(learner, labId, cancellationToken);

        // A new session would hide the work that an exam has interrupted, so even a restart returns to it.
        if (current is null or { Exam.HasEarlierWork: true } && await setAside.ResumeEarlierWorkAsync(learner, labId, cancellationToken))
            return await sessions.CurrentAsync(learner, labId, cancellationToken) is { } resumed ? new(resumed) : null;

        // An exam has one attempt, and a new session would have hints.
        if (current?.Exam is { IsRestricted: true })
            return new(current);
        if (OwnLab.IsOwn(labId) && current?.Exam is null && await catalog.IsOnlyExamAsync(learner, labId, cancellationToken))
            return current is null ? null : new(current);
        return await StartAsync(learner, labId, current, restart, id, cancellationToken);
    }

    /// <summary>Starts a new session's practice cluster. That of the earlier session is deleted only once the new one is ready.</summary>
    private async Task<StartPractice.Result?> TakeOverAsync(Guid learner, Guid sessionId, Guid? earlier)
    {
        if (earlier is not { } earlierId) return await practice.HandleAsync(learner, sessionId, CancellationToken.None);

        await benches.MakeWayAsync(earlierId);
        var result = await practice.HandleAsync(learner, sessionId, CancellationToken.None);

        // Of two presses, the first may have been refused and have resumed the earlier session.
        bool isReplaced = result is { Ready: true }
            && !await database.Set<LabSession>().AnyAsync(session => session.Id == earlierId && session.EndedAt == null);
        if (isReplaced) await benches.EndAsync(earlierId);
        return result;
    }

    /// <summary>Deletes a session that got no cluster, and resumes the one that it ended. Call it in a transaction.</summary>
    private async Task WithdrawAsync(Guid sessionId, LabSession? earlier)
    {
        int deleted = await database.Set<LabSession>()
            .Where(session => session.Id == sessionId && session.Servers == null && session.EndedAt == null)
            .ExecuteDeleteAsync();
        if (deleted == 0 || earlier is null) return;

        await database.Set<LabSession>().Where(session => session.Id == earlier.Id).ExecuteUpdateAsync(set => set
            .SetProperty(session => session.EndedAt, (DateTimeOffset?)null)
            .SetProperty(session => session.ProtectedPassword, earlier.ProtectedPassword)
            .SetProperty(session => session.Revision, session => session.Revision + 1));
    }

    private async Task<StartedLab?> StartAsync(
        Guid learner, string labId, LabRun? current, bool restart, Guid? id, CancellationToken cancellationToken)
    {
        if (await catalog.FindAsync(learner, labId, cancellationToken) is not { } definition) return null;
        if (current is not null && !restart) return new(current);

        // The last work of the attempt that ends counts, and so does its last loss.
        if (current is not null) await watches.CatchUpAsync(current.Session.Id, cancellationToken);

        var retry = await AssignedCause.FindAsync(database, current, cancellationToken);
        var now = time.GetUtcNow();
        var assigned = await LearnerLab.FindAsync(database, learner, labId, cancellationToken);
        List<Assignment> open = [.. assigned.Where(lab => lab.IsOpen(now)).Select(lab => lab.Assignment)];
        definition = await KeepVersionAsync(definition, open, cancellationToken);
        var session = new LabSession
        {
            Id = id ?? Guid.CreateVersion7(now),
            LearnerId = learner,
            LabId = labId,
            LabHash = definition.ContentHash,
            Seed = LabSeeds.Draw(definition, retry?.KeptCause is { } kept ? [kept] : []),
            Answers = retry?.WriteAnswers(now) ?? "",
            StartedAt = now,
            CompanyRules = await rules.FindAsync(learner, labId, cancellationToken),
            StartedAsAssigned = assigned.Exists(lab => lab.IsOpen(now)),
        };
        // The cluster stays connected over a restart: the learner named it once. Its baseline is taken again, by the next look.
        if (current is { Cluster.IsHosted: false, Session: var before } && session.CompanyRules.Length == 0)
        {
            (session.Servers, session.Tls, session.CaCertificate) = (before.Servers, before.Tls, before.CaCertificate);
            (session.SaslMechanism, session.SaslUser, session.ProtectedPassword) = (before.SaslMechanism, before.SaslUser, before.ProtectedPassword);
        }
        var started = await database.InOneTransactionAsync(
            async () =>
            {
                // Pressed twice, it is started once. The id is always looked up: PostgreSQL lets the second of two overlapping
                // inserts begin again only if both have read that key, and otherwise reports a duplicate.
                var exists = await database.Set<LabSession>().AnyAsync(s => s.Id == session.Id, cancellationToken);
                var isBegun = exists || !restart;
                if (isBegun && await sessions.CurrentAsync(learner, labId, cancellationToken) is { } other) return other;
                await database.Set<LabSession>().Where(s => s.LearnerId == learner && s.LabId == labId && s.EndedAt == null).ExecuteUpdateAsync(
                    set => set.SetProperty(s => s.EndedAt, now).SetProperty(s => s.ProtectedPassword, (string?)null).SetProperty(s => s.Revision, s => s.Revision + 1), cancellationToken);
                session.AcceptedFindings = await LabAcceptances.ReadKeysAsync(new ContextStatements(database), session, now);
                database.Add(session);
                await database.SaveChangesAsync(cancellationToken);
                return null;
            },
            cancellationToken);
        if (started is not null && !restart) return new(started);
        database.ChangeTracker.Clear();
        var replaced = started is null ? current?.Session : null;
        var refusal = await ReplaceClusterAsync(session, replaced);
        if (await sessions.CurrentAsync(learner, labId, cancellationToken) is not { } run) return null;
        return new(run, current is null ? null : refusal);
    }

    /// <summary>A practice cluster is as fresh as its session. A second press waits for the one that the first makes.</summary>
    /// <param name="session">The new session.</param>
    /// <param name="replaced">The session that this request ended. It goes on if there is no new cluster.</param>
    /// <returns>Why there is no new cluster; null if it is ready or none is needed.</returns>
    private async Task<StartPractice.Result?> ReplaceClusterAsync(LabSession session, LabSession? replaced)
    {
        var ended = replaced ?? await database.Set<LabSession>()
            .Where(s => s.LearnerId == session.LearnerId && s.LabId == session.LabId && s.EndedAt != null && !s.IsSetAside)
            .OrderByDescending(s => s.EndedAt)
            .Select(s => new LabSession { Id = s.Id, Servers = s.Servers }).FirstOrDefaultAsync();
        if (ended is null || !ISessionCluster.From(ended).IsHosted) return null;
        try
        {
            var result = await TakeOverAsync(session.LearnerId, session.Id, ended.Id);
            if (result?.Problem is null || result.Problem == StartPractice.NeedsNoCluster) return null;
            if (replaced is not null)
                await database.InOneTransactionAsync(() => WithdrawAsync(session.Id, replaced), CancellationToken.None);
            return result;
        }
        catch (Exception fault) when (engine.FaultOf(fault) is not null)
        {
            // The restart is stored, and must not look refused. The page offers to start the new session's cluster.
            return null;
        }
    }

    /// <summary>Stores the version to start. The first start of an assigned course lab decides it for the rest of the class.</summary>
    /// <param name="current">The lab as it is today.</param>
    /// <param name="open">The learner's open assignments of it, oldest first. The newest decides.</param>
    /// <param name="cancellationToken">Ends the waiting.</param>
    private async Task<LabDefinition> KeepVersionAsync(LabDefinition current, List<Assignment> open, CancellationToken cancellationToken)
    {
        var kept = await catalog.FindKeptAsync(open.LastOrDefault(), cancellationToken);
        if (kept is not null) return kept;

        await LabVersions.KeepAsync(database, current, cancellationToken);
        if (OwnLab.IsOwn(current.Id)) return current;
        foreach (var assignment in open.Where(assignment => assignment.ContentHash.Length == 0))
        {
            await writer.WriteReadCommittedAsync(
                state => KeptContentRows.KeepAsync(state, assignment, current.ContentHash), cancellationToken);
        }
        return current;
    }
}
