namespace KafkaQuiz.Content.Labs.Checks;

/// <summary><c>all: [ … ]</c>: every part holds.</summary>
public sealed record AllOf(IReadOnlyList<Check> Parts) : Check
{
    public override IReadOnlyList<Check> Within => Parts;

    internal override Check After(IReadOnlyList<LabStep> setup) => new AllOf([.. Parts.Select(part => part.After(setup))]);

    internal static CheckForm Form { get; } = new("all", new ListShape(CheckForms.Shape, 1, 24), node => new AllOf([.. node.Items.Select(CheckForms.Read)]));
}
