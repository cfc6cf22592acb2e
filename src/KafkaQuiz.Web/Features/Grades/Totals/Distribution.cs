using KafkaQuiz.Assessment.Totals;

namespace KafkaQuiz.Web.Features.Grades.Totals;

/// <summary>How results or totals are spread. All values are in millionths, and null if there are no results.</summary>
/// <param name="Bins">Ten counts by displayed percentage: from 0 to under 10, and so on; the last includes 100.</param>
public sealed record Distribution(int? Mean, int? Median, int? Lowest, int? Highest, IReadOnlyList<int> Bins)
{
    /// <summary>Of the results that exist; nulls are skipped.</summary>
    public static Distribution FromResults(IEnumerable<int?> results)
    {
        var sorted = results.OfType<int>().Order().ToList();
        int[] bins = new int[10];
        if (sorted.Count == 0) return new(null, null, null, null, bins);
        foreach (int result in sorted) bins[Math.Min(9, (int)(GradeRounding.ToPercent(result) / 10))]++;
        int? median = WeightedMean.Average([sorted[(sorted.Count - 1) / 2], sorted[sorted.Count / 2]]);
        return new(WeightedMean.Average(sorted), median, sorted[0], sorted[^1], bins);
    }
}
