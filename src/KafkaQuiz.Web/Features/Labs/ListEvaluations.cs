using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Evidence;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Clusters;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>The evaluations of a session, newest first.</summary>
internal sealed class ListEvaluations(KafkaQuizDbContext database, IDatabaseReader reader)
{
    /// <summary>Most that are listed.</summary>
    public const int Most = 50;

    public Task<List<EvaluationEntry>> HandleAsync(Guid session, CancellationToken cancellationToken) =>
        ReadEntriesAsync(NewestFirst(session).Take(Most), cancellationToken);

    /// <summary>The newest one that could be graded, or none.</summary>
    public Task<List<EvaluationEntry>> ListLatestGradedAsync(Guid session, CancellationToken cancellationToken) =>
        ReadEntriesAsync(NewestFirst(session).Where(evaluation => evaluation.Graded).Take(1), cancellationToken);

    /// <summary>Some evaluations in their order, each with the points of its latest regrade.</summary>
    public async Task<List<EvaluationEntry>> ReadEntriesAsync(IQueryable<LabEvaluation> evaluations, CancellationToken cancellationToken)
    {
        var entries = await evaluations
            .Select(e => new EvaluationEntry(e.Id, e.TakenAt, e.By, e.Graded, e.Points / 100m, e.MaxPoints / 100m, e.Complete, null, null))
            .ToListAsync(cancellationToken);
        if (entries.Count == 0) return entries;

        // A second query, because to select each evaluation's latest regrading, EF Core would rank the whole table.
        var ids = entries.ConvertAll(entry => entry.Id);
        var regradings = await database.Set<LabRegrading>()
            .Where(regrading => ids.Contains(regrading.EvaluationId))
            .OrderByDescending(regrading => regrading.At)
            .Select(row => new { row.EvaluationId, row.Points, row.MaxPoints, row.Complete, row.At, row.Why })
            .ToListAsync(cancellationToken);
        return entries.ConvertAll(entry =>
        {
            if (regradings.Find(regrading => regrading.EvaluationId == entry.Id) is not { } latest) return entry;
            return entry with
            {
                Points = latest.Points / 100m,
                MaxPoints = latest.MaxPoints / 100m,
                Complete = latest.Complete,
                RegradedAt = latest.At,
                RegradedWhy = latest.Why,
            };
        });
    }

    /// <summary>The highest points of a session, as regraded; 0 before its first evaluation.</summary>
    public async Task<decimal> FindBestPointsAsync(Guid session, CancellationToken cancellationToken)
    {
        int? hundredths = await database.Set<LabEvaluation>()
            .Where(evaluation => evaluation.SessionId == session && evaluation.Graded)
            .Select(evaluation => (int?)(database.Set<LabRegrading>().Where(regrading => regrading.EvaluationId == evaluation.Id)
                .OrderByDescending(regrading => regrading.At).Select(regrading => (int?)regrading.Points).FirstOrDefault()
                ?? evaluation.Points))
            .OrderByDescending(points => points)
            .FirstOrDefaultAsync(cancellationToken);
        return (hundredths ?? 0) / 100m;
    }

    /// <summary>The newest evaluation of a session, or null.</summary>
    public async Task<LabEvaluation?> LatestAsync(Guid session, CancellationToken cancellationToken) =>
        await NewestFirst(session).AsNoTracking().FirstOrDefaultAsync(cancellationToken);

    /// <summary>The verdict of the newest evaluation, or null. Cheap enough for a watch to ask at every look.</summary>
    public async Task<LabVerdict?> LatestVerdictAsync(Guid session, CancellationToken cancellationToken) =>
        await reader.ReadLatestAsync(state => LabLookups.FindLatestVerdictAsync(state, session), cancellationToken) is { } stored
            ? VerdictJson.ReadVerdict(stored)
            : null;

    /// <summary>What the newest evaluation holds, so that seeing the same again causes no write.</summary>
    public async Task<StoredEvidence> ReadStoredAsync(Guid session, CancellationToken cancellationToken)
    {
        var latest = await reader.ReadLatestAsync(state => LabLookups.FindLatestEvidenceAsync(state, session), cancellationToken);
        return latest is var (verdict, evidence) ? StoredEvidence.Parse(verdict, evidence) : new();
    }

    /// <summary>The verdict of the newest evaluation that could be graded, or null.</summary>
    public async Task<LabVerdict?> LatestGradedVerdictAsync(Guid session, CancellationToken cancellationToken)
    {
        string? stored = await reader.ReadLatestAsync(state => LabLookups.FindLatestGradedVerdictAsync(state, session), cancellationToken);
        return stored is null ? null : VerdictJson.ReadVerdict(stored);
    }

    /// <summary>
    /// The verdict that a page shows. While a learner's own cluster is out of reach, or a practice cluster cannot resume, the points still
    /// count. So the page keeps the last graded tasks below the reason. A completed lab no longer needs its cluster.
    /// </summary>
    public async Task<LabVerdict> KeepPointsAsync(LabSession session, LabVerdict verdict, CancellationToken cancellationToken)
    {
        if (verdict.Fault is null) return verdict;
        if (ISessionCluster.From(session).IsHosted && verdict.Fault.Cause != NotGradableCause.Asleep) return verdict;
        if (await LatestGradedVerdictAsync(session.Id, cancellationToken) is not { } graded) return verdict;
        if (graded.IsComplete) return graded;

        // After a reset the tasks start over, and a rule that the shutdown broke is no fault of the learner's.
        return verdict.Fault.Cause == NotGradableCause.ClusterReset ? verdict : graded with { Fault = verdict.Fault };
    }

    private IOrderedQueryable<LabEvaluation> NewestFirst(Guid session) => database.Set<LabEvaluation>()
        .Where(evaluation => evaluation.SessionId == session)
        .OrderByDescending(evaluation => evaluation.TakenAt);
}

/// <summary>An evaluation in the history.</summary>
/// <param name="Id">Of the evaluation.</param>
/// <param name="TakenAt">When.</param>
/// <param name="By">Who asked.</param>
/// <param name="Graded">False if nothing could be graded.</param>
/// <param name="Points">Earned.</param>
/// <param name="MaxPoints">Of the lab.</param>
/// <param name="Complete">Whether every task was done.</param>
/// <param name="RegradedAt">When it was regraded with updated checks, UTC, or null; if set, the points are those of the regrade.</param>
/// <param name="RegradedWhy">Why, or null.</param>
public sealed record EvaluationEntry(
    Guid Id, DateTimeOffset TakenAt, LabEvaluationBy By, bool Graded, decimal Points, decimal MaxPoints, bool Complete, DateTimeOffset? RegradedAt, string? RegradedWhy);
