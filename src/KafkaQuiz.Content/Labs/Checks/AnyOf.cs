namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>any: [ … ]</c>: at least one part holds.</summary>
public sealed record AnyOf(IReadOnlyList<Check> Parts) : Check
{
    public override IReadOnlyList<Check> Within => Parts;

    /// <summary>What one part cannot see another may.</summary>
    public override bool NeedsJournal => Parts.All(part => part.NeedsJournal);

    /// <summary>Where no journal is kept, the parts that do without one decide alone.</summary>
    public override bool IsLooserElsewhere => base.IsLooserElsewhere || (!NeedsJournal && Parts.Any(part => part.NeedsJournal));

    internal override Check After(IReadOnlyList<LabStep> setup) => new AnyOf([.. Parts.Select(part => part.After(setup))]);

    internal static CheckForm Form { get; } = new("any", new ListShape(CheckForms.Shape, 1, 24), node => new AnyOf([.. node.Items.Select(CheckForms.Read)]));
}
