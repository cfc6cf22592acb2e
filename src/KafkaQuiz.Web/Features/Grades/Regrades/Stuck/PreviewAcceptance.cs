using System.Security.Claims;
using KafkaQuiz.Assessment;
using KafkaQuiz.Data.Labs;
using KafkaQuiz.Labs.Observations;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Accounts;
using KafkaQuiz.Web.Features.Classes;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Stuck;

/// <summary>What accepting an observation would change.</summary>
/// <param name="List">The list that it was chosen from.</param>
/// <param name="Group">The chosen group.</param>
/// <param name="Changes">By name. They include learners who had this result earlier and have moved on.</param>
/// <param name="CanApplyToAllClasses">Whether the user may edit the lab.</param>
public sealed record AcceptancePreview(
    StuckList List, StuckGroup Group, IReadOnlyList<AcceptanceChange> Changes, bool CanApplyToAllClasses)
{
    /// <summary>Of a few learners of the group. Only the page shows them.</summary>
    internal IReadOnlyList<TypedCommands> Commands { get; init; } = [];
}

/// <summary>A learner's best evaluation among those that change.</summary>
/// <param name="Name">As on the roster.</param>
/// <param name="Was">Its points now.</param>
/// <param name="Is">Its points afterwards.</param>
/// <param name="Max">The lab's points.</param>
/// <param name="Result">The result of the assignment.</param>
public sealed record AcceptanceChange(string Name, decimal Was, decimal Is, decimal Max, ResultForecast Result);

/// <summary>Grades the class's stored evidence as if an observation were accepted. Nothing is written.</summary>
internal sealed class PreviewAcceptance(ListStuckLearners stuck, KafkaQuizDbContext database, LearnerNames names, ForecastResults forecast)
{
    private const int BatchSize = 50;

    public async Task<ClassAnswer<AcceptancePreview>> HandleAsync(
        ClaimsPrincipal user, Guid classId, Guid assignmentId, string? key, CancellationToken cancellationToken)
    {
        if (await stuck.HandleAsync(user, classId, assignmentId, ClassAct.Manage, cancellationToken) is not { } list) return new Missing();
        var chosen = AcceptObservation.Choose(list, key);
        if (chosen is not StuckGroup group) return chosen.ToRefusal<AcceptancePreview>();

        string labId = group.Lab.Definition.Id;
        var regraded = await RegradeAsync(classId, labId, group.Observation, cancellationToken);

        // The staff's own tries are regraded too, but they have no result in the class.
        var enrolled = await database.EnrolledLearners().Where(member => member.ClassId == classId)
            .Select(member => member.UserId).ToHashSetAsync(cancellationToken);
        var best = regraded.Where(change => enrolled.Contains(change.Learner))
            .OrderByDescending(change => change.Verdict.Points).DistinctBy(change => change.Learner).ToList();
        var learners = best.ConvertAll(change => change.Learner);
        var shares = regraded.ToDictionary(
            change => change.Evaluation, change => Fraction.Of(change.Verdict.Points) / Fraction.Of(change.Verdict.MaxPoints));
        var lossCaps = regraded.ToDictionary(
            change => change.Evaluation, change => change.Verdict.LossCap is { } cap ? Fraction.Of(cap) : (Fraction?)null);
        var results = await forecast.OfLabAsync(list.Assignment, learners, shares, lossCaps, cancellationToken);
        var named = await names.OfAsync(classId, learners, cancellationToken);

        var changes = best.Select(change => new AcceptanceChange(
            named.GetValueOrDefault(change.Learner, ""),
            change.Given.Points,
            change.Verdict.Points,
            change.Verdict.MaxPoints,
            results.GetValueOrDefault(change.Learner)));
        bool canEdit = await database.LabsEditableBy(user.UserId()).AnyAsync(lab => lab.Id == labId, cancellationToken);
        return new AcceptancePreview(list, group, [.. changes.OrderBy(change => change.Name, StringComparer.Ordinal)], canEdit);
    }

    private async Task<List<RegradedEvaluation>> RegradeAsync(
        Guid classId, string labId, Observation observation, CancellationToken cancellationToken)
    {
        var regrader = new LabRegrader(database, lab: null);
        var ids = await regrader.Of(labId, classId)
            .Where(evaluation => evaluation.Graded)
            .OrderBy(evaluation => evaluation.SessionId)
            .Select(evaluation => evaluation.Id)
            .ToListAsync(cancellationToken);

        var regraded = new List<RegradedEvaluation>();
        foreach (var batch in ids.Chunk(BatchSize).Select(chunk => chunk.ToList()))
        {
            var stored = database.Set<LabEvaluation>().AsNoTracking().Where(evaluation => batch.Contains(evaluation.Id));
            foreach (var seen in await regrader.Seen(stored).ToListAsync(cancellationToken))
            {
                if (seen.Latest?.Complete ?? seen.Look.Complete) continue;
                var keys = Observation.SplitKeys(seen.AcceptedFindings).Concat(observation.Findings.Select(finding => finding.Key));
                var widened = seen with { AcceptedFindings = Observation.JoinKeys(keys) };
                if (await regrader.JudgeAcceptancesAsync(widened, cancellationToken) is { } change) regraded.Add(change);
            }
        }
        return regraded;
    }
}
