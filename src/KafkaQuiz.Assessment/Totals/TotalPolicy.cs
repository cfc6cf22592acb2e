namespace KafkaQuiz.Assessment.Totals;

/// <summary>One assignment as it enters one learner's total. Assignments from which the learner is excused are not passed in.</summary>
/// <param name="Weight">Relative to the other assignments of its category, or of the class if it has no categories.</param>
/// <param name="Result">In millionths; null for a blank, that is, no result yet.</param>
public readonly record struct TotalItem(int Weight, int? Result)
{
    /// <summary>The <see cref="GradeCategory.Id"/>; 0 for none.</summary>
    public int Category { get; init; }

    /// <summary>Whether it is never dropped.</summary>
    public bool AlwaysCounts { get; init; }

    /// <summary>Above 0 for extra credit: the hundredths of a point that full marks add to the total. Its weight is ignored.</summary>
    public int Bonus { get; init; }
}

/// <summary>A learner's total.</summary>
/// <param name="Value">In millionths; null if nothing counts.</param>
/// <param name="Dropped">Indexes of the items that were dropped as the lowest.</param>
/// <param name="Categories">The mean of each category in millionths, in the policy's order; null where nothing counts.</param>
public sealed record LearnerTotal(int? Value, IReadOnlyList<int> Dropped, IReadOnlyList<int?> Categories);

/// <summary>How a class turns results into a total. The arithmetic is exact and is rounded once, to a millionth.</summary>
/// <param name="Categories">Empty if the total is the weighted mean of all assignments.</param>
/// <param name="DropLowest">Results dropped from the whole class. It applies only without categories, which have their own.</param>
public sealed record TotalPolicy(IReadOnlyList<GradeCategory> Categories, int DropLowest)
{
    /// <summary>The current total: blanks are left out, and so are categories that have only blanks.</summary>
    public LearnerTotal Current(IReadOnlyList<TotalItem> items) => Compute(items, blanksAreZero: false);

    /// <summary>The final total: blanks count as 0.</summary>
    public LearnerTotal Final(IReadOnlyList<TotalItem> items) => Compute(items, blanksAreZero: true);

    /// <summary>Whether an item is part of the weighted mean. Extra credit is not, nor is an item outside the categories.</summary>
    public bool IsWeighted(TotalItem item) =>
        item is { Bonus: 0, Weight: > 0 }
        && (Categories.Count == 0 || Categories.Any(category => category.Id == item.Category && category.Weight > 0));

    private LearnerTotal Compute(IReadOnlyList<TotalItem> items, bool blanksAreZero)
    {
        var dropped = new List<int>();
        var categoryMeans = new List<int?>(Categories.Count);
        var total = Categories.Count == 0 ? Mean(null, DropLowest) : MeanOfCategories();
        if (total is not { } mean) return new(null, dropped, categoryMeans);

        long bonus = items.Sum(item => (long)item.Bonus * (item.Result ?? 0));
        if (bonus > 0) mean = (mean + new Fraction(bonus, 100L * 100 * GradeRounding.FullMarks)).Clamp();
        return new(GradeRounding.ToMillionths(mean), dropped, categoryMeans);

        Fraction? MeanOfCategories()
        {
            var sum = Fraction.Zero;
            decimal weights = 0;
            foreach (var category in Categories)
            {
                if (Mean(category.Id, category.DropLowest) is not { } categoryMean)
                {
                    categoryMeans.Add(null);
                    continue;
                }

                categoryMeans.Add(GradeRounding.ToMillionths(categoryMean));
                sum += categoryMean * Fraction.Of(category.Weight);
                weights += category.Weight;
            }

            return weights == 0 ? null : sum / Fraction.Of(weights);
        }

        Fraction? Mean(int? category, int drop)
        {
            var indexes = new List<int>(items.Count);
            var results = new List<(int Weight, int Result, bool AlwaysCounts)>(items.Count);
            for (int index = 0; index < items.Count; index++)
            {
                var item = items[index];
                if (item.Bonus > 0 || (category is not null && item.Category != category)) continue;
                if (item.Result is null && !blanksAreZero) continue;
                indexes.Add(index);
                results.Add((item.Weight, item.Result ?? 0, item.AlwaysCounts));
            }

            var computed = WeightedMean.Compute(results, drop);
            dropped.AddRange(computed.Dropped.Select(position => indexes[position]));
            return computed.Mean;
        }
    }
}
