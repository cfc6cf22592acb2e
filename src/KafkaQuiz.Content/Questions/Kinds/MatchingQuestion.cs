using KafkaQuiz.Content.Yaml;

namespace KafkaQuiz.Content.Questions.Kinds;

/// <summary>3 to 6 pairs to match.</summary>
/// <param name="Info">What every kind has.</param>
/// <param name="Pairs">In the order of the file.</param>
/// <param name="Extra">Right sides that belong nowhere.</param>
/// <param name="Scoring">How a partly right answer counts.</param>
public sealed record MatchingQuestion(
    QuestionInfo Info,
    IReadOnlyList<PairTemplate> Pairs,
    IReadOnlyList<LocalizedText> Extra,
    MatchingScoring Scoring) : Question(Info)
{
    private static readonly MapShape pair = new(
        Key.Required("left", LocalizedShape.Any), Key.Required("right", LocalizedShape.Any), Key.RequiredInCourse("why", QuestionShapes.Why));

    internal static MapShape Shape { get; } = QuestionShapes.Common("matching",
        Key.Required("pairs", new RelaxedShape(new ListShape(pair, 3, 6), new ListShape(pair, 2, 20))),
        Key.Optional("extra", new RelaxedShape(new ListShape(LocalizedShape.Any, 1, 4), new ListShape(LocalizedShape.Any, 1, 20))),
        Key.Optional("shuffle", TruthShape.Any),
        Key.Optional("scoring", new EnumShape("per-pair", "all-or-nothing")));

    public override QuestionKind Kind => QuestionKind.Matching;

    /// <summary>Whether the left sides are shown shuffled. Default true; the right sides always are.</summary>
    public bool Shuffle { get; init; } = true;

    internal static Question Read(ItemReader read, YamlNode node, QuestionInfo info) => new MatchingQuestion(
        info,
        [.. node["pairs"]!.Items.Select(item => new PairTemplate(read.Text(item["left"]!), read.Text(item["right"]!), read.Reason(item["why"])))],
        [.. (node["extra"]?.Items ?? []).Select(read.Text)],
        ItemReader.Word(node["scoring"], MatchingScoring.PerPair))
    {
        Shuffle = node["shuffle"] is not { IsFalse: true },
    };

    private protected override QuestionVariant Make(Drawn drawn)
    {
        IReadOnlyList<PairTemplate> lefts = Shuffle ? drawn.Shuffle(Pairs, "left") : Pairs;
        LocalizedText[] rights = [.. Pairs.Select(pair => pair.Right), .. Extra];
        // An instructor may give several left sides the same right side, which is then offered once.
        if (Info.IsOwn)
            rights = [.. rights.Distinct()];
        var shown = drawn.Shuffle(rights, "right").Select(right => (Text: right, Right: new MatchingRight(drawn.Key(), drawn.Fill(right)))).ToList();
        return new MatchingVariant(
            drawn.Head(),
            [.. lefts.Select(left => new MatchingLeft(drawn.Key(), drawn.Fill(left.Left), shown.First(right => right.Text == left.Right).Right.Key, drawn.Fill(left.Why)))],
            [.. shown.Select(right => right.Right)],
            Scoring);
    }
}

/// <summary>A pair as it is authored.</summary>
public sealed record PairTemplate(LocalizedText Left, LocalizedText Right, LocalizedText Why);
