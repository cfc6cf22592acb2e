namespace KafkaQuiz.Content.Labs;

/// <summary>
/// What must be seen of a cluster: a closed vocabulary, one sealed record per check in <c>Labs/Checks</c>, each with its reader beside it and
/// one line in <see cref="CheckForms"/>. A check says what; how it is seen is the grader's.
/// </summary>
public closed record Check
{
    /// <summary>The checks that it is made of.</summary>
    public virtual IReadOnlyList<Check> Within => [];

    /// <summary>Ids of the tasks whose first completion it counts from.</summary>
    public virtual IReadOnlyList<string> Marks => [];

    /// <summary>Ids of the learner's answers that it looks at.</summary>
    public virtual IReadOnlyList<string> Answers => [];

    /// <summary>True where it can only be graded by what a practice cluster wrote down of the learner's work.</summary>
    public virtual bool NeedsJournal => Within.Any(part => part.NeedsJournal);

    /// <summary>True where a practice cluster's journal tells more than another cluster can, and there the check goes by the rest.</summary>
    public virtual bool IsLooserElsewhere => Within.Any(part => part.IsLooserElsewhere);

    /// <summary><c>find-out</c>: the learner is to work it out, so it is not listed among its task's requirements.</summary>
    internal bool IsToFindOut { get; init; }

    /// <summary>The check, knowing what the lab's setup did.</summary>
    internal virtual Check After(IReadOnlyList<LabStep> setup) => this;

    /// <summary>Whether it, or a check within it, looks at an answer of the learner.</summary>
    public bool NeedsAnswer() => Answers.Count > 0 || Within.Any(part => part.NeedsAnswer());

    /// <summary>This check and all that are within it.</summary>
    public IEnumerable<Check> Everything() => Within.SelectMany(part => part.Everything()).Prepend(this);
}
