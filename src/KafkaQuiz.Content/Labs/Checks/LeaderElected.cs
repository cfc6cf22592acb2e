namespace KafkaQuiz.Content.Labs.Checks;

/// <summary>
/// <c>leader-elected: { topic, partition, cause, broker, since-start, at-least }</c>: how often a partition got another leader for such a cause; without a topic, how often there was
/// another active controller. Only a practice cluster's journal tells.
/// </summary>
/// <param name="Topic">The topic; null for the controller quorum.</param>
/// <param name="Partition">The partition, or null for all.</param>
/// <param name="Cause"><c>lost</c>, <c>preferred</c>, <c>balanced</c>, <c>reassigned</c>, <c>unclean</c>, <c>returned</c>; empty for any.</param>
/// <param name="Broker">Who became the leader; null for anybody.</param>
/// <param name="Since">Only elections since then, or null for all.</param>
/// <param name="Count">How many.</param>
/// <param name="IfKnown"><see cref="JournalCheck.IfKnown"/>.</param>
public sealed record LeaderElected(string? Topic, int? Partition, IReadOnlyList<string> Cause, int? Broker, Since? Since, NumberCondition Count, bool IfKnown = false) : JournalCheck(IfKnown)
{
    public override IReadOnlyList<string> Marks => Labs.Since.Marks(Since);

    internal static CheckForm Form { get; } = new(
        "leader-elected",
        LabShapes.Counting(
        [
            LabShapes.OptionalTopic,
            LabShapes.OptionalPartition,
            Key.Optional("cause", new OneOrManyShape(new EnumShape("lost", "preferred", "balanced", "reassigned", "unclean", "returned"), 6)),
            LabShapes.OptionalBroker,
            LabShapes.IfKnown,
            .. LabShapes.Since,
        ]),
        node => new LeaderElected(
            node["topic"]?.Text, LabShapes.Int(node["partition"]), LabShapes.Words(node["cause"]), LabShapes.Int(node["broker"]), LabShapes.ReadSince(node), LabShapes.NumberCondition(node),
            LabShapes.Truth(node["if-known"])));
}
