using KafkaQuiz.Assessment.Totals;
using KafkaQuiz.Data.Classes;
using KafkaQuiz.Web.Features.Classes.Grades;

namespace KafkaQuiz.Web.Features.Classes.Overview;

/// <summary>A learner who is falling behind.</summary>
/// <param name="Member">Id of the learner.</param>
/// <param name="Name">The learner's name.</param>
/// <param name="Missing">The number of assignments that closed without a submission, excluding optional ones.</param>
/// <param name="CurrentTotal">0 to 100; null if nothing counts yet.</param>
public sealed record StrugglingLearner(Guid Member, string Name, int Missing, decimal? CurrentTotal)
{
    internal const int MinMissing = 2;
    internal const int LowTotal = 60;

    /// <summary>Those with several missing assignments or a low current total, the most missing first.</summary>
    internal static List<StrugglingLearner> Find(IReadOnlyList<Assignment> assignments, IEnumerable<GradeRow> rows)
    {
        var found =
            from row in rows
            where row.Entry.Counts
            let missing = row.Cells.Where((cell, column) => cell.IsMissing && assignments[column] is { Weight: > 0, Bonus: 0 }).Count()
            let total = row.Total is null ? (decimal?)null : GradeRounding.ToPercent(row.Total.Value)
            where missing >= MinMissing || total < LowTotal
            orderby missing descending, total
            select new StrugglingLearner(row.Entry.Member.Id, row.Entry.Name, missing, total);
        return [.. found];
    }
}
