namespace KafkaQuiz.Assessment.Totals;

/// <summary>How totals become letters.</summary>
public enum LetterMethod
{
    /// <summary>Absolute grading (절대평가): each letter has a minimum total.</summary>
    Cutoffs,

    /// <summary>Grading on a curve (상대평가): each letter has a maximum cumulative share of the class.</summary>
    Quotas,
}

/// <summary>What learners with equal totals get when a quota has room for only some of them. They always get the same letter.</summary>
public enum TieRule
{
    /// <summary>All get the lower letter, so that no quota is exceeded.</summary>
    Lower,

    /// <summary>All get the higher letter, although that exceeds its quota.</summary>
    Higher,
}

/// <summary>A passing letter.</summary>
/// <param name="Letter">Such as <c>A+</c> or <c>P</c>.</param>
/// <param name="Limit">The minimum total; with quotas, the percentage of the class that may get this letter or a better one.</param>
public sealed record LetterBand(string Letter, decimal Limit);

/// <summary>The letter that a scale gives to one learner.</summary>
/// <param name="Letter">The letter.</param>
/// <param name="Rank">From 1; equal totals share the better rank.</param>
/// <param name="IsBoundaryTie">Whether the <see cref="TieRule"/> decided the letter.</param>
public sealed record LetterAward(string Letter, int Rank, bool IsBoundaryTie);

/// <summary>Turns the final totals of a class into letters.</summary>
/// <param name="Method">By cut-offs or by quotas.</param>
/// <param name="Bands">The passing letters, best first. With quotas, the last limit is 100.</param>
/// <param name="FailLetter">For totals below the last cut-off, or below <see cref="PassMark"/>.</param>
public sealed record LetterScale(LetterMethod Method, IReadOnlyList<LetterBand> Bands, string FailLetter)
{
    /// <summary>With quotas: how a tie across a boundary is decided.</summary>
    public TieRule Ties { get; init; }

    /// <summary>With quotas: a total below this fails, whatever its rank.</summary>
    public decimal PassMark { get; init; }

    /// <summary>With quotas: each section (분반) is ranked by itself and has its own quotas.</summary>
    public bool PerSection { get; init; }

    /// <summary>Splits learners into the groups that are ranked together. Learners without a section are one group.</summary>
    public IEnumerable<List<T>> SplitIntoCohorts<T>(IEnumerable<T> learners, Func<T, string> section) =>
        learners.GroupBy(learner => PerSection ? section(learner) : "", StringComparer.OrdinalIgnoreCase).Select(cohort => cohort.ToList());

    /// <summary>All letters, best first.</summary>
    public IReadOnlyList<string> GetLetters() => [.. Bands.Select(band => band.Letter), FailLetter];

    /// <summary>Whether a letter passes. The failing letter and an incomplete grade do not.</summary>
    public bool Passes(string letter) => Bands.Any(band => band.Letter == letter);

    /// <summary>How many learners may get a band's letter or a better one. Rounded down, because a quota is a maximum.</summary>
    public static int GetQuota(LetterBand band, int learners) => (int)Math.Floor(learners * band.Limit / 100);

    /// <summary>Grades one cohort. Totals are compared as they are displayed (<see cref="GradeRounding"/>).</summary>
    /// <param name="totals">The final total of every graded learner, in millionths.</param>
    /// <returns>In the order of <paramref name="totals"/>.</returns>
    public IReadOnlyList<LetterAward> Award(IReadOnlyList<int> totals)
    {
        var percents = totals.Select(GradeRounding.ToPercent).ToList();
        var awards = new Dictionary<decimal, LetterAward>();
        int ahead = 0;
        foreach (var (percent, tied) in percents.CountBy(percent => percent).OrderByDescending(group => group.Key))
        {
            awards[percent] = Method == LetterMethod.Cutoffs
                ? new(Bands.FirstOrDefault(band => percent >= band.Limit)?.Letter ?? FailLetter, ahead + 1, false)
                : AwardByQuota(percent, firstRank: ahead + 1, lastRank: ahead + tied, totals.Count);
            ahead += tied;
        }

        return percents.ConvertAll(percent => awards[percent]);
    }

    private LetterAward AwardByQuota(decimal percent, int firstRank, int lastRank, int learners)
    {
        if (percent < PassMark) return new(FailLetter, firstRank, false);
        string higher = LetterAt(firstRank);
        string lower = LetterAt(lastRank);
        return new(Ties == TieRule.Higher ? higher : lower, firstRank, higher != lower);

        string LetterAt(int rank) => Bands.FirstOrDefault(band => rank <= GetQuota(band, learners))?.Letter ?? FailLetter;
    }
}
