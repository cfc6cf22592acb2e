using KafkaQuiz.Labs.Verdicts;

namespace KafkaQuiz.Labs.Checks.Kinds;

/// <summary>What the grader knows about one kind of check. Each is declared once, as a <see cref="CheckKind{TCheck}"/>.</summary>
internal abstract class CheckKind
{
    public abstract Type CheckType { get; }

    /// <summary>The fact that its observation puts in a <see cref="Slot"/>; null if it has no such slot.</summary>
    public abstract string? FactInSlot { get; }

    public abstract CheckVerdict Evaluate(Check check, Scene scene);

    /// <summary>A phrase that states all that the check requires.</summary>
    public abstract Phrase DescribeRequirement(Check check);

    public abstract void AddNeeds(Check check, EvidenceNeeds needs);

    public abstract CheckSubject[] ListSubjects(Check check);

    public abstract CheckRole GetRole(Check check);

    /// <summary>Whether the check's observation states this very fact, outside any slot.</summary>
    public abstract bool States(Check check, Fact fact);
}

/// <summary>The declaration of a kind. Its required members make everybody who adds a kind decide what it gives away.</summary>
internal sealed class CheckKind<TCheck> : CheckKind
    where TCheck : Check
{
    /// <summary>Measures. The phrases of its verdict have a <see cref="Slot"/> for each value that the check requires.</summary>
    public required Func<TCheck, Scene, CheckVerdict> Evaluator { get; init; }

    /// <summary>The evidence that it reads itself, without its parts. The list of brokers and the answers are always there.</summary>
    public required Action<TCheck, EvidenceNeeds>? Needs { get; init; }

    /// <summary>What it is about; null if no other check can hold by the same work.</summary>
    public required Func<TCheck, CheckSubject[]>? Subjects { get; init; }

    public required Func<TCheck, CheckRole> Role { get; init; }

    /// <summary>The answer that its observation may give away; null for none.</summary>
    public required Giveaway<TCheck>? GivesAway { get; init; }

    /// <summary>Replaces the evaluator's expectation in a task's list of requirements, if that one is long or omits a value.</summary>
    public Func<TCheck, Phrase?>? Requirement { get; init; }

    public override Type CheckType => typeof(TCheck);

    public override string? FactInSlot => GivesAway is { IsStatedBy: null } ? GivesAway.Fact : null;

    public override CheckVerdict Evaluate(Check check, Scene scene) => Evaluator((TCheck)check, scene);

    public override Phrase DescribeRequirement(Check check) =>
        Requirement?.Invoke((TCheck)check) ?? ExpectedValues.GetTemplate(check);

    public override void AddNeeds(Check check, EvidenceNeeds needs) => Needs?.Invoke((TCheck)check, needs);

    public override CheckSubject[] ListSubjects(Check check) => Subjects?.Invoke((TCheck)check) ?? [];

    public override CheckRole GetRole(Check check) => Role((TCheck)check);

    public override bool States(Check check, Fact fact) =>
        GivesAway is { IsStatedBy: { } isStatedBy } && GivesAway.Fact == fact.Name && isStatedBy((TCheck)check, fact);
}
