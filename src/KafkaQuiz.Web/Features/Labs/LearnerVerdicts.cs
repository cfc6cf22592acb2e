using KafkaQuiz.Data.Labs;
using KafkaQuiz.Data.Reading;
using KafkaQuiz.Labs.Verdicts;
using KafkaQuiz.Web.Features.Labs.Exams;
using KafkaQuiz.Web.Features.Labs.Practice;

namespace KafkaQuiz.Web.Features.Labs;

/// <summary>A verdict as its learner sees it.</summary>
/// <param name="Run">The session, with the tasks that the verdict is about.</param>
/// <param name="Verdict">The one that counts, without what an exam withholds.</param>
internal sealed record ShownVerdict(LabRun Run, LabVerdict Verdict);

/// <summary>Every verdict passes through here on its way to the learner: on pages, in streams, in the API and in a terminal.</summary>
internal sealed class LearnerVerdicts(KafkaQuizDbContext database, IDatabaseReader reader, LabVersions versions, ListEvaluations evaluations)
{
    /// <param name="run">The learner's session.</param>
    /// <param name="verdict">Its newest verdict.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    public async Task<ShownVerdict> ShowAsync(LabRun run, LabVerdict verdict, CancellationToken cancellationToken)
    {
        var shown = verdict.Tasks.Count > 0 ? await ApplyRegradeAsync(run, verdict, cancellationToken) : new ShownVerdict(run, verdict);
        return run.Exam is { IsRestricted: true } ? shown with { Verdict = ExamPoints.Withhold(shown.Verdict, shown.Run.Lab) } : shown;
    }

    /// <summary>The session's evaluations, newest first.</summary>
    public async Task<IReadOnlyList<EvaluationEntry>> ListHistoryAsync(LabRun run, CancellationToken cancellationToken) =>
        await WithholdAsync(run, await evaluations.HandleAsync(run.Session.Id, cancellationToken), cancellationToken);

    /// <summary>The session's newest evaluation that could be graded, or null.</summary>
    public async Task<EvaluationEntry?> FindLatestGradedAsync(LabRun run, CancellationToken cancellationToken)
    {
        var latest = await evaluations.ListLatestGradedAsync(run.Session.Id, cancellationToken);
        return (await WithholdAsync(run, latest, cancellationToken)).FirstOrDefault();
    }

    /// <summary>The session's best points, where an undo or a slip has left it with fewer; otherwise null.</summary>
    public async Task<decimal?> FindEarlierBestAsync(LabRun run, LabVerdict verdict, CancellationToken cancellationToken)
    {
        if (run is not { Exam: null, Cluster.CanUndo: true } || !Checkpoints.AreKeptFor(run) || !IsComparable(verdict)) return null;

        // A lab that was passed has a notice of its own.
        decimal best = await evaluations.FindBestPointsAsync(run.Session.Id, cancellationToken);
        return best > verdict.Points && best < verdict.MaxPoints ? best : null;
    }

    /// <summary>Lost data limits the earlier scores too, and a verdict that could not be graded has no points to compare.</summary>
    public static bool IsComparable(LabVerdict verdict) => verdict is { Fault: null, LossCap: null, IsComplete: false };

    /// <summary>Removes the partial points that an exam shows only with its results.</summary>
    private async Task<List<EvaluationEntry>> WithholdAsync(LabRun run, List<EvaluationEntry> entries, CancellationToken cancellationToken)
    {
        if (run.Exam is not { IsRestricted: true }) return entries;

        var partial = entries.Where(entry => entry.Graded && !entry.Complete).Select(entry => entry.Id).ToList();
        if (partial.Count == 0) return entries;

        var stored = await database.Set<LabEvaluation>()
            .Where(evaluation => partial.Contains(evaluation.Id))
            .Select(evaluation => new { evaluation.Id, evaluation.Verdict })
            .ToListAsync(cancellationToken);
        var points = stored.ToDictionary(
            row => row.Id, row => ExamPoints.Withhold(VerdictJson.ReadVerdict(row.Verdict), run.Lab).Points);
        return [.. entries.Select(entry => entry.Complete ? entry : entry with { Points = points.GetValueOrDefault(entry.Id) })];
    }

    /// <summary>A session keeps its version of the lab, and each evaluation is regraded when it is stored. That verdict counts.</summary>
    private async Task<ShownVerdict> ApplyRegradeAsync(LabRun run, LabVerdict verdict, CancellationToken cancellationToken)
    {
        var session = run.Session;
        var found = await reader.ReadLatestAsync(state => LabLookups.FindCorrectedVerdictAsync(state, session), cancellationToken);
        if (found is not var (stored, labHash)) return new ShownVerdict(run, verdict);

        var corrected = await versions.OfAsync(database, session, labHash, cancellationToken);
        if (run.Exam is { IsRestricted: true }) corrected = LabExams.WithoutHelp(corrected);

        // The answers and the setup remain those of the session.
        var shownRun = run with { Lab = run.Lab with { Tasks = corrected.Tasks } };
        return new ShownVerdict(shownRun, VerdictJson.ReadVerdict(stored) with { Fault = verdict.Fault });
    }
}
