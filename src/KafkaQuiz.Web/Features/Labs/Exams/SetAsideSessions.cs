using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Writing;
using KafkaQuiz.Web.Features.Labs.Practice;
using KafkaQuiz.Web.Features.Labs.Watching;

namespace KafkaQuiz.Web.Features.Labs.Exams;

/// <summary>
/// A learner has one session of a lab in use. When an exam and homework or practice take turns, the other one is set aside with its
/// cluster. Until it is resumed it counts as ended, so none of its pages, hints or connections can be reached.
/// </summary>
internal sealed class SetAsideSessions(
    KafkaQuizDbContext database, LabExams exams, PracticeBenches benches, LabWatches watches, TimeProvider time)
{
    /// <summary>Grades the last changes of the session in use. Call it before the transaction that sets it aside.</summary>
    /// <returns>Its id; null if there is none.</returns>
    public async Task<Guid?> CatchUpAsync(Guid learner, string lab, CancellationToken cancellationToken)
    {
        var inUse = await InUse(learner, lab).OrderByDescending(session => session.StartedAt)
            .Select(session => (Guid?)session.Id)
            .FirstOrDefaultAsync(cancellationToken);
        if (inUse is { } id) await watches.CatchUpAsync(id, cancellationToken);
        return inUse;
    }

    /// <summary>Part of the caller's transaction.</summary>
    public Task SetAsideAsync(Guid learner, string lab)
    {
        var now = time.GetUtcNow();
        return InUse(learner, lab).ExecuteUpdateAsync(set => set
            .SetProperty(session => session.EndedAt, now)
            .SetProperty(session => session.IsSetAside, true)
            .SetProperty(session => session.Revision, session => session.Revision + 1));
    }

    /// <summary>Part of the caller's transaction, in which no other session of the lab is in use.</summary>
    public Task RestoreAsync(Guid id) => database.Set<LabSession>().Where(session => session.Id == id && session.IsSetAside)
        .ExecuteUpdateAsync(set => set
            .SetProperty(session => session.EndedAt, (DateTimeOffset?)null)
            .SetProperty(session => session.IsSetAside, false)
            .SetProperty(session => session.Revision, session => session.Revision + 1));

    /// <summary>Returns to the homework or practice that an exam has interrupted.</summary>
    /// <returns>False if there is none.</returns>
    public async Task<bool> ResumeEarlierWorkAsync(Guid learner, string lab, CancellationToken cancellationToken)
    {
        if (await exams.FindEarlierWorkAsync(learner, lab, cancellationToken) is not { } earlier) return false;
        await ResumeAsync(learner, lab, earlier, cancellationToken);
        return true;
    }

    /// <summary>Exchanges a session for the one in use. It does nothing unless that session is set aside.</summary>
    public async Task ResumeAsync(Guid learner, string lab, Guid id, CancellationToken cancellationToken)
    {
        var waiting = database.Set<LabSession>().Where(session => session.Id == id && session.IsSetAside);
        if (!await waiting.AnyAsync(cancellationToken)) return;

        var leaving = await CatchUpAsync(learner, lab, cancellationToken);
        await database.InOneTransactionAsync(
            async () =>
            {
                // Pressed twice, it is exchanged once.
                if (!await waiting.AnyAsync(cancellationToken)) return;
                await SetAsideAsync(learner, lab);
                await RestoreAsync(id);
            },
            cancellationToken);
        if (leaving is { } left && left != id) await benches.MakeWayAsync(left);
    }

    private IQueryable<LabSession> InUse(Guid learner, string lab) =>
        database.Set<LabSession>().Where(session => session.LearnerId == learner && session.LabId == lab && session.EndedAt == null);
}
