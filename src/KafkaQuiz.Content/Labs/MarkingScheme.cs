namespace KafkaQuiz.Content.Labs;

/// <summary>What a task earns while it is not done. Only a loss keeps it from being done. All shares are from 0 to 1.</summary>
internal sealed record MarkingScheme
{
    /// <summary>When the task is marked although it waits for another; null for never.</summary>
    public CreditCondition? Independent { get; init; }

    /// <summary>The highest share comes first.</summary>
    public IReadOnlyList<CreditRule> Rules { get; init; } = [];

    /// <summary>
    /// The conditions of the hints, up to the last that states a share. An exam removes the hints, and must award the same points.
    /// </summary>
    public IReadOnlyList<HintShare> HintShares { get; init; } = [];

    public ScoreCap? Cap { get; init; }

    public IEnumerable<CreditCondition> Conditions => Rules.Select(rule => rule.Condition).Append(Independent).OfType<CreditCondition>();

    public IEnumerable<Check> Checks => Conditions.Select(condition => condition.When)
        .Concat(HintShares.Select(hint => hint.When))
        .Append(Cap?.When)
        .OfType<Check>();
}

/// <summary>An entry of a task's <c>credit</c>.</summary>
/// <param name="Share">Of the task's points.</param>
/// <param name="Condition">When it is awarded.</param>
/// <param name="IsKept">The share stays once a snapshot has met the condition.</param>
internal sealed record CreditRule(decimal Share, CreditCondition Condition, bool IsKept);

/// <summary>It is met if all of its parts are.</summary>
internal sealed record CreditCondition
{
    public Check? When { get; init; }

    /// <summary>The task's own check must hold.</summary>
    public bool NeedsOwnCheck { get; init; }

    /// <summary>Ids of tasks that must be done.</summary>
    public IReadOnlyList<string> Done { get; init; } = [];

    /// <summary>Ids of tasks that must have earned some points.</summary>
    public IReadOnlyList<string> Earned { get; init; } = [];

    public IReadOnlyList<FollowThrough> Follows { get; init; } = [];

    public CutShortRun? CutShort { get; init; }
}

/// <summary>A program's run that stored results but ended early, and therefore confirms no rule.</summary>
/// <param name="Round">It reached at least this round, counted from 1.</param>
/// <param name="IsUnviolated">It did not violate the task's rule.</param>
/// <param name="HasCommitted">It committed an offset.</param>
internal sealed record CutShortRun(int Round, bool IsUnviolated, bool HasCommitted);

/// <summary>A hint's condition, and its share if it recognises a mistake.</summary>
internal sealed record HintShare(Check When, decimal? Share);

/// <summary>A limit on the score of the whole lab, for damage that outweighs one task.</summary>
/// <param name="Share">Of the lab's points.</param>
/// <param name="When">Null for whenever the task's check fails.</param>
/// <param name="IsLoss">
/// <paramref name="When"/> describes lost data. Once it has held, the limit stays and the task cannot be passed, whatever its check says.
/// </param>
internal sealed record ScoreCap(decimal Share, Check? When, bool IsLoss);
