namespace KafkaQuiz.Assessment.Totals;

/// <summary>The weighted mean of results, without the lowest ones where some may be dropped.</summary>
public static class WeightedMean
{
    /// <summary>The plain mean in millionths, rounded half up unless that changes how it is shown; null for no results.</summary>
    public static int? Average(IEnumerable<int> results)
    {
        long sum = 0;
        long count = 0;
        foreach (int result in results)
        {
            sum += result;
            count++;
        }

        if (count == 0) return null;

        // Rounding 75.81495 up to 75.8150 here would show it as 75.82.
        int mean = (int)(((2 * sum) + count) / (2 * count));
        decimal shown = GradeRounding.Round(sum * 100m / GradeRounding.FullMarks / count);
        return GradeRounding.ToPercent(mean) > shown ? mean - 1 : mean;
    }

    /// <param name="results">Weight and result in millionths of each assignment, and whether it is never dropped.</param>
    /// <param name="drop">How many results are dropped at most.</param>
    /// <returns>The exact mean (0 to 1; null if no result has weight), and the indexes of the dropped results.</returns>
    public static (Fraction? Mean, IReadOnlyList<int> Dropped) Compute(
        IReadOnlyList<(int Weight, int Result, bool AlwaysCounts)> results, int drop)
    {
        List<int> dropped = drop == 0 ? [] : FindDropped(results, drop);
        var (sum, weights) = Sum(results, dropped);
        if (weights == 0) return (null, dropped);
        return (new Fraction(sum, weights * GradeRounding.FullMarks), dropped);
    }

    /// <summary>
    /// The results without which the mean is highest. With equal weights these are the lowest ones. With unequal weights, dropping
    /// the lowest would let a better result lower the mean, because another result would be dropped in its place.
    /// </summary>
    private static List<int> FindDropped(IReadOnlyList<(int Weight, int Result, bool AlwaysCounts)> results, int drop)
    {
        List<int> dropped = [];
        var best = Sum(results, dropped);
        while (true)
        {
            // How far each result pulls down the best mean so far, in integers so that nothing is rounded.
            var (bestSum, bestWeights) = best;
            var candidates = results
                .Select((item, index) => (
                    Index: index,
                    item.AlwaysCounts,
                    Pull: (Int128)item.Weight * (((Int128)item.Result * bestWeights) - bestSum)))
                .Where(item => !item.AlwaysCounts && item.Pull < 0)
                .OrderBy(item => item.Pull)
                .Take(drop)
                .Select(item => item.Index)
                .ToList();
            best = Sum(results, candidates);
            if ((Int128)best.Sum * bestWeights <= (Int128)bestSum * best.Weights) return dropped;
            dropped = candidates;
        }
    }

    private static (long Sum, long Weights) Sum(IReadOnlyList<(int Weight, int Result, bool AlwaysCounts)> results, List<int> dropped)
    {
        long sum = 0;
        long weights = 0;
        for (int index = 0; index < results.Count; index++)
        {
            if (dropped.Contains(index)) continue;
            sum += (long)results[index].Weight * results[index].Result;
            weights += results[index].Weight;
        }

        return (sum, weights);
    }
}
