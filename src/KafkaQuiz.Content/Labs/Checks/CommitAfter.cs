namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>commit-after: { group, topic, results, first }</c>: the group's last commit on the topic came after the last record of the topic <c>results</c>, or in a transaction with it: work was
/// done first and committed then. Only a practice cluster's journal tells.
/// </summary>
/// <param name="Topic">What it reads.</param>
/// <param name="Results">What it writes.</param>
/// <param name="IfKnown"><see cref="JournalCheck.IfKnown"/>.</param>
public sealed record CommitAfter(string Group, string Topic, string Results, bool IfKnown = false) : JournalCheck(IfKnown)
{
    /// <summary><c>first: true</c>: its first commit, too, came after a result. Who commits each batch before the work is done begins with a commit.</summary>
    public bool First { get; init; }

    /// <summary><c>every: true</c>: no commit covered more records than there were results. For work that writes a result per record.</summary>
    public bool Every { get; init; }

    internal static CheckForm Form { get; } = new(
        "commit-after",
        new MapShape(
            LabShapes.Group,
            LabShapes.Topic,
            Key.Required("results", TextShape.Any),
            Key.Optional("first", TruthShape.Any),
            Key.Optional("every", TruthShape.Any),
            LabShapes.IfKnown),
        node => new CommitAfter(node["group"]!.Text, node["topic"]!.Text, node["results"]!.Text, LabShapes.Truth(node["if-known"]))
        {
            First = LabShapes.Truth(node["first"]),
            Every = LabShapes.Truth(node["every"]),
        });
}
