using KafkaQuiz.Content.Labs;
using KafkaQuiz.Data;
using KafkaQuiz.Data.Labs;
using Microsoft.EntityFrameworkCore;

namespace KafkaQuiz.Operations.Regrades;

/// <summary>
/// Finds out whether a regrade would change the scores of a class, from at most two evaluations of each learner. It changes nothing.
/// </summary>
/// <param name="database">The server's database.</param>
/// <param name="lab">The version that a regrade would use.</param>
public sealed class LabScoreSample(KafkaQuizDbContext database, LabDefinition lab)
{
    private readonly LabRegrader _regrader = new(database, lab);

    /// <summary>
    /// Each learner's best and last evaluation, with those first that are most likely to differ: partial scores, and then older ones.
    /// Whoever has passed this very version of the lab is left out.
    /// </summary>
    /// <returns>Their ids, and how many evaluations were read to choose them.</returns>
    public async Task<(IReadOnlyList<Guid> Evaluations, int RowsRead)> ChooseAsync(Guid classId, CancellationToken cancel)
    {
        var rows = await _regrader.Of(lab.Id, classId)
            .Where(look => look.Graded)
            .Select(look => new { look.Id, look.Session!.LearnerId, look.TakenAt, look.Points, look.Complete, look.LabHash })
            .ToListAsync(cancel);
        var chosen = rows.GroupBy(row => row.LearnerId)
            .Where(own => !own.Any(row => row.Complete && row.LabHash == lab.ContentHash))
            .SelectMany(own => new[] { own.MaxBy(row => (row.Points, row.TakenAt))!, own.MaxBy(row => row.TakenAt)! }.Distinct())
            .OrderBy(row => row.Complete || row.Points == 0)
            .ThenBy(row => row.TakenAt);
        return ([.. chosen.Select(row => row.Id)], rows.Count);
    }

    /// <summary>Whether a regrade would give one of these evaluations another score than the one in force.</summary>
    /// <param name="evaluations">From <see cref="ChooseAsync"/>.</param>
    /// <param name="neverLower">Whether only a higher score counts as a change.</param>
    /// <param name="cancel">Ends the reading.</param>
    public async Task<bool> WouldChangeAsync(IReadOnlyList<Guid> evaluations, bool neverLower, CancellationToken cancel)
    {
        var stored = database.Set<LabEvaluation>().AsNoTracking().Where(look => evaluations.Contains(look.Id));
        var seen = await _regrader.Seen(stored).ToListAsync(cancel);
        var labs = new DrawnLabs(lab);
        return seen.Exists(one => one.Judge(labs) is { Lacks.Count: 0 } again && (again.IsHigher || (again.IsLower && !neverLower)));
    }
}
