using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Web.Features.Labs.Exams;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>Finds sessions; another learner's is never found, and neither is a playground.</summary>
internal sealed class LabSessions(KafkaQuizDbContext database, IDatabaseReader reader, LabVersions versions, LabExams exams)
{
    /// <summary>The learner's session of that id that is in use, or null.</summary>
    public async Task<LabRun?> FindAsync(Guid learner, Guid session, CancellationToken cancellationToken) => await RunAsync(
        await database.Set<LabSession>().AsNoTracking().SingleOrDefaultAsync(s => s.Id == session && s.LearnerId == learner && s.EndedAt == null, cancellationToken), cancellationToken);

    /// <summary>The learner's session of a lab that is in use, or null.</summary>
    public async Task<LabRun?> CurrentAsync(Guid learner, string lab, CancellationToken cancellationToken) => await RunAsync(
        await database.Set<LabSession>().AsNoTracking().Where(s => s.LearnerId == learner && s.LabId == lab && s.EndedAt == null)
            .OrderByDescending(s => s.StartedAt).FirstOrDefaultAsync(cancellationToken), cancellationToken);

    /// <summary>A session of whomever, for the watch that its owner opened.</summary>
    public async Task<LabRun?> OpenAsync(Guid session, CancellationToken cancellationToken) => await RunAsync(
        await database.Set<LabSession>().AsNoTracking().SingleOrDefaultAsync(s => s.Id == session && s.EndedAt == null, cancellationToken), cancellationToken);

    /// <summary>
    /// A session that was opened before, as it is now; null where it has ended. A watch asks at every turn: where nothing changed but the duty to watch, what was read and
    /// understood before is good still.
    /// </summary>
    public async Task<LabRun?> OpenAgainAsync(LabRun known, CancellationToken cancellationToken)
    {
        var stored = await reader.ReadLatestAsync(state => LabLookups.FindWatchStateAsync(state, known.Session.Id), cancellationToken);
        if (stored is not { } now) return null;
        if (now.Revision != known.Session.Revision) return await OpenAsync(known.Session.Id, cancellationToken);
        (known.Session.Watcher, known.Session.WatchedUntil) = (now.Watcher, now.WatchedUntil);
        return known;
    }

    private async Task<LabRun?> RunAsync(LabSession? session, CancellationToken cancellationToken)
    {
        if (session is null or { LabId: LabSession.PlaygroundId }) return null;
        var lab = await versions.OfAsync(database, session, cancellationToken);
        var exam = await exams.FindAsync(session.LearnerId, session.Id, cancellationToken);
        if (exam is { IsRunning: false })
        {
            var earlierWork = await exams.FindEarlierWorkAsync(session.LearnerId, session.LabId, cancellationToken);
            exam = exam with { HasEarlierWork = earlierWork is not null };
        }

        return new LabRun(session, exam is { IsRestricted: true } ? LabExams.WithoutHelp(lab) : lab) { Exam = exam };
    }
}
