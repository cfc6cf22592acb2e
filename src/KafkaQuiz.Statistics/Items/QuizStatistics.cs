namespace KafkaQuiz.Statistics.Items;

/// <summary>How a quiz fared as a whole, and each of its items. The definitions are those of docs/reference/item-analysis.md.</summary>
public sealed record QuizStatistics
{
    /// <summary>An alpha that is less than this under 1 is 1.</summary>
    private const double Certain = 1e-12;

    private QuizStatistics()
    {
    }

    /// <summary>Mean of the totals, in points.</summary>
    public required Estimate Mean { get; init; }

    /// <summary>Standard deviation of the totals, in points; needs two attempts.</summary>
    public required Estimate StandardDeviation { get; init; }

    /// <summary>Skewness of the totals: under 0 where few have much less than the others. Needs three attempts that differ.</summary>
    public required Estimate Skewness { get; init; }

    /// <summary>Kurtosis of the totals, 0 for a normal distribution. Needs four attempts that differ.</summary>
    public required Estimate Kurtosis { get; init; }

    /// <summary>
    /// Cronbach's alpha in percent (KR-20 for items that are right or wrong): how far the items measure one thing. Needs three attempts that
    /// differ, two items, and the same items in every attempt.
    /// </summary>
    public required Estimate Alpha { get; init; }

    /// <summary>Error ratio in percent: the share of the standard deviation that is chance.</summary>
    public required Estimate ErrorRatio { get; init; }

    /// <summary>Standard error of a total, in points.</summary>
    public required Estimate StandardError { get; init; }

    /// <summary>The items, in the order of the table.</summary>
    public required IReadOnlyList<ItemStatistics> Items { get; init; }

    /// <summary>Computes every figure of a table.</summary>
    public static QuizStatistics Of(MarkTable table) => Of(table, withItems: true);

    /// <summary>Computes the figures of the quiz alone: <see cref="Items"/> is empty.</summary>
    public static QuizStatistics OfWhole(MarkTable table) => Of(table, withItems: false);

    /// <summary>Computes the figures of one item as <see cref="Of(MarkTable)"/> does, without those of the others.</summary>
    public static ItemStatistics OfItem(MarkTable table, int item) => ItemOf(table, item, EffectiveWeights(BesideTotal(table)));

    private static QuizStatistics Of(MarkTable table, bool withItems)
    {
        var totals = table.Totals;
        int s = totals.Length;
        var spread = Spread.Of(totals, totals);
        double? deviation = s < 2 ? null : Math.Sqrt(spread.One / (s - 1));
        var (skewness, kurtosis) = Shape(totals, spread);
        var items = BesideTotal(table);
        var alpha = items is null ? new(null, s) : AlphaOf(items, spread, s);
        double? error = alpha.Value is { } value ? 100 * Math.Sqrt(1 - (value / 100)) : null;
        return new()
        {
            Mean = new(s == 0 ? null : spread.MeanOne, s),
            StandardDeviation = new(deviation, s),
            Skewness = new(skewness, s),
            Kurtosis = new(kurtosis, s),
            Alpha = alpha,
            ErrorRatio = new(error, s),
            StandardError = new(error * deviation / 100, s),
            Items = withItems ? ItemsOf(table, items) : [],
        };
    }

    private static ItemStatistics[] ItemsOf(MarkTable table, Spread[]? besideTotal)
    {
        double?[]? weights = EffectiveWeights(besideTotal);
        return [.. Enumerable.Range(0, table.Items).Select(item => ItemOf(table, item, weights))];
    }

    private static ItemStatistics ItemOf(MarkTable table, int item, double?[]? weights)
    {
        var figures = ItemStatistics.Of(table.Marks(item), table.Others(item), table.Max(item));
        return weights is null ? figures : figures with
        {
            IntendedWeight = new(100 * table.Max(item) / Enumerable.Range(0, table.Items).Sum(table.Max), table.Attempts),
            EffectiveWeight = new(weights[item], table.Attempts),
        };
    }

    /// <summary>How each item varies beside the total; null where that was not one and the same quiz for all.</summary>
    private static Spread[]? BesideTotal(MarkTable table) =>
        table.IsComplete ? [.. Enumerable.Range(0, table.Items).Select(item => Spread.Of(table.Marks(item), table.Totals))] : null;

    private static double?[]? EffectiveWeights(Spread[]? besideTotal)
    {
        if (besideTotal is null) return null;
        // An item that runs against the total has no root and leaves the others' shares alone.
        double?[] roots = [.. besideTotal.Select(spread => spread.Both < 0 ? (double?)null : Math.Sqrt(spread.Both))];
        double all = roots.Sum() ?? 0;
        return [.. roots.Select(root => all == 0 ? null : 100 * root / all)];
    }

    private static (double? Skewness, double? Kurtosis) Shape(ReadOnlySpan<double> totals, Spread spread)
    {
        double s = totals.Length;
        if (s < 3 || spread.One == 0) return (null, null);
        double m2 = spread.One / s, m3 = 0, m4 = 0;
        foreach (double total in totals)
        {
            double distance = total - spread.MeanOne, square = distance * distance;
            m3 += square * distance / s;
            m4 += square * square / s;
        }

        double k2 = s * m2 / (s - 1), k3 = s * s * m3 / ((s - 1) * (s - 2));
        double? k4 = s < 4 ? null : s * s * (((s + 1) * m4) - (3 * (s - 1) * m2 * m2)) / ((s - 1) * (s - 2) * (s - 3));
        return (k3 / Math.Pow(k2, 1.5), k4 / (k2 * k2));
    }

    private static Estimate AlphaOf(Spread[] items, Spread totals, int s)
    {
        int p = items.Length;
        if (s < 3 || p < 2 || totals.One == 0) return new(null, s);
        double alpha = p / (p - 1.0) * (1 - (items.Sum(item => item.One) / totals.One));
        // Where everybody has all or nothing it is 1, but for a rounding error to either side. The root of that would be no number, or a thousand times larger than it looks.
        if (1 - alpha < Certain) alpha = 1;
        return new(100 * alpha, s, Intervals.OfAlpha(alpha, s, p) * 100);
    }
}
