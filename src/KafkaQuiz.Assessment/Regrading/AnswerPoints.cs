namespace KafkaQuiz.Assessment.Regrading;

/// <summary>What decided an answer's points.</summary>
public enum PointsSource
{
    /// <summary>Nothing yet: it is an essay that waits for a marker.</summary>
    Pending,

    /// <summary>The key of the question as it was shown.</summary>
    Key,

    /// <summary>The mark of an essay.</summary>
    Mark,

    /// <summary>A regrade with a corrected key.</summary>
    CorrectedKey,

    /// <summary>A regrade that accepted the answer or gave full marks.</summary>
    Award,

    /// <summary>The staff set the points of this one answer.</summary>
    Override,
}

/// <summary>What one regrade in force says about one answer.</summary>
/// <param name="RegradeId">The regrade.</param>
/// <param name="Share">What the answer earns by it, from 0 to 1.</param>
/// <param name="KeyHash">The version of the corrected key; null if the regrade awards the points.</param>
/// <param name="NeverLower">Whether the answer keeps its points if the corrected key gives fewer.</param>
/// <param name="FollowsOverride">Whether the regrade was made after the staff set this answer's points.</param>
public sealed record RegradeEffect(Guid RegradeId, Fraction Share, string? KeyHash, bool NeverLower = false, bool FollowsOverride = false);

/// <summary>An answer's share of its question's points, derived from the work and the decisions in force.</summary>
/// <param name="Share">From 0 to 1.</param>
/// <param name="Source">What decided it.</param>
/// <param name="RegradeId">The last regrade that changed the share or the key; null if none did, or if an override applies.</param>
/// <param name="KeyHash">The version of the key in force; null for the one that was shown.</param>
public sealed record AnswerPoints(Fraction Share, PointsSource Source, Guid? RegradeId = null, string? KeyHash = null)
{
    /// <summary>
    /// The one rule for an answer's points. In rising precedence: the key that was shown or the essay's mark, corrected keys,
    /// awarded points, and the staff's override. A regrade after the override can raise the answer, but never lowers it.
    /// </summary>
    /// <param name="automatic">What the response earned by the key that was shown; null for an essay.</param>
    /// <param name="mark">The essay's mark; null if there is none.</param>
    /// <param name="regrades">The regrades in force that concern the response, oldest first.</param>
    /// <param name="overridden">The share that the staff set, on appeal or by themselves; null if they did not.</param>
    public static AnswerPoints Derive(Fraction? automatic, Fraction? mark, IReadOnlyList<RegradeEffect> regrades, Fraction? overridden)
    {
        AnswerPoints first = (automatic, mark) switch
        {
            ({ } byKey, _) => new(byKey, PointsSource.Key),
            (_, { } marked) => new(marked, PointsSource.Mark),
            _ => new(Fraction.Zero, PointsSource.Pending),
        };
        var regraded = regrades.Aggregate(first, Apply);
        if (overridden is not { } share) return regraded;

        var whenOverridden = regrades.Where(regrade => !regrade.FollowsOverride).Aggregate(first, Apply);
        bool isRaisedSince = regraded.Share > whenOverridden.Share && regraded.Share > share;
        return isRaisedSince ? regraded : new(share, PointsSource.Override, KeyHash: regraded.KeyHash);
    }

    private static AnswerPoints Apply(AnswerPoints current, RegradeEffect regrade)
    {
        if (regrade.KeyHash is null)
            return regrade.Share < current.Share ? current : new(regrade.Share, PointsSource.Award, regrade.RegradeId, current.KeyHash);

        // An accepted blank awards only a part of the points, and a corrected key still decides about the other blanks.
        bool hasFullAward = current.Source == PointsSource.Award && current.Share == Fraction.One;
        bool keepsShare = hasFullAward || (regrade.NeverLower && regrade.Share < current.Share);
        return keepsShare
            ? current with { RegradeId = regrade.RegradeId, KeyHash = regrade.KeyHash }
            : new(regrade.Share, PointsSource.CorrectedKey, regrade.RegradeId, regrade.KeyHash);
    }
}
