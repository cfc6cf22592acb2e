using KafkaQuiz.Content.Labs.Steps;

namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>setup-values: { topic, of, since-start, copies }</c>: the topic holds the value of every record that the setup wrote to the topic <c>of</c>: it was read and passed on. With
/// <c>copies: one</c> none of them twice; other values may be there.
/// </summary>
/// <param name="Topic">Where the copies are.</param>
/// <param name="Of">The topic of the setup.</param>
/// <param name="Since">Only records written since then, or null for all.</param>
/// <param name="Once">Whether each may be there only once.</param>
public sealed record SetupValues(string Topic, string Of, Since? Since, bool Once) : Check
{
    /// <summary>The steps that wrote the originals.</summary>
    public IReadOnlyList<Produce> Originals { get; init; } = [];

    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal override Check After(IReadOnlyList<LabStep> setup) => this with { Originals = [.. setup.OfType<Produce>().Where(step => step.Topic == Of)] };

    internal static CheckForm Form { get; } = new(
        "setup-values",
        new MapShape([LabShapes.Topic, Key.Required("of", TextShape.Any), .. LabShapes.Since, Key.Optional("copies", new EnumShape("any", "one"))]),
        node => new SetupValues(node["topic"]!.Text, node["of"]!.Text, LabShapes.ReadSince(node), node["copies"]?.Text == "one"));
}
