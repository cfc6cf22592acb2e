using System.Data.Common;
using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data.Regrades;
using KafkaQuiz.Operations.Regrades;
using KafkaQuiz.Web.Features.Classes;
using KafkaQuiz.Web.Features.Teaching.Overview;

namespace KafkaQuiz.Web.Features.Grades.Regrades.Offers;

/// <summary>
/// Finds the assigned labs of a class whose stored scores a regrade would change, because the lab or the scoring has changed since.
/// Only grading the evidence again shows that. So one call does a bounded amount of work, and the next on this node continues it.
/// </summary>
internal sealed partial class FindOutdatedLabs(
    KafkaQuizDbContext database, RegradeContent contents, OverviewCache cache, ILogger<FindOutdatedLabs> logger)
{
    /// <summary>The work of one call, in evaluations that are graded.</summary>
    public const int Budget = 60;

    /// <summary>The same before finalising, which is rare, and the last chance to notice.</summary>
    public const int FinalBudget = 1500;

    private const int BatchSize = 10;

    /// <summary>Listing this many evaluations costs about as much as grading one.</summary>
    private const int RowsPerGrading = 500;

    /// <param name="seat">The caller has checked access. Only instructors can regrade, and only while grades are not locked.</param>
    /// <param name="assignmentId">Null for all assignments.</param>
    /// <param name="budget">About how many evaluations may be graded.</param>
    /// <param name="cancellationToken">Ends the reading.</param>
    /// <returns>The labs found so far, and the number of labs whose search is not finished.</returns>
    public async Task<(IReadOnlyList<LabDefinition> Outdated, int Unfinished)> HandleAsync(
        ClassSeat seat, Guid? assignmentId, int budget, CancellationToken cancellationToken)
    {
        if (!seat.Manages || seat.Class.GradesLocked) return ([], 0);
        var classId = seat.Class.Id;
        var scans = await LoadAsync(classId, assignmentId, cancellationToken);
        for (int spent = 0; spent < budget;)
        {
            // The labs take turns, because a difference usually shows in a lab's first batch.
            if (scans.Where(scan => !scan.IsFinished && !scan.IsBeingRegraded).MinBy(scan => scan.Steps) is not { } next) break;
            var (advanced, cost) = await AdvanceAsync(classId, next, cancellationToken);
            cache.Set(GetKey(classId, next.Lab.Id), advanced, OverviewCache.AssignmentAge);
            scans[scans.IndexOf(next)] = advanced;
            spent += cost;
        }

        return ([.. scans.Where(scan => scan.IsOutdated).Select(scan => scan.Lab)], scans.Count(scan => !scan.IsFinished));
    }

    private static (string, Guid) GetKey(Guid classId, string labId) => ("lab-scores:" + labId, classId);

    /// <summary>The scan of each assigned lab. It starts over when the lab changes, or one of its regrades does.</summary>
    private async Task<List<Scan>> LoadAsync(Guid classId, Guid? assignmentId, CancellationToken cancellationToken)
    {
        var assignments = await database.Published().AsNoTracking()
            .Where(assignment => assignment.ClassId == classId && assignment.Kind == AssignmentKind.Lab)
            .Where(assignment => assignmentId == null || assignment.Id == assignmentId)
            .OrderBy(assignment => assignment.CreatedAt)
            .ToListAsync(cancellationToken);
        var labIds = assignments.SelectMany(assignment => assignment.GetLabs()).ToList();
        if (labIds.Count == 0) return [];

        var content = await contents.WithAssignedLabsAsync([classId], cancellationToken);
        var regrades = await database.Set<RegradeRun>().AsNoTracking()
            .Where(run => run.Kind == RegradeKind.Lab && (run.ClassId == classId || run.ClassId == null))
            .OrderBy(run => run.At)
            .ToListAsync(cancellationToken);
        return [.. labIds.Distinct(StringComparer.Ordinal).Select(content.Lab).OfType<LabDefinition>().Select(Load)];

        Scan Load(LabDefinition lab)
        {
            var own = regrades.FindAll(run => run.Subject == lab.Id);
            string version = lab.ContentHash + string.Concat(own.Select(run => $" {run.Id}/{run.FinishedAt:O}/{run.UndoneAt:O}"));
            if (cache.Find<Scan>(GetKey(classId, lab.Id)) is { } kept && kept.Version == version) return kept;

            // The staff have decided to leave the scores that would fall.
            var last = own.FindLast(run => run.UndoneAt is null && !run.IsLabAcceptance);
            bool neverLower = last is { NeverLower: true } && last.ContentHash == lab.ContentHash;
            return new Scan(lab, version, neverLower) { IsBeingRegraded = own.Exists(run => run.FinishedAt is null) };
        }
    }

    private async Task<(Scan Scan, int Cost)> AdvanceAsync(Guid classId, Scan scan, CancellationToken cancellationToken)
    {
        var sample = new LabScoreSample(database, scan.Lab);
        if (scan.Pending is null)
        {
            var (evaluations, rows) = await sample.ChooseAsync(classId, cancellationToken);
            return (scan with { Pending = evaluations }, 1 + (rows / RowsPerGrading));
        }

        List<Guid> batch = [.. scan.Pending.Take(BatchSize)];
        scan = scan with { Pending = [.. scan.Pending.Skip(BatchSize)], Steps = scan.Steps + 1 };
        try
        {
            return (scan with { IsOutdated = await sample.WouldChangeAsync(batch, scan.NeverLower, cancellationToken) }, batch.Count);
        }
        catch (Exception fault) when (fault is not (OperationCanceledException or DbException))
        {
            // One damaged evaluation must not take the class's overview down.
            LogUnreadable(logger, fault, scan.Lab.Id, classId);
            return (scan, batch.Count);
        }
    }

    [LoggerMessage(LogLevel.Warning, "A stored evaluation of lab {Lab} in class {Class} could not be graded again")]
    private static partial void LogUnreadable(ILogger logger, Exception fault, string lab, Guid @class);

    /// <summary>How far the evaluations of one lab have been compared.</summary>
    private sealed record Scan(LabDefinition Lab, string Version, bool NeverLower)
    {
        /// <summary>Null until they are listed.</summary>
        public IReadOnlyList<Guid>? Pending { get; init; }

        /// <summary>The batches that were graded.</summary>
        public int Steps { get; init; }

        /// <summary>A large class's regrade goes on in the background, and must not be offered again meanwhile.</summary>
        public bool IsBeingRegraded { get; init; }

        public bool IsOutdated { get; init; }

        public bool IsFinished => IsOutdated || Pending is { Count: 0 };
    }
}
