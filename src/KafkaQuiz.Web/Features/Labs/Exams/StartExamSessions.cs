using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Classes.Results;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <summary>The outcome of starting a practical exam.</summary>
internal enum ExamStart
{
    Started,
    NoSuchLab,
    NoCluster,
}

/// <summary>
/// Stores the sessions of all parts of a practical exam at once, and starts the cluster of the first. The others get theirs when the
/// learner turns to them, so that an incident does not run unattended.
/// </summary>
internal sealed class StartExamSessions(
    KafkaQuizDbContext database, SetAsideSessions setAside, PracticeBenches benches, StartPractice practice, LabCatalog catalog,
    IDurableWriter writer, TimeProvider time)
{
    /// <remarks>
    /// Without a cluster the sessions are deleted again: the clock must not run, and it is the learner's only attempt. The sessions that
    /// were set aside then go on.
    /// </remarks>
    public async Task<ExamStart> HandleAsync(Guid learner, Assignment exam, Guid member, CancellationToken cancellationToken)
    {
        if (await KeepVersionsAsync(learner, exam, cancellationToken) is not { } labs) return ExamStart.NoSuchLab;

        var ids = exam.GetSessionIds(member);
        var interrupted = new List<Guid>();
        foreach (var lab in labs)
        {
            // A second press finds the exam's own sessions.
            if (await setAside.CatchUpAsync(learner, lab.Id, cancellationToken) is { } id && !ids.Contains(id)) interrupted.Add(id);
        }

        var sessions = await DrawSessionsAsync(learner, exam, member, labs, cancellationToken);
        await database.InOneTransactionAsync(() => StoreAsync(exam, member, sessions, cancellationToken), cancellationToken);
        database.ChangeTracker.Clear();

        foreach (var id in interrupted) await benches.MakeWayAsync(id);
        if (labs[0].Cluster.Brokers == 0) return ExamStart.Started;
        if (await practice.HandleAsync(learner, ids[0], CancellationToken.None) is { Ready: true }) return ExamStart.Started;

        await database.InOneTransactionAsync(() => WithdrawAsync(exam, ids, interrupted), CancellationToken.None);
        return ExamStart.NoCluster;
    }

    /// <summary>The version of each part. The first start decides those of the course's labs for the rest of the class.</summary>
    /// <returns>Null if one of the labs no longer exists.</returns>
    private async Task<List<LabDefinition>?> KeepVersionsAsync(Guid learner, Assignment exam, CancellationToken cancellationToken)
    {
        var labs = new List<LabDefinition>();
        var hashes = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var part in exam.GetParts())
        {
            if (await catalog.FindAsync(learner, part.Lab, cancellationToken) is not { } current) return null;
            var kept = await catalog.FindKeptPartAsync(part, cancellationToken);
            labs.Add(kept ?? current);
            if (kept is not null) continue;

            await LabVersions.KeepAsync(database, current, cancellationToken);
            if (!OwnLab.IsOwn(part.Lab)) hashes[part.Lab] = current.ContentHash;
        }

        if (hashes.Remove(exam.Scope, out string? first))
            await writer.WriteReadCommittedAsync(state => KeptContentRows.KeepAsync(state, exam, first), cancellationToken);
        if (hashes.Count > 0)
            await writer.WriteReadCommittedAsync(state => KeptContentRows.KeepPartsAsync(state, exam, hashes), cancellationToken);
        return labs;
    }

    private async Task<List<LabSession>> DrawSessionsAsync(
        Guid learner, Assignment exam, Guid member, List<LabDefinition> labs, CancellationToken cancellationToken)
    {
        var earlier = await database.Set<LabSession>()
            .Where(session => session.LearnerId == learner && session.ExamId == exam.Id && session.CountsUntil != null)
            .OrderByDescending(session => session.StartedAt)
            .Select(session => new { session.LabId, session.Seed })
            .ToListAsync(cancellationToken);
        var seeds = earlier.ToLookup(session => session.LabId, session => session.Seed);
        var now = time.GetUtcNow();

        // The first grading of each copies the findings that the staff have accepted.
        return labs.ConvertAll(lab => new LabSession
        {
            Id = exam.GetSessionId(member, lab.Id),
            ExamId = exam.Id,
            LearnerId = learner,
            LabId = lab.Id,
            LabHash = lab.ContentHash,
            Seed = LabSeeds.DrawOtherThan(lab, seeds[lab.Id]),
            StartedAt = now,
            CompanyRules = exam.CompanyRules,
        });
    }

    private async Task StoreAsync(Assignment exam, Guid member, List<LabSession> sessions, CancellationToken cancellationToken)
    {
        // The id is always looked up: PostgreSQL lets the second of two overlapping inserts begin again only if both have read that key.
        var first = sessions[0];
        if (await database.Set<LabSession>().AnyAsync(session => session.Id == first.Id, cancellationToken)) return;

        foreach (var session in sessions) await setAside.SetAsideAsync(session.LearnerId, session.LabId);
        database.AddRange(sessions);
        await database.SaveChangesAsync(cancellationToken);
        await AssignmentSchedule.PracticalExamBegunAsync(new ContextStatements(database), exam.Id, member, first.StartedAt);
    }

    private async Task WithdrawAsync(Assignment exam, List<Guid> ids, List<Guid> interrupted)
    {
        // Of two presses, the other may have got a cluster.
        var stored = database.Set<LabSession>().Where(session => ids.Contains(session.Id));
        if (await stored.AnyAsync(session => session.Servers != null || session.EndedAt != null)) return;
        if (await stored.ExecuteDeleteAsync() == 0) return;

        foreach (var id in interrupted) await setAside.RestoreAsync(id);
        await AssignmentSchedule.PracticalExamWithdrawnAsync(new ContextStatements(database), exam.Id, time.GetUtcNow());
    }
}
